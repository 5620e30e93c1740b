import { describe, expect, it } from 'vitest';
import { and, createMachine, not, or } from 'xstate';
import { Run } from '../../sim/run/run.ts';
import { quorum } from '../statechart/quorum.ts';
import { update } from '../statechart/update.ts';
import { defineProtocol } from './define-protocol.ts';

/** n1 asks for votes after 10 ms, and every voter answers twice. */
const defineElection = (guard: unknown, options = {}) =>
  defineProtocol({
    id: 'election',
    cluster: { size: 5 },
    machine: createMachine(
      {
        context: { votes: [], term: 1 },
        initial: 'follower',
        states: {
          follower: {
            after: {
              10: { guard: ({ context }) => context.node.index === 0, target: 'candidate' },
            },
          },
          candidate: {
            entry: update((my) => {
              my.votes = [my.node.id];
              my.node.broadcast({ type: 'Ask' });
            }),
            on: { Vote: { actions: update((my, { from }) => my.votes.push(from)) } },
            always: { guard, target: 'leader', description: 'A server votes once.' },
          },
          leader: {},
        },
        on: {
          Ask: {
            actions: ({ context, event }) =>
              context.node.sendAll([event.from, event.from], { type: 'Vote' }),
          },
        },
      },
      { guards: { yes: () => true, no: () => false, hasWon: and(['yes', quorum('votes')]) } },
    ),
    ...options,
  });

const runOf = (protocol, millis: number) => {
  const run = Run.start(protocol, protocol.scenarios[0].scenario);
  run.advanceTo(millis * 1000);
  const records = [...run.records.between(0, run.eventCount)];
  const notes = records.flatMap(({ effects }) => effects.filter(({ kind }) => kind === 'note'));
  return { notes, state: run.world.node('n1').state };
};

describe('a quorum guard', () => {
  it.each([
    ['alone', quorum('votes'), 3],
    ['with a number', quorum('votes', 2), 2],
    ['of all', quorum('votes', 'all'), 5],
    ['inside and', and(['yes', quorum('votes')]), 3],
    ['inside or', or(['no', quorum('votes')]), 3],
    ['under a name', 'hasWon', 3],
  ])('is drawn as it gathers, and counts each server once: %s', (_, guard, needed) => {
    const protocol = defineElection(guard);
    const { pending, completed } = protocol.quorumPairing;
    expect(pending(runOf(protocol, 11).state)).toMatchObject([
      { title: 'Votes for n1', counts: [{ have: ['n1'], needed, total: 5 }] },
    ]);
    const { notes, state } = runOf(protocol, 100);
    expect(pending(state)).toEqual([]);
    expect(notes).toHaveLength(1);
    expect(notes[0].text).toMatch(
      /^is elected, with votes from n1.* of 5\)\. A server votes once$/,
    );
    expect(new Set(completed(notes[0], state, state).counts[0].have).size).toBe(needed);
  });

  it('is not complete while the rest of its guard is false', () => {
    expect(runOf(defineElection(and([quorum('votes'), 'no'])), 100).notes).toEqual([]);
  });

  it('is not drawn under not', () => {
    expect(defineElection(not(quorum('votes'))).quorumPairing).toBeUndefined();
  });

  it('makes each candidate a rival', async () => {
    const protocol = defineElection(quorum('votes'));
    const { candidacy } = (await protocol.loadElection()).election;
    expect(candidacy(runOf(protocol, 11).state)).toEqual({ role: 'Candidate', noun: 'vote' });
    expect(candidacy(runOf(protocol, 100).state)).toBeNull();
  });

  it('refuses a wrong size, and a field that lists no servers', () => {
    expect(() => quorum('votes', 2.5)).toThrow(/whole number/);
    expect(() => runOf(defineElection(quorum('term')), 100)).toThrow(/needs a list of servers/);
  });
});

describe('describeNode as an object', () => {
  it('sets the members that it names, and keeps the others', () => {
    const fields = { term: 'term' };
    const describeNode = { belief: (my) => `has ${my.term}`, fields: () => ({ mood: 'glad' }) };
    const [plain, extended] = [{ fields }, { fields, describeNode }].map((presentation) =>
      defineElection(quorum('votes'), { presentation }),
    );
    const { state } = runOf(plain, 100);
    const usual = plain.describeNode(state);
    expect(usual).toMatchObject({ leads: true, epoch: 1 });
    expect(extended.describeNode(state)).toEqual({
      ...usual,
      belief: 'has 1',
      fields: [...usual.fields, { name: 'mood', value: 'glad' }],
    });
    expect(extended.listsVariables).toBe(true);
  });
});

describe('cluster.size', () => {
  it.each([1, 4, 9])('gives %i servers to free play, the playground and a story', (size) => {
    const stories = '# quiet: Quiet (ends 1 s)\nNothing happens.';
    const { freePlay, scenarios } = defineElection('yes', { cluster: { size }, stories });
    expect(scenarios.map(({ scenario }) => scenario.nodes)).toEqual([size, size]);
    expect(freePlay.settings.nodes).toBe(size);
  });

  it.each([0, 2.5, 52, '5'])('refuses %j', (size) => {
    expect(() => defineElection('yes', { cluster: { size } })).toThrow(/from 1 to 51/);
  });
});
