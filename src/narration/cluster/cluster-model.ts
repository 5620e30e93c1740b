import type { LinksAmong } from '../../check/metrics/partitions.ts';
import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { NodeView } from '../../sim/protocol/world-view.ts';
import type { EventRecord, NodeState } from '../../sim/run/record.ts';
import { linkChangesInForce } from '../../sim/scenario/degradation.ts';
import { type Intervention, isDestruction } from '../../sim/scenario/intervention.ts';
import type { LinkChanges } from '../../sim/scenario/link-condition.ts';
import { nodeStatusAfterEvent } from './node-status.ts';
import { connectedComponents, type LinkKey, linkKey } from './partitions.ts';

/** What the model knows about a node. */
export type RebuiltNodeState = Pick<NodeView, 'id' | 'kind' | 'status' | 'state' | 'behaviour'>;

/**
 * A model of the nodes and cut links after some event. It is rebuilt from event records, so that it does not depend on
 * the moment shown.
 */
export class RebuiltClusterState {
  readonly #nodes = new Map<NodeId, RebuiltNodeState>();
  readonly #cuts = new Set<LinkKey>();
  #sides: readonly (readonly NodeId[])[] | null = null;
  readonly #linksAmong: LinksAmong;
  isHolding = false;
  linkChanges: LinkChanges = [];
  /** The time of the last event. */
  nowMicros: Micros = 0;

  constructor(linksAmong: LinksAmong) {
    this.#linksAmong = linksAmong;
  }

  get nodeIds(): readonly NodeId[] {
    return [...this.#nodes.keys()];
  }

  /** The servers that have not been removed. */
  get servers(): readonly RebuiltNodeState[] {
    return [...this.#nodes.values()].filter(
      ({ kind, status }) => kind === 'server' && status !== 'removed',
    );
  }

  /** The groups of servers that can reach each other. */
  get sides(): readonly (readonly NodeId[])[] {
    if (this.#sides === null) {
      const servers = this.servers.map(({ id }) => id);
      const links = this.#cuts.size === 0 ? null : this.#linksAmong(servers);
      this.#sides = connectedComponents({ servers, clients: [] }, this.#cuts, links).map(
        (side) => side.servers,
      );
    }
    return this.#sides;
  }

  get isFaulty(): boolean {
    return (
      this.#cuts.size > 0 || this.isHolding || this.servers.some(({ status }) => status !== 'up')
    );
  }

  node(id: NodeId): RebuiltNodeState {
    const node = this.#nodes.get(id);
    if (node === undefined) throw new Error(`There is no node ${id}.`);
    return node;
  }

  has(id: NodeId): boolean {
    return this.#nodes.has(id);
  }

  isCut(from: NodeId, to: NodeId): boolean {
    return this.#cuts.has(linkKey(from, to));
  }

  /** Adds a running node, or marks a known one as running again. */
  start(id: NodeId, state: NodeState): void {
    const kind = isServerId(id) ? 'server' : 'client';
    const behaviour = this.#nodes.get(id)?.behaviour ?? null;
    this.#nodes.set(id, { id, kind, status: 'up', state, behaviour });
    this.#sides = null;
  }

  take(record: EventRecord): void {
    const { after, node: id } = record;
    this.nowMicros = record.atMicros;
    if (record.kind === 'intervention') {
      if (record.skipped !== undefined) return;
      this.#changeLinks(record.entry.intervention);
      this.#sides = null;
    }
    if (id === null) return;
    if (record.kind === 'start' && after !== null) this.start(id, after);
    const node = this.#nodes.get(id);
    if (node === undefined || (record.kind !== 'intervention' && after === node.state)) return;
    const intervention = record.kind === 'intervention' ? record.entry.intervention : null;
    this.#nodes.set(id, {
      ...node,
      state: after ?? node.state,
      status: nodeStatusAfterEvent(record, node.status),
      behaviour: intervention?.kind === 'betray' ? intervention.behaviour : node.behaviour,
    });
  }

  #changeLinks(intervention: Intervention): void {
    const { kind } = intervention;
    this.linkChanges = linkChangesInForce([...this.linkChanges, intervention]);
    if (kind === 'hold' || kind === 'release') this.isHolding = kind === 'hold';
    else if (kind === 'heal') this.#cuts.clear();
    else if (kind === 'cut') this.#cuts.add(linkKey(intervention.from, intervention.to));
    else if (kind === 'mend') this.#cuts.delete(linkKey(intervention.from, intervention.to));
    else if (kind === 'partition') this.#partition(intervention.groups);
    else if (isDestruction(intervention))
      for (const id of this.nodeIds)
        if (!this.isCut(id, intervention.node)) this.#cuts.delete(linkKey(intervention.node, id));
  }

  /**
   * Applies a partition. As in the engine, servers that no group names form one more group, and clients that no group
   * names keep their links.
   */
  #partition(groups: readonly (readonly NodeId[])[]): void {
    const groupOf = (id: NodeId): number => groups.findLastIndex((group) => group.includes(id));
    const affected = this.nodeIds.filter((id) => isServerId(id) || groupOf(id) >= 0);
    const numbers = affected.map(groupOf);
    affected.forEach((from, one) => {
      affected.forEach((to, other) => {
        if (numbers[one] === numbers[other]) this.#cuts.delete(linkKey(from, to));
        else this.#cuts.add(linkKey(from, to));
      });
    });
  }
}
