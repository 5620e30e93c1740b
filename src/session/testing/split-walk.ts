/** Checks what is said of a partition's writes against the clients' history and the servers' copies. */
import { expect } from 'vitest';
import { clusterMembersOf, storedCopiesAt } from '../../narration/cluster.ts';
import { episodeOfLastActionAt, loadNarrator, playCaptionsSince } from '../../narration/index.ts';
import { MAX_PAST_EVENTS } from '../../narration/lookahead/retained-events.ts';
import {
  headlineOf,
  judgeRequestResult,
  listWhatHappened,
  requestResultsOf,
} from '../../narration/results.ts';
import type { Operation, OperationRecord } from '../../sim/clients/operation.ts';
import { streamKey } from '../../sim/data/random.ts';
import { seconds } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import { requestRowsOf } from '../view/request-rows.ts';
import { describeScreen } from './split-transcript.ts';
import { createRandomPicker, generateRandomSetup } from './walks.ts';

const WAITS_MICROS = [15_000, 60_000, 400_000, 1_500_000, 5_000_000];
const MAX_USUAL_MICROS = 150_000;
const WORDS = ['tea', 'milk', 'cocoa'];
const READ: Operation = { kind: 'get', key: 'x' };

const wordOf = ({ operation }: OperationRecord): string =>
  operation.kind === 'put' ? operation.value : '';
const writesOf = ({ operations }: Run) => operations.filter(wordOf);
const returns = ({ result }: OperationRecord, write: OperationRecord): boolean =>
  result?.kind === 'value' && (result.value ?? '').includes(wordOf(write));

const isApplied = (run: Run, write: OperationRecord): boolean =>
  clusterMembersOf(run.world).servers.some(
    (id) =>
      run.world.node(id).status === 'up' &&
      storedCopiesAt(run, id).copies.some(
        ({ state, value }) => state === 'applied' && value === wordOf(write),
      ),
  );

/** Goes on until the last action is no longer among the recent events, if the cluster is busy enough for that. */
const outwait = (run: Run): void => {
  const [untilEvent, untilMicros] = [
    run.eventCount + MAX_PAST_EVENTS + 500,
    run.nowMicros + seconds(1_200),
  ];
  while (run.eventCount < untilEvent && run.nowMicros < untilMicros)
    run.advanceTo(run.nowMicros + seconds(5));
};

/** Goes to the ending, and returns its captions: paused, and under Play. */
const finish = (run: Run): readonly string[] => {
  const stop = episodeOfLastActionAt(run)?.stops.at(-1);
  if (stop === undefined) throw new Error('The action has no ending.');
  run.advanceTo(Math.max(run.nowMicros, stop.atMicros));
  return [
    headlineOf(stop),
    ...playCaptionsSince(run, null).flatMap((each) => (each.stop === stop ? each.text : [])),
  ];
};

/** Takes an action to its ending, and checks that it adds its row below the others and moves none. */
const actAndCheckRows = (run: Run, action: Intervention): readonly string[] => {
  const listRows = () =>
    listWhatHappened(run, requestRowsOf(run)).flatMap(({ event, type }) =>
      type.includes('election') ? [] : event,
    );
  const before = [...listRows(), run.eventCount];
  run.intervene(action);
  const captions = finish(run);
  const after = listRows();
  expect(after).toContain(before.at(-1));
  // A queued request gets its row when it starts, and an old one may leave the list.
  expect(after.filter((row) => before.includes(row))).toEqual(
    before.filter((row) => after.includes(row)),
  );
  return captions;
};

/** Checks what is said of a write that was acknowledged after the heal, against the requests that its client sent. */
const checkLateWrite = (run: Run, write: OperationRecord, sentence: string): void => {
  const { index: healEvent = 0 } = run.interventions.at(-1) ?? {};
  const { client, completedByEvent, id, invokedByEvent, outcome } = write;
  const isLate =
    outcome === 'ok' && invokedByEvent < healEvent && Number(completedByEvent) > healEvent;
  if (sentence.includes('succeeded only after the heal')) expect(isLate, sentence).toBe(true);
  if (!isLate) return;
  const { length: attempts } = [
    ...run.records.between(invokedByEvent, Number(completedByEvent)),
  ].filter(({ node, sent }) => node === client && sent.some(({ operation }) => operation === id));
  if (attempts === 1) expect(sentence).not.toMatch(/through a retry|duplicate/);
  // A write that has since been replaced is only listed.
  const isReplaced = new RegExp(`overwrote.*${wordOf(write)}|overwritten`).test(sentence);
  if (!isReplaced && Number(write.completedAtMicros) - write.invokedAtMicros > MAX_USUAL_MICROS)
    expect(sentence).toContain('only after the heal');
};

const checkRecap = (run: Run, caption: string): void => {
  for (const write of writesOf(run)) {
    const sentences = caption
      .split('. ')
      .filter((each) => new RegExp(`’s (write )?x=${wordOf(write)}`).test(each));
    const sentence = sentences.findLast((each) => !each.startsWith('Retrying')) ?? '';
    expect(sentence, `${wordOf(write)} is not mentioned`).not.toBe('');
    checkLateWrite(run, write, sentences[0] ?? '');
    if (/(is|are|be) (lost|discarded)/.test(sentence))
      expect(sentence).toMatch(
        write.outcome === 'ok' ? /(was|were) acknowledged/ : /(never|not been) acknowledged/,
      );
    if (/(is|are) (lost|discarded)|not taken effect/.test(sentence))
      expect(isApplied(run, write), sentence).toBe(false);
    if (/(is|are) kept|as siblings/.test(sentence))
      expect(isApplied(run, write), sentence).toBe(true);
  }
  // The walk writes one key, which keeps several values only as siblings.
  expect(caption).not.toMatch(/are kept/);
};

/** Splits a cluster of some mode and size, writes and reads on both sides, heals it early or late, and crashes a server. */
export const checkRandomPartitionWalk = async (
  protocol: Protocol,
  seed: number,
  lines: string[],
): Promise<void> => {
  const { phases } = await loadNarrator(protocol);
  const pick = createRandomPicker(streamKey(seed, protocol.id));
  const run = Run.start(
    protocol,
    { ...generateRandomSetup(protocol, pick), seed },
    { monitors: false },
  );
  lines.push(JSON.stringify([run.scenario.nodes, run.scenario.parameters]));
  run.advanceTo(seconds(1.5));
  const { servers } = clusterMembersOf(run.world);
  const leader = servers.find((id) => protocol.describeNode(run.world.node(id).state).leads);
  const side = [...new Set([leader ?? pick(servers), pick(servers)])].slice(0, servers.length - 1);
  const sides = { c1: side, c2: servers.filter((id) => !side.includes(id)) };
  const wait = (): void => {
    run.advanceTo(run.nowMicros + pick(WAITS_MICROS));
    for (const { fate } of requestResultsOf(run, phases).values())
      if (['lost', 'discarded'].includes(judgeRequestResult(fate.result).status))
        expect(isApplied(run, fate.request), fate.text).toBe(false);
  };
  const ask = (client: 'c1' | 'c2', operation: Operation): void => {
    run.intervene({ kind: 'operation', client, operation, to: pick(sides[client]) });
    wait();
  };

  run.intervene({
    kind: 'partition',
    groups: [
      [...sides.c1, 'c1'],
      [...sides.c2, 'c2'],
    ],
  });
  wait();
  for (const [index, value] of WORDS.slice(0, pick([2, 2, 3])).entries())
    ask((index + seed) % 2 ? 'c1' : 'c2', { kind: 'put', key: 'x', value });
  for (let left = pick([0, 1, 5]); left > 0; left--) ask(pick(['c1', 'c2', 'c2']), READ);
  if (seed % 4 === 0) outwait(run);
  const captions = actAndCheckRows(run, { kind: 'heal' });
  lines.push(...new Set(captions), ...describeScreen(run));
  expect(captions).toHaveLength(2);
  for (const caption of captions) checkRecap(run, caption);

  ask('c1', READ);
  finish(run);
  const gone = requestRowsOf(run).filter(({ result }) =>
    ['lost', 'discarded'].includes(judgeRequestResult(result).status),
  );
  for (const caption of actAndCheckRows(run, { kind: 'kill', node: pick(servers) }))
    for (const { name } of gone)
      expect(caption, 'an old loss is retold').not.toContain(`write ${name}`);

  const listAnomalies = () =>
    [...requestResultsOf(run, phases).values()].flatMap(({ fate: { request, result } }) =>
      judgeRequestResult(result).tone === 'bad' ? request.id : [],
    );
  const anomalies = listAnomalies();
  if (seed % 4 === 1) outwait(run);
  expect(listAnomalies()).toEqual(expect.arrayContaining(anomalies));

  for (const { changes, fate } of requestResultsOf(run, phases).values())
    for (const read of run.operations.filter(
      (each) => wordOf(fate.request) && returns(each, fate.request),
    )) {
      const first = changes.findLastIndex(({ event }) => event <= read.invokedByEvent);
      const during = changes.filter(
        ({ event }, index) => index >= first && event <= Number(read.completedByEvent),
      );
      expect(
        during.some(
          (each) => !['lost', 'discarded'].includes(judgeRequestResult(each.fate.result).status),
        ),
        `${read.id} returns a lost write`,
      ).toBe(true);
    }

  const linked = Run.start(protocol, run.scenario, { monitors: false });
  linked.advanceTo(run.nowMicros);
  const listChanges = (each: Run) =>
    [...requestResultsOf(each, phases).values()].map(({ changes }) =>
      changes.map(({ atMicros, event, fate }) => [event, atMicros, fate.result]),
    );
  expect(listChanges(linked)).toEqual(listChanges(run));
  expect(describeScreen(linked)).toEqual(describeScreen(run));
};
