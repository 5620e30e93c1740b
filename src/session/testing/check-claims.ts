/**
 * Checks claims against the servers' states. It shares no code with the claims: it reads the cells and values that the
 * page draws, the servers' own variables and the run's history, and never `replicaData`.
 */
import { expect } from 'vitest';
import type { ReplicaClaim } from '../../check/replicas/comparison.ts';
import type { ReplicaDifferencePosition } from '../../check/replicas/difference.ts';
import { storedCopiesAt } from '../../narration/cluster/copies.ts';
import type { CaptionClaim } from '../../narration/model/claim.ts';
import type { DiscardedWritesAtServers } from '../../narration/model/evidence.ts';
import type { DecidingQuorumProof } from '../../narration/model/proof.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { messageIdOf, type NodeState } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';

// biome-ignore lint/suspicious/noExplicitAny: the variables of any protocol
type Variables = Record<string, any>;

const stateOf = (run: Run, id: NodeId): NodeState => run.world.node(id).state;
const variablesOf = (run: Run, id: NodeId): Variables => stateOf(run, id).context as Variables;
const all = (list: Variables): Variables[] => list['slice'](0);

const runningServers = (run: Run): NodeId[] =>
  run.world.nodeIds.filter((id) => {
    const { kind, status } = run.world.node(id);
    return kind === 'server' && status === 'up';
  });

const pastStates = (run: Run, id: NodeId): NodeState[] =>
  [...run.records.between(0, run.eventCount)].flatMap(({ after, node }) =>
    node === id && after ? after : [],
  );

/** Protocols in which a command is the same entry in any ballot, view or batch. */
const IGNORES_EPOCHS = ['multi-paxos', 'pbft', 'total-order-multicast', 'chandra-toueg'];

/** Returns a group member's views and deliveries, back to the last view that it missed. */
const deliveriesOf = ({ history, replica, self, view }: Variables) => {
  if (!view.members.includes(self.id)) return null;
  const cells = new Map<number, string>();
  const committed: number = view.id + replica.applied;
  let laterView: number = view.id;
  for (const entry of history.toReversed()) {
    if (entry.view < laterView - 1) break;
    cells.set(committed - cells.size, `${entry.view} ${entry.label}`);
    laterView = entry.view;
  }
  return { cells, committed };
};

/** Returns a server's log as the page draws it, by index, or null if it is no replica. */
const logOf = ({ protocol }: Run, state: NodeState, name: string) => {
  if (name !== '') {
    const raft = (state.context as Variables)['rafts'].get(name);
    if (raft === undefined) return null;
    const texts = all(raft.log).map(
      ({ proposal, term }) => `${term} ${proposal?.operation.key}=${proposal?.operation.value}`,
    );
    return {
      cells: new Map(texts.map((text, index) => [index + 1, text])),
      committed: raft.commitIndex as number,
    };
  }
  if (protocol.id === 'virtual-synchrony') return deliveriesOf(state.context as Variables);
  const { committedLength, log, replica } = protocol.describeNode(state);
  if (replica === undefined) return null;
  // Its last cells are a queue, whose order is not final.
  const cells =
    protocol.id === 'total-order-multicast' ? log.filter(({ committed }) => committed) : log;
  const epochOf = (epoch: number) => (IGNORES_EPOCHS.includes(protocol.id) ? '' : epoch);
  return {
    cells: new Map(cells.map(({ epoch, index, label }) => [index, `${epochOf(epoch)} ${label}`])),
    committed: committedLength,
  };
};

const logsOf = (run: Run, name: string) =>
  new Map(
    runningServers(run).flatMap((id) => {
      const log = logOf(run, stateOf(run, id), name);
      return log === null ? [] : [[id, log] as const];
    }),
  );

const conflictingIndices = (run: Run, name: string): number[] => {
  const logs = [...logsOf(run, name).values()];
  return [...new Set(logs.flatMap(({ cells }) => [...cells.keys()]))]
    .filter((index) => new Set(logs.flatMap(({ cells }) => cells.get(index) ?? [])).size > 1)
    .sort((one, other) => one - other);
};

const requestAt = (run: Run, id: NodeId, index: number): string | undefined =>
  storedCopiesAt(run, id).copies.find(
    ({ place }) => place.kind === 'index' && place.index === index,
  )?.request;

const checkLogs = (run: Run, claim: ReplicaClaim): void => {
  if (claim.kind === 'equal') {
    const groups = claim.nodes.flatMap((id) => [
      ...(variablesOf(run, id)['rafts']?.keys() ?? ['']),
    ]);
    for (const name of new Set<string>(groups)) {
      const logs = [...logsOf(run, name)].filter(([id]) => claim.nodes.includes(id));
      const ends = logs.map(
        ([, { cells, committed }]) => `${Math.max(committed, ...cells.keys())} ${committed}`,
      );
      expect(new Set(ends).size).toBe(1);
      expect(conflictingIndices(run, name)).toEqual([]);
    }
    return;
  }
  const { index, name } = claim.position as ReplicaDifferencePosition & { index: number };
  const logs = logsOf(run, name);
  if (claim.kind === 'conflict') {
    const cells = claim.sides.map(({ nodes }) => [
      ...new Set(nodes.map((id) => logs.get(id)?.cells.get(index))),
    ]);
    // The page draws only the end of a long log.
    if (cells.flat().includes(undefined))
      expect(conflictingIndices(run, name)[0]).toBeGreaterThanOrEqual(index);
    else {
      expect(cells.flat()).toHaveLength(cells.length);
      // Equal commands of different requests are different entries, although their cells look the same.
      const entries = claim.sides.map(
        ({ nodes: [id = ''] }, side) => `${cells[side]} ${requestAt(run, id, index)}`,
      );
      if (new Set(cells.flat()).size < cells.length)
        expect(entries.join()).not.toContain('undefined');
      expect(new Set(entries).size).toBe(cells.length);
      expect(conflictingIndices(run, name).filter((each) => each < index)).toEqual([]);
    }
    return;
  }
  expect(conflictingIndices(run, name)).toEqual([]);
  const knowing = [...logs].filter(
    ([, { cells, committed }]) =>
      committed >= index || (claim.lacks !== 'commit' && cells.has(index)),
  );
  expect(knowing.length).toBeGreaterThan(0);
  expect(knowing.filter(([id]) => claim.nodes.includes(id))).toEqual([]);
  if (claim.lacks === 'uncommitted item')
    expect(knowing.filter(([, { committed }]) => committed >= index)).toEqual([]);
};

/** Returns the `key=value` items that the stage shows for a key, without hints and with siblings apart. */
const itemsOf = ({ protocol }: Run, state: NodeState, key: string): string[] =>
  (protocol.describeNode(state).items ?? [])
    .filter((item) => item.startsWith(`${key}=`) && !item.includes('→'))
    .flatMap((item) =>
      protocol.id === 'crdt'
        ? item
        : item
            .slice(key.length + 1)
            .split(/[,|]/)
            .map((value) => `${key}=${value}`),
    )
    .sort();

const checkVersions = (run: Run, claim: ReplicaClaim): void => {
  const itemsAt = (id: NodeId, key: string) => itemsOf(run, stateOf(run, id), key);
  if (claim.kind === 'equal') {
    const items = runningServers(run).flatMap(
      (id) => run.protocol.describeNode(stateOf(run, id)).items ?? [],
    );
    for (const key of new Set(items.map((item) => item.split('=')[0] ?? ''))) {
      const owners = run.protocol.replicasOfKey?.(stateOf(run, 'n1'), key);
      const replicas = runningServers(run).filter((id) => owners?.includes(id) ?? true);
      expect(new Set(replicas.map((id) => itemsAt(id, key).join())).size).toBeLessThan(2);
    }
    if (claim.subject !== '')
      for (const id of claim.nodes)
        expect(itemsAt(id, claim.subject)).toEqual(claim.labels.toSorted());
    return;
  }
  const key = claim.position.name;
  if (claim.kind === 'behind') {
    for (const label of claim.labels) {
      const holders = runningServers(run).filter((id) => itemsAt(id, key).includes(label));
      expect(holders.length).toBeGreaterThan(0);
      expect(holders.filter((id) => claim.nodes.includes(id))).toEqual([]);
    }
    return;
  }
  for (const { labels, nodes } of claim.sides) {
    for (const id of nodes) expect(itemsAt(id, key)).toEqual(labels.toSorted());
    if (run.protocol.id === 'crdt') {
      // Concurrent states can show one value, but each side has an update that every other lacks.
      const vectorOf = ([id = '']: readonly NodeId[]): Record<string, number> =>
        variablesOf(run, id)['vector'];
      for (const other of claim.sides.filter((side) => side.nodes !== nodes))
        expect(
          Object.entries(vectorOf(nodes)).some(
            ([id, count]) => count > (vectorOf(other.nodes)[id] ?? 0),
          ),
        ).toBe(true);
      continue;
    }
    // Concurrent: of each other side's versions, this side has never held at least one.
    const past = new Set(
      nodes.flatMap((id) => pastStates(run, id).flatMap((state) => itemsOf(run, state, key))),
    );
    for (const other of claim.sides.filter((side) => side.nodes !== nodes))
      expect(other.labels.filter((label) => !past.has(label))).not.toEqual([]);
  }
};

const outcomes = ({ log }: Variables): string[] =>
  all(log).flatMap(({ kind, transaction }) =>
    ['commit', 'abort'].includes(kind) ? `${transaction} ${kind}` : [],
  );
const values = (list: Variables): string[] => all(list).flatMap(({ value }) => value ?? []);

/** What each server has decided or delivered, read from its variables. */
const DECISIONS: Readonly<Record<string, (server: Variables) => readonly unknown[]>> = {
  bimodal: ({ outputs }) => values(outputs),
  'bracha-broadcast': ({ delivered }) => values(delivered),
  'byzantine-generals': ({ battle, decision, role }) => [
    decision && role !== 'deliberating' && `${battle.number} ${decision}`,
  ],
  calm: ({ inputs }) => all(inputs).map(({ origin, sequence }) => `${origin} ${sequence}`),
  'causal-broadcast': ({ log }) => values(log),
  'fast-paxos': ({ learned }) => [learned?.value],
  'generalized-paxos': ({ instance, learned }) => [
    `${instance}`,
    ...all(learned).map(({ prefix }) => prefix),
  ],
  'leader-election': ({ leader }) => [leader],
  'mixed-consistency': ({ streams }) =>
    Object.values<Variables>(streams)
      .flatMap(all)
      .map(({ id, index, stream }) => `${stream} ${index} ${id}`),
  paxos: ({ chosen }) => [chosen?.value],
  'paxos-commit': outcomes,
  plumtree: ({ delivered }) => values(delivered),
  'randomised-consensus': ({ decision }) => [decision],
  'three-phase-commit': outcomes,
  'two-generals': ({ begunAt, decision, role }) => [
    decision && role !== 'preparing' && `${begunAt} ${decision}`,
  ],
  'two-phase-commit': outcomes,
  'virtual-synchrony': ({ inbox, view }) => [
    `${view.id} ${view.members}`,
    ...inbox.delivered.flatMap((count: number, rank: number) =>
      Array.from({ length: count }, (_, index) => `${view.id} ${rank} ${index}`),
    ),
  ],
};

const checkDecisions = (run: Run, claim: ReplicaClaim): void => {
  const read = DECISIONS[run.protocol.id];
  if (read === undefined) throw new Error(`Add ${run.protocol.id} to DECISIONS.`);
  const decided = (id: NodeId): string[] =>
    read(variablesOf(run, id)).filter(Boolean).map(String).sort();
  const lacks = (id: NodeId, other: NodeId): boolean =>
    decided(other).some((each) => !decided(id).includes(each));
  if (claim.kind === 'behind')
    for (const id of claim.nodes)
      expect(runningServers(run).some((other) => lacks(id, other))).toBe(true);
  else if (claim.kind === 'conflict') {
    const [one = '', other = ''] = claim.sides.map(({ nodes }) => nodes[0]);
    expect([lacks(one, other), lacks(other, one)]).toEqual([true, true]);
  } else if (read !== outcomes)
    expect(new Set(claim.nodes.map((id) => decided(id).join())).size).toBe(1);
  else {
    const known = new Set(claim.nodes.flatMap(decided));
    const transactions = [...known].map((each) => each.split(' ')[0]);
    expect(transactions).toEqual([...new Set(transactions)]);
    for (const id of claim.nodes)
      for (const { kind, transaction } of all(variablesOf(run, id)['log']))
        if (['prepare', 'yes', 'prepared'].includes(kind) && transactions.includes(transaction))
          expect(decided(id).join()).toContain(`${transaction} `);
  }
};

/** Checks a claim that the replicas are equal, behind or in conflict. */
export const checkReplicas = (run: Run, claim: ReplicaClaim): void => {
  const kind = claim.kind === 'equal' ? claim.data : claim.position.kind;
  if (kind === 'versions') checkVersions(run, claim);
  else if (kind === 'decisions') checkDecisions(run, claim);
  else checkLogs(run, claim);
};

const checkDiscard = (run: Run, { nodes, winner, writes }: DiscardedWritesAtServers): void => {
  for (const { id, label, position, status } of writes) {
    const heldIn = (state: NodeState): string => {
      if (!('index' in position)) return itemsOf(run, state, position.name).join(' ');
      return logOf(run, state, position.name)?.cells.get(position.index) ?? '';
    };
    for (const node of nodes) {
      const past = new Set(pastStates(run, node).map(heldIn));
      const now = heldIn(stateOf(run, node));
      // A block's cell may show only its name.
      const holds = (text: string) =>
        run.protocol.id === 'casper'
          ? text !== now && text !== ''
          : text.split(/,? /).includes(label);
      expect([[...past].some(holds), holds(now)]).toEqual([true, false]);
      if (winner !== null) expect(now).toContain(winner);
    }
    const operation = run.operations.find((each) => each.id === id);
    const hasEnded = (operation?.completedByEvent ?? run.eventCount) < run.eventCount;
    if (status !== 'unknown')
      expect(status).toBe(
        !hasEnded ? 'waiting' : operation?.outcome === 'ok' ? 'acknowledged' : 'unacknowledged',
      );
  }
};

/** Checks a claim at the moment shown. */
export const checkClaim = (run: Run, { evidence }: CaptionClaim): void => {
  switch (evidence?.kind) {
    case 'replicas': {
      const { replicas, value } = evidence;
      checkReplicas(run, replicas);
      if (value === null || replicas.kind !== 'equal') return;
      for (const id of replicas.nodes)
        expect(run.protocol.describeNode(stateOf(run, id)).replica).toContainEqual(
          value.split('='),
        );
      return;
    }
    case 'values':
      throw new Error('A built-in protocol says how its replicas compare.');
    case 'discarded':
      checkDiscard(run, evidence);
      return;
    case 'ability':
      expect(evidence.sides.flatMap(({ nodes }) => nodes).sort()).toEqual(
        runningServers(run).sort(),
      );
      for (const { nodes } of evidence.sides) {
        // A side is everything that its first server reaches, directly or through others.
        const reached = new Set(nodes.slice(0, 1));
        const servers = run.world.nodeIds.filter((id) => run.world.node(id).kind === 'server');
        for (const from of reached)
          for (const to of servers)
            if (!run.world.isCut(from, to) || !run.world.isCut(to, from)) reached.add(to);
        const connected = runningServers(run).filter((id) => reached.has(id));
        // A protocol with neighbours does not use every link.
        if (run.protocol.neighbours) expect(connected).toEqual(expect.arrayContaining([...nodes]));
        else expect([...nodes].sort()).toEqual(connected.sort());
      }
      return;
    case 'leads':
      expect(run.protocol.describeNode(stateOf(run, evidence.node))).toMatchObject({
        leads: true,
        epoch: evidence.epoch,
      });
      return;
    case 'waiting': {
      const operation = run.operations.find(({ id }) => id === evidence.operation);
      expect(operation?.invokedByEvent).toBeLessThan(run.eventCount);
      expect(operation?.completedByEvent ?? run.eventCount).toBeGreaterThanOrEqual(run.eventCount);
    }
  }
};

/** Checks that a proof's meters are full, and that the node has received its message from each other member. */
export const checkProof = (run: Run, { messages, meters, node }: DecidingQuorumProof): void => {
  const delivered = [...run.records.between(0, run.eventCount)].flatMap((record) =>
    record.kind === 'deliver' && record.node === node ? messageIdOf(record.message) : [],
  );
  expect(delivered).toEqual(expect.arrayContaining(messages.map(messageIdOf)));
  for (const { have, needed, total } of meters) {
    expect(new Set(have).size).toBeGreaterThanOrEqual(needed);
    expect(have.length).toBeLessThanOrEqual(total);
    expect([node, ...messages.map(({ from }) => from)]).toEqual(expect.arrayContaining([...have]));
  }
};
