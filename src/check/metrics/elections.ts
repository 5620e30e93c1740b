import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Cluster } from '../../sim/run/cluster.ts';
import type { EventRecord, NodeState } from '../../sim/run/record.ts';

/** The cause of a period without a leader. */
export type LeaderLoss =
  /** No leader has been elected yet. */
  | 'start'
  | 'crash'
  | 'pause'
  | 'removal'
  /** A cut left the leader with too few servers to lead. */
  | 'cut'
  /** The leader lost its quorum because other servers stopped. */
  | 'others stopped'
  | 'stepped down'
  /** A leader of a later epoch appeared, but is not effective either. */
  | 'superseded';

/** A period without an effective leader. */
export interface LeaderlessPeriod {
  readonly fromMicros: Micros;
  /** Null if no leader has been elected by the end of the known run. */
  readonly untilMicros: Micros | null;
  /** The previous leader; null at the start. */
  readonly lost: NodeId | null;
  readonly because: LeaderLoss;
  /** The next leader, which may be the same server after it resumed, reconnected or rejoined. */
  readonly successor: NodeId | null;
}

/** A server becoming leader, or leader of a new epoch. */
export interface LeaderChange {
  readonly atMicros: Micros;
  readonly atEvent: number;
  readonly leader: NodeId;
  readonly epoch: number | null;
  /** The length of the leaderless period that it ended; null if it ended none. */
  readonly tookMicros: Micros | null;
}

/** A run's elections and its periods without a leader. */
export interface Leadership {
  readonly elections: readonly LeaderChange[];
  readonly leaderless: readonly LeaderlessPeriod[];
}

/** The cluster and protocol whose elections are tracked. */
export interface LeadershipOptions {
  /** The initial servers. */
  readonly servers: readonly NodeId[];
  readonly protocol: Pick<Protocol, 'describeNode' | 'describePart' | 'needsLeader'>;
}

interface Claim {
  readonly leads: boolean;
  readonly epoch: number | null;
}

const noClaim: Claim = { leads: false, epoch: null };

/**
 * Tracks a run's elections event by event. A server is the effective leader while it is up, leads the
 * highest epoch that any server has led, and reaches a quorum in both directions.
 */
export class LeadershipLog {
  readonly elections: LeaderChange[] = [];
  readonly #spells: LeaderlessPeriod[] = [];
  /** Quorums depend on membership and roles, which a head count does not show. */
  readonly #states = new Map<NodeId, NodeState>();
  readonly #cluster: Cluster;
  readonly #protocol: LeadershipOptions['protocol'];
  readonly #claims = new Map<NodeId, Claim>();
  #highestEpoch = Number.NEGATIVE_INFINITY;
  #leader: NodeId | null = null;

  constructor({ servers, protocol }: LeadershipOptions) {
    this.#cluster = new Cluster(servers);
    this.#protocol = protocol;
    this.#lose(0, null, 'start');
  }

  /** The periods without a leader; none for a protocol that does not need one. */
  get leaderless(): readonly LeaderlessPeriod[] {
    return (this.#protocol.needsLeader ?? this.elections.length > 0) ? this.#spells : [];
  }

  observe(record: EventRecord): void {
    const clusterChanged = this.#cluster.observe(record);
    const server = this.#changeOfClaim(record);
    const mayChangeQuorum =
      (this.#cluster.isFaulty || this.#leader === null) && record.before !== record.after;
    if (!clusterChanged && server === null && !mayChangeQuorum) return;
    const claim = this.#claimOf(server);
    this.#judge(record, claim.leads ? server : null);
  }

  #claimOf(server: NodeId | null): Claim {
    return (server === null ? undefined : this.#claims.get(server)) ?? noClaim;
  }

  /** Returns the event's server if its claim to leadership changed, and otherwise null. */
  #changeOfClaim({ node, kind, before, after }: EventRecord): NodeId | null {
    if (kind === 'intervention' || after === null || after === before) return null;
    if (node === null || !this.#cluster.has(node)) return null;
    const { leads, epoch } = this.#protocol.describeNode(after);
    this.#states.set(node, after);
    const known = this.#claimOf(node);
    if (known.leads === leads && (!leads || known.epoch === epoch)) return null;
    this.#claims.set(node, { leads, epoch });
    if (leads && epoch !== null) this.#highestEpoch = Math.max(this.#highestEpoch, epoch);
    return node;
  }

  #isOfItsTime({ epoch }: Claim): boolean {
    return epoch === null || epoch >= this.#highestEpoch;
  }

  #leadsInEffect(server: NodeId): boolean {
    const claim = this.#claimOf(server);
    return (
      claim.leads &&
      this.#isOfItsTime(claim) &&
      this.#cluster.statusOf(server) === 'up' &&
      this.#reachesQuorum(server)
    );
  }

  #reachesQuorum(server: NodeId): boolean {
    const cluster = this.#cluster;
    const part = cluster.servers.filter(
      (other) => other === server || cluster.reaches(server, other),
    );
    const states = part.flatMap((id) => this.#states.get(id) ?? []);
    return this.#protocol.describePart(part.length, cluster.size, states).able !== false;
  }

  /** Determines the effective leader after an event, in which `elected` may have become leader. */
  #judge(record: EventRecord, elected: NodeId | null): void {
    const { atMicros, index } = record;
    const previous = this.#leader;
    const leader =
      [elected, previous, ...this.#cluster.servers].find(
        (server) => server !== null && this.#leadsInEffect(server),
      ) ?? null;
    const spell = previous === null ? this.#spells.at(-1) : undefined;
    if (elected !== null) {
      this.elections.push({
        atMicros,
        atEvent: index,
        leader: elected,
        epoch: this.#claimOf(elected).epoch,
        tookMicros: spell && leader === elected ? atMicros - spell.fromMicros : null,
      });
    }
    if (leader === previous) return;
    this.#leader = leader;
    if (leader === null) this.#lose(atMicros, previous, this.#lossOf(previous, record));
    else if (spell) {
      this.#spells.pop();
      this.#spells.push({ ...spell, untilMicros: atMicros, successor: leader });
    }
  }

  #lose(fromMicros: Micros, lost: NodeId | null, because: LeaderLoss): void {
    this.#spells.push({ fromMicros, untilMicros: null, lost, because, successor: null });
  }

  #lossOf(previous: NodeId | null, record: EventRecord): LeaderLoss {
    if (previous === null) return 'start';
    const status = this.#cluster.statusOf(previous);
    if (status === 'down') return 'crash';
    if (status === 'paused') return 'pause';
    if (status === 'removed') return 'removal';
    const claim = this.#claimOf(previous);
    if (!claim.leads) return 'stepped down';
    if (!this.#isOfItsTime(claim)) return 'superseded';
    const done = record.kind === 'intervention' ? record.entry.intervention.kind : null;
    return done === 'cut' || done === 'partition' ? 'cut' : 'others stopped';
  }
}
