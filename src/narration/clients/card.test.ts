import { expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { listResult } from '../../sim/clients/returned-elements.ts';
import { Run } from '../../sim/run/run.ts';
import { loadedReplyTags, loadNarrator } from '../index.ts';
import { clientCardOf, formatClientCard } from './card.ts';

const put = (value: string, outcome = 'ok', kind = 'put') => ({
  operation: { kind, key: 'x', value },
  outcome,
  result: outcome === 'ok' ? { kind: 'done' } : null,
  reason: outcome === 'fail' ? 'read only' : null,
});
const get = (elements: readonly string[], collection?: 'set' | 'text') => ({
  operation: { kind: 'get', key: 'x' },
  outcome: 'ok',
  result: listResult(elements, collection),
});

it.each([
  ['x: milk, saving…', [put('milk', 'open')]],
  ['sync, received', [{ ...put(''), operation: { kind: 'sync()' } }]],
  ['x: milk, saved', [put('milk')]],
  ['x: milk, refused: read only', [put('milk', 'fail')]],
  ['x: milk, outcome unknown', [put('milk', 'unknown')]],
  ['x: milk, read', [put('milk'), get(['milk'])]],
  ['x: tea, read, was milk', [put('milk'), get(['tea'])]],
  ['x: tea, read', [put('tea'), put('milk', 'fail'), get(['tea'])]],
  ['x: empty, read, was tea', [get(['tea']), get([])]],
  ['x: a,b | c, read: 2 versions', [get(['c', 'a,b']), get(['a,b', 'c'])]],
  ['x: {eggs, flour}, read', [put('eggs', 'ok', 'insert'), get(['eggs', 'flour'], 'set')]],
  ['x: {eggs}, read, after − eggs', [put('eggs', 'ok', 'remove'), get(['eggs'], 'set')]],
  ['x: “cat”, read', [get([...'cat'], 'text')]],
  ['x: “the cat”, read', [get(['the', 'cat'], 'text')]],
])('shows %s', (text, history) => {
  expect(formatClientCard(clientCardOf(history, {})!)).toBe(text);
});

it('does not mark work as done when it has only started', () => {
  expect(clientCardOf([{ ...put(''), operation: { kind: 'sync()' } }], {}).state).toBe('started');
});

it.each([
  ['two-phase-commit', 'aborted'],
  ['three-phase-commit', 'aborted'],
  ['paxos-commit', 'aborted'],
  ['spanner', 'aborted'],
  ['dynamo', 'refused'],
])('calls a failed write in %s %s', async (id, status) => {
  expect(clientCardOf([put('milk', 'fail')], await loadProtocol(id)).status).toBe(status);
});

const playStory = async (address: string): Promise<Run> => {
  const [id, story] = address.split('/');
  const protocol = await loadProtocol(id);
  await loadNarrator(protocol);
  const run = Run.start(protocol, protocol.scenarios.find((each) => each.id === story).scenario);
  run.advanceTo(run.scenario.untilMicros);
  return run;
};

it.each([
  ['session-guarantees/new-password', 'c1', 'pw: old, read, was new'],
  ['session-guarantees/calendar-flickers', 'c2', 'talk: empty, read, was 9am'],
  ['session-guarantees/answer-before-question', 'c3', 'post: empty, read, earlier reply: hey'],
  ['session-guarantees/library-and-application', 'c2', 'lib: empty, read, earlier app: v2'],
  ['dynamo/removed-item-returns', 'c1', 'cart: book+cup+pen, read, was book'],
])('shows the anomaly of %s on one card', async (address, id, text) => {
  const { operations, protocol } = await playStory(address);
  expect(
    formatClientCard(
      clientCardOf(
        operations.filter(({ client }) => client === id),
        protocol,
      )!,
    ),
  ).toBe(text);
});

it.each([
  ['primary-backup/asynchronous', ['lost', 'stale']],
  ['crdt/last-writer-wins', ['discarded', 'stale']],
  ['dynamo/read-repair', []],
  ['dynamo/removed-item-returns', []],
])('tags the misleading replies of %s, and no overwritten write', async (address, kinds) => {
  const run = await playStory(address);
  expect([
    ...new Set([...loadedReplyTags(run, run.operations).values()].map(({ kind }) => kind)),
  ]).toEqual(kinds);
});
