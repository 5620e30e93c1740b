import { expect, test } from 'vitest';
import { runStory } from '../compile-story.ts';
import { createAnalyser } from './game.ts';
import { adversaryMove, explainMark, MAX_ROUNDS } from './position.ts';

const analyseSchedule = await createAnalyser();

/*
 * A second implementation, from the rules in the lesson's text. It shares no code with the protocol or
 * the model checker. A server is the list of values that it sent, and the senders heard in each step.
 */
const START = ['0', '1', '1'].map((bit, self) => ({
  sent: [bit],
  heard: { 0: [self] },
  decision: null,
}));

const movesOf = (servers) =>
  servers.flatMap(({ sent }, from) =>
    servers.flatMap(({ heard }, to) =>
      [...sent.keys()]
        .filter((step) => (heard[step]?.length ?? 0) < 2 && !heard[step]?.includes(from))
        .map((step) => ({ from, to, step, id: `n${from + 1}>n${to + 1}#${step + 1}` })),
    ),
  );

const apply = (servers, { from, to, step }) => {
  const server = { sent: [...servers[to].sent], heard: { ...servers[to].heard }, decision: null };
  const next = servers.with(to, server);
  const hear = (at, sender) => {
    server.heard[at] = [...(server.heard[at] ?? []), sender];
  };
  hear(step, from);
  for (let at = server.sent.length - 1; server.heard[at].length >= 2 && !server.decision; at++) {
    const [a, b] = server.heard[at].map((sender) => next[sender].sent[at]);
    const common = a === b ? a : '?';
    if (at % 2 === 1 && common !== '?') server.decision = common;
    server.sent.push(at % 2 === 0 ? common : ([a, b].find((value) => value !== '?') ?? '0'));
    hear(at + 1, to);
  }
  return next;
};

/** Returns the marking function. Its searches overlap, so each configuration's successors are computed once. */
const createReference = () => {
  const graph = new Map();
  const vertexOf = (servers) => {
    const key = JSON.stringify(
      servers.map(({ sent, heard, decision }) => [
        sent,
        decision,
        Object.entries(heard).slice(sent.length),
      ]),
    );
    if (!graph.has(key)) graph.set(key, { servers, successors: null });
    return graph.get(key);
  };
  return (start) => {
    const decisions = new Set();
    const queue = new Set([vertexOf(start)]);
    for (const vertex of queue) {
      const { servers } = vertex;
      const decided = servers.find(({ decision }) => decision);
      if (decided && decisions.add(decided.decision).size === 2) return 'bivalent';
      if (decided) continue;
      vertex.successors ??= movesOf(servers).map((move) => vertexOf(apply(servers, move)));
      for (const next of vertex.successors) queue.add(next);
    }
    return `${[...decisions]}-valent`;
  };
};

const decisionsIn = async (story) => {
  const { world } = await runStory(story);
  return world.nodeIds.flatMap((id) => world.node(id).state.context.decision ?? []);
};

test('marks match an independent implementation, and witnesses decide on the engine', async () => {
  const referenceMark = createReference();
  const seen = new Set();
  for (const seed of [1, 2, 3]) {
    let random = seed;
    let servers = START;
    let position = analyseSchedule([]);
    while (position.deliveries.length > 0) {
      const { deliveries, mark, schedule, witnesses } = position;
      const moves = movesOf(servers);
      expect(
        Object.fromEntries(deliveries.map((each) => [each.id, each.mark])),
        schedule.join(),
      ).toEqual(
        Object.fromEntries(moves.map((move) => [move.id, referenceMark(apply(servers, move))])),
      );
      expect(witnesses).toHaveLength(mark === 'bivalent' ? 2 : 1);
      for (const { decision, story } of witnesses)
        expect(await decisionsIn(story)).toEqual([decision]);
      for (const each of deliveries) seen.add(each.mark);
      random = (random * 48_271) % 2_147_483_647;
      const move = moves[random % moves.length];
      servers = apply(servers, move);
      position = analyseSchedule([...schedule, move.id]);
      expect(position.mark).toBe(deliveries.find(({ id }) => id === move.id).mark);
    }
  }
  expect([...seen].sort()).toEqual(['0-valent', '1-valent', 'bivalent']);
});

test('the adversary’s first round repeats to the end of the game, with every message delivered', async () => {
  let position = analyseSchedule([]);
  while (position.rounds === 0)
    position = analyseSchedule([...position.schedule, adversaryMove(position).id]);
  const repeat = (rounds) =>
    analyseSchedule(
      [...Array(rounds).keys()].flatMap((round) =>
        position.schedule.map((id) => id.replace(/\d+$/, (step) => Number(step) + 2 * round)),
      ),
    );
  expect(explainMark(repeat(3))).toMatch(/^You win/);
  const last = repeat(MAX_ROUNDS);
  expect(last).toMatchObject({ mark: 'bivalent', delivered: 12 * MAX_ROUNDS, deliveries: [] });
  expect(await decisionsIn(last.story)).toEqual([]);
  const { world } = await runStory(last.story);
  expect(world.messages().map(({ message }) => message.round)).toEqual(
    Array(6).fill(MAX_ROUNDS + 1),
  );
});

test.each([
  ['delivering the oldest message', () => true],
  ['starving a server', ({ from, to }) => from !== 'n3' && to !== 'n3'],
])('%s leads to a decision', async (_, allows) => {
  let position = analyseSchedule([]);
  while (position.deliveries.length > 0)
    position = analyseSchedule([...position.schedule, position.deliveries.find(allows).id]);
  expect(await decisionsIn(position.story)).toEqual([position.decision]);
});
