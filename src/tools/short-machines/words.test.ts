import { describe, expect, it } from 'vitest';
import { listRunStops, loadGuide, outcomeLogOf } from '../../narration/index.ts';
import { ALLOWS_NOTHING, fatesAt, headlineOf, toRow } from '../../narration/results.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { milliseconds } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';
import { sideStatus } from '../../stage/stage-view.ts';
import { loadMachine } from './machines.testing.ts';

const request = (operation: object, to: string, client = 'c1') => ({
  kind: 'operation',
  client,
  operation,
  to,
});
const write = (value: string, to: string, client?: string) =>
  request({ kind: 'put', key: 'x', value }, to, client);
const propose = (value: string, to = 'n1', client?: string) =>
  request({ kind: 'propose', value }, to, client);
const COMMIT = request({ kind: 'commit()' }, 'n1');
const cutOff = (...servers: string[]) => ({ kind: 'partition', groups: [servers] });

/** Plays actions, given by their times in milliseconds. Returns the last ending and the captions. */
const play = async (
  protocol: Protocol,
  actions: Readonly<Record<number, object>>,
  restMillis = 500,
) => {
  await loadGuide(protocol);
  const run = Run.start(protocol, freePlayOf(protocol).scenario);
  for (const [millis, action] of Object.entries(actions)) {
    run.advanceTo(milliseconds(Number(millis)));
    run.intervene(action);
  }
  run.advanceTo(run.nowMicros + milliseconds(restMillis));
  const stops = listRunStops(run);
  const ending = stops.findLast(({ type }) => type === 'ending');
  return {
    run,
    captions: stops.map(({ text }) => text).join('\n'),
    headline: headlineOf(ending),
    rows: fatesAt(ending)
      .map((fate) => toRow(protocol, fate, ALLOWS_NOTHING))
      .map(({ label, tone }) => `${label} (${tone})`),
  };
};

// With the seed of free play, n3 is the first leader.
describe('Raft', () => {
  it('calls a committed write committed', async () => {
    const { headline, rows } = await play(await loadMachine('raft'), { 500: write('1', 'n3') });
    expect(headline).toContain('It is committed.');
    expect(rows).toEqual(['Committed (good)']);
  });

  it('does not call a write committed that reaches only a minority', async () => {
    const crashes = { 500: { kind: 'kill', node: 'n1' }, 501: cutOff('n3', 'n2') };
    const { rows } = await play(
      await loadMachine('raft'),
      { ...crashes, 502: write('1', 'n3') },
      6000,
    );
    expect(rows).toEqual(['Not committed (caution)']);
  });

  it('gives the election as the result of a partition', async () => {
    const { headline } = await play(await loadMachine('raft'), { 500: cutOff('n1', 'n3') });
    expect(headline).toMatch(/^n\d is elected, with votes from .* A partition separates/);
  });

  it('shows no success for a write that a minority has committed', async () => {
    const broken = await loadMachine('raft', ["guard: quorum('acks')", "guard: quorum('acks', 2)"]);
    const split = { 500: cutOff('n1', 'n3'), 1000: write('1', 'n3') };
    const during = await play(broken, split);
    expect(during.headline).toMatch(
      /n3 has committed x=1 at index 2, but n\d has committed another/,
    );
    expect(during.rows).toEqual(['Conflicting commit (bad)']);
    const healed = { ...split, 1200: write('2', 'n5', 'c2'), 1400: { kind: 'heal' } };
    expect((await play(broken, healed)).rows).toEqual([
      expect.stringMatching(/^(Lost|Discarded) \(bad\)/),
      'Committed (good)',
    ]);
  });
});

describe('Paxos', () => {
  const TWICE = { 100: propose('1'), 500: propose('2') };

  it('tells a later proposer that another value had already been chosen', async () => {
    const { headline, rows } = await play(await loadMachine('paxos'), TWICE);
    expect(headline).toContain('returned 1. The value 1 had already been chosen.');
    expect(rows).toEqual(['Chosen (good)', 'Not chosen (neutral)']);
  });

  it('does not say "already" of a concurrent proposal', async () => {
    const race = { 100: propose('1'), 101: propose('2', 'n5', 'c2') };
    const { captions, rows } = await play(await loadMachine('paxos'), race, 2000);
    expect(captions).toMatch(/The value \d was chosen instead/);
    expect(rows.toSorted()).toEqual(['Chosen (good)', 'Not chosen (neutral)']);
  });

  it('does not call a second value chosen', async () => {
    const broken = await loadMachine('paxos', ['if (my.highest) my.value = my.highest.value;', '']);
    expect((await play(broken, TWICE)).rows.at(-1)).toBe('Disagreement (bad)');
  });
});

describe('two-phase commit', () => {
  it('calls a blocked transaction undecided', async () => {
    const crash = { 100: COMMIT, 122: { kind: 'kill', node: 'n1' } };
    const { headline, rows } = await play(await loadMachine('two-phase-commit'), crash, 8000);
    expect(headline).toContain('The transaction is undecided.');
    expect(rows).toEqual(['Undecided (caution)']);
  });

  it('calls a transaction that misses a vote aborted', async () => {
    const actions = { 100: cutOff('n4'), 200: COMMIT };
    const { rows } = await play(await loadMachine('two-phase-commit'), actions);
    expect(rows).toEqual(['Aborted (neutral)']);
  });

  it('counts Yes votes, commits once and refuses a second request', async () => {
    const twice = { 100: COMMIT, 500: COMMIT };
    const { headline, rows, run } = await play(await loadMachine('two-phase-commit'), twice);
    expect(outcomeLogOf(run).quorums.past.map(({ title }) => title)).toEqual(['Yes votes at n1']);
    expect(headline).toContain('was refused: only one transaction runs');
    expect(rows).toEqual(['Committed (good)', 'Refused (neutral)']);
  });
});

describe('primary/backup', () => {
  it('names the value that only one side of a partition has', async () => {
    const actions = { 500: cutOff('n1'), 1000: write('1', 'n1') };
    const { captions } = await play(await loadMachine('primary-backup'), actions);
    expect(captions).toContain('n2 and n3 have no x, while n1 has x=1.');
  });

  it('gives only the count of a side, without a warning', async () => {
    const protocol = await loadMachine('primary-backup');
    const side = sideStatus({ servers: ['n2', 'n3'] }, 3, () => ({}), protocol);
    expect(side).toMatchObject({ sentence: '2 of 3 on this side', isCountOnly: true });
  });
});

it('names a timer that has no name by its delay, in a violation', async () => {
  const broken = await loadMachine('bully', ['after: { answerTimeout:', 'after: { 1:']);
  const { captions } = await play(broken, {});
  expect(captions).toMatch(/is violated after n\d handles its timer of 1 ms\./);
});
