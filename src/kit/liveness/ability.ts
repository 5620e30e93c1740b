import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { MonitorSetup } from '../../sim/protocol/monitor.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { violation } from '../monitors/fact-monitors.ts';
import { formatCount, formatDuration, formatList } from '../presentation/words.ts';
import { majorityOf } from '../replica/quorum.ts';
import { Deadline, type LivenessCircumstances, type Since } from './deadline.ts';
import type { MissedObligation } from './obligations.ts';
import type { ToleratedPartitions } from './reachability.ts';
import type { QuorumRequirement, Terms } from './terms.ts';

/** For each server that reaches its quorums: since when, and through which servers throughout. */
type Steady = Map<NodeId, { readonly sinceMicros: Micros; readonly reached: readonly NodeId[] }>;

/** The wording of a missed deadline. */
interface StallText {
  /** Says what has not happened within the formatted duration. */
  readonly missed: (duration: string) => string;
  /** Replaces the list of servers if `missed` mentions them. */
  readonly name?: string;
  /** What is not guaranteed to overcome a partition that is not tolerated. */
  readonly subject: string;
  readonly partitions?: ToleratedPartitions;
}

/** Tracks how long each server has continuously reached the same quorums. */
export class Ability {
  #needs: readonly QuorumRequirement[];
  readonly #changeOf: ((record: EventRecord) => readonly QuorumRequirement[] | null) | null;
  readonly #nodes: readonly NodeId[];
  readonly #deadline: Deadline;
  readonly #partitions: ToleratedPartitions;
  #isPartitionTolerated = true;
  /** Quorums may include paused servers in the first map, but not in the second. */
  readonly #connected: Steady = new Map();
  readonly #running: Steady = new Map();

  constructor(setup: MonitorSetup, terms: Terms) {
    this.#needs = terms.needs(setup);
    this.#changeOf = terms.changes?.(setup) ?? null;
    this.#nodes = setup.nodes;
    this.#deadline = new Deadline(setup, terms, this.#needs.length === 0);
    this.#partitions = terms.partitions ?? 'any';
  }

  /** The servers that reach quorums of running servers. */
  get able(): readonly NodeId[] {
    return [...this.#running.keys()];
  }

  get circumstances(): LivenessCircumstances {
    const isBlocked = this.#running.size === 0;
    const found = this.#deadline.circumstances(isBlocked, isBlocked && this.#connected.size > 0);
    return isBlocked ? { ...found, faults: this.#describeShortfall(found.faults) } : found;
  }

  /** Adds to the faults the part of the property's premise that they make false. */
  #describeShortfall(faults: string | null): string | null {
    const { reach } = this.#deadline;
    if (faults === null && this.#needs.every(({ exclusion }) => !exclusion)) return null;
    const groups = this.#nodes.map((node) => this.#reachedBy(node).filter((id) => reach.runs(id)));
    const need =
      this.#needs.find((each) => !groups.some((group) => this.#isEnough(group, [each]))) ??
      this.#needs[0];
    if (need === undefined) return faults;
    const { atLeast, exclusion, of, weights } = need;
    const facts = [faults ?? [], exclusion ?? []].flat().join(' and ');
    if (facts === '') return null;
    if (exclusion !== undefined && of.length < atLeast)
      return `${facts}, so too few servers are left for a quorum and the group has stopped`;
    if (exclusion !== undefined || weights !== undefined || (atLeast > 1 && atLeast !== of.length))
      return `${facts}, so no server reaches a quorum`;
    if (of.length === 0) return facts;
    return `${facts}, and this property is judged only while ${this.#needText({ atLeast, of })} can be reached`;
  }

  /** Returns a server's deadline for a task that began at `fromMicros`. */
  dueMicros(node: NodeId, fromMicros: Micros, hasExcused: boolean): Micros {
    return this.#deadline.dueMicros(this.#since(node, fromMicros), hasExcused);
  }

  /** Describes a task that began at `fromMicros` and is overdue at one of these servers. */
  stall(
    nowMicros: Micros,
    servers: readonly NodeId[],
    fromMicros: Micros,
    { missed, name, partitions = this.#partitions, subject }: StallText,
  ): MissedObligation {
    const late = servers.filter((node) => this.dueMicros(node, fromMicros, false) < nowMicros);
    const misses = late.map((node) =>
      this.#deadline.miss(nowMicros, this.#since(node, fromMicros)),
    );
    const { boundMicros = 0, excuse = null } =
      misses.find((each) => each.excuse === null) ?? misses[0] ?? {};
    const what = missed(formatDuration(boundMicros));
    if (excuse !== null) return { ...violation(late, `${what}.`), excuse };
    const owing = late.filter((_, index) => misses[index]?.excuse === null);
    return {
      ...violation(owing, `${what}, although ${this.#describe(owing, name)}.`),
      excuse,
      ...(!this.#deadline.reach.tolerates(partitions, this.#nodes) && {
        assumption: `during a partial partition: ${subject} is not guaranteed to overcome one`,
      }),
    };
  }

  /** Processes an event. Returns whether the set of servers that could serve may have changed. */
  observe(record: EventRecord): boolean {
    const needs = this.#changeOf?.(record) ?? null;
    if (needs !== null) this.#needs = needs;
    if (!this.#deadline.observe(record) && needs === null) return false;
    const { reach } = this.#deadline;
    // Time in a partition that is not tolerated must not count towards a guaranteed deadline.
    const isTolerated = reach.tolerates(this.#partitions, this.#nodes);
    if (isTolerated !== this.#isPartitionTolerated) {
      this.#connected.clear();
      this.#running.clear();
    }
    this.#isPartitionTolerated = isTolerated;
    for (const node of this.#nodes) {
      const reached = this.#isMember(node) ? this.#reachedBy(node) : [];
      const running = reached.filter((other) => reach.runs(other));
      this.#update(this.#connected, node, reached, record.atMicros);
      this.#update(this.#running, node, running, record.atMicros);
    }
    return true;
  }

  /** Whether messages can pass between a server and quorums. A leader serves until its own removal is committed. */
  reachesQuorums(node: NodeId): boolean {
    const { reach, timeliness } = this.#deadline;
    const reached = this.#reachedBy(node).filter(
      (other) => other === node || (reach.runs(other) && !timeliness.losesEverything(node, other)),
    );
    return reached.length > 0 && this.#isEnough(reached);
  }

  #since(node: NodeId, fromMicros: Micros): Since {
    const sinceIn = (steady: Steady): Micros =>
      Math.max(steady.get(node)?.sinceMicros ?? Number.POSITIVE_INFINITY, fromMicros);
    const runningMicros = sinceIn(this.#running);
    return { connectedMicros: Math.min(sinceIn(this.#connected), runningMicros), runningMicros };
  }

  #reachedBy(node: NodeId): readonly NodeId[] {
    const { reach } = this.#deadline;
    return reach.runs(node) ? reach.cluster.servers.filter((id) => reach.connects(node, id)) : [];
  }

  #update(steady: Steady, node: NodeId, reached: readonly NodeId[], nowMicros: Micros): void {
    const known = steady.get(node);
    const still = known?.reached.filter((other) => reached.includes(other)) ?? [];
    if (known !== undefined && reached.length > 0 && this.#isEnough(still))
      steady.set(node, { ...known, reached: still });
    else if (reached.length > 0 && this.#isEnough(reached))
      steady.set(node, { sinceMicros: nowMicros, reached });
    else steady.delete(node);
  }

  #isMember(node: NodeId): boolean {
    return this.#changeOf === null || this.#needs.some(({ of }) => of.includes(node));
  }

  #isEnough(reached: readonly NodeId[], needs = this.#needs): boolean {
    return needs.every(({ atLeast, eachOther, of, weights }) => {
      const those = of.filter((node) => reached.includes(node));
      const voters = eachOther ? this.#clique(those) : those;
      return voters.reduce((sum, node) => sum + (weights?.[node] ?? 1), 0) >= atLeast;
    });
  }

  /** Removes the least connected node until the remaining nodes are fully connected. */
  #clique(nodes: readonly NodeId[]): readonly NodeId[] {
    const { reach } = this.#deadline;
    const missing = nodes.map((a) => nodes.filter((b) => !reach.connects(a, b)).length);
    const most = Math.max(0, ...missing);
    return most === 0
      ? nodes
      : this.#clique(nodes.filter((_, index) => index !== missing.indexOf(most)));
  }

  /**
   * Describes the nodes' connectivity: `n1 and n2 each reach a majority of 5 servers`, `n1 runs`.
   * `name` replaces the list if the nodes were already mentioned.
   */
  #describe(nodes: readonly NodeId[], name = formatList(nodes)): string {
    const isOne = nodes.length === 1;
    const needs = this.#needs.filter((need) => !this.#isImplied(need, nodes));
    if (needs.length === 0) return `${name} ${isOne ? 'runs' : 'run'}`;
    const whom = [...new Set(needs.map((need) => this.#needText(need)))].join(', and ');
    return `${name} ${isOne ? 'reaches' : 'each reach'} ${whom}`;
  }

  /**
   * Whether a requirement is not worth mentioning: it names only the node itself, or is part of a
   * larger requirement for all of some servers.
   */
  #isImplied({ of }: QuorumRequirement, nodes: readonly NodeId[]): boolean {
    const isSelf = of.length === 1 && nodes.length === 1 && of[0] === nodes[0];
    return (
      isSelf ||
      this.#needs.some(
        (other) =>
          other.of.length > of.length &&
          other.atLeast === other.of.length &&
          of.every((node) => other.of.includes(node)),
      )
    );
  }

  #needText({ atLeast, eachOther, of, weights }: QuorumRequirement): string {
    const isAboutAll = of.length === this.#nodes.length;
    const whom = isAboutAll ? formatCount(of.length, 'server') : formatList(of);
    const these = eachOther ? ', which can reach each other' : '';
    if (weights !== undefined) return `servers with at least ${atLeast} votes${these}`;
    if (isAboutAll && atLeast === 2 && of.length === 2) return `both servers${these}`;
    if (atLeast === of.length) return `${isAboutAll ? `all ${whom}` : whom}${these}`;
    return `${atLeast === majorityOf(of.length) ? 'a majority' : atLeast} of ${whom}${these}`;
  }
}
