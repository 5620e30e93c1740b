/** Compares the rows, captions and verdicts of a long session. It reads their words and colours, and not how they decide. */

import { storedCopiesOf } from '../../narration/cluster.ts';
import { captionOfStop, currentCaptionStop } from '../../narration/index.ts';
import type {
  EventHistoryEntry,
  RequestResultRow,
  WhatHappenedEntry,
} from '../../narration/results.ts';
import { type LongSessionAction, playLongSession } from '../../session/testing/long-session.ts';
import { historyEntriesOf } from '../../session/view/request-rows.ts';
import { isRead, keyOf } from '../../sim/clients/operation.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { withoutSlowWrites } from '../../sim/protocol/slow-disks.ts';
import type { NodeView } from '../../sim/protocol/world-view.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { sentencesOf } from '../../text/prose.ts';
import { violationLine } from '../inspect/verdicts/summary.ts';
import type { ShownVerdict } from '../inspect/verdicts/verdicts.ts';
import { pageVerdictsOf } from './page-verdicts.ts';

/** What the page shows at one ending. */
interface Shown extends LongSessionAction {
  readonly caption: string;
  readonly rows: readonly RequestResultRow[];
  readonly elections: readonly EventHistoryEntry[];
  readonly verdicts: readonly ShownVerdict[];
  /** The event of the last action other than a request. */
  readonly faultEvent: number | undefined;
}

type Check = (shown: Shown, before: Shown | undefined) => readonly string[];

const unfold = (entry: WhatHappenedEntry): readonly WhatHappenedEntry[] =>
  entry.type === 'fold' ? entry.entries : [entry];

const look = (step: LongSessionAction): Shown => {
  const { run } = step;
  const stop = currentCaptionStop(run);
  const entries = historyEntriesOf(run).flatMap(unfold);
  return {
    ...step,
    caption: stop ? captionOfStop(stop, run) : '',
    rows: entries.flatMap((each) => (each.type === 'request' ? each.row : [])),
    elections: entries.filter((each): each is EventHistoryEntry => each.type.endsWith('election')),
    verdicts: pageVerdictsOf(run),
    faultEvent: run.interventions.findLast(({ entry }) => entry.intervention.kind !== 'operation')
      ?.index,
  };
};

const isGone = ({ label }: RequestResultRow): boolean => /lost|discarded|reversed/i.test(label);

const isSavedWrite = ({ request }: RequestResultRow): boolean =>
  request.outcome === 'ok' && !isRead(request.operation.kind);

const checkOrder: Check = ({ rows }) =>
  rows.flatMap((write, index) => {
    const { completedByEvent } = write.request;
    const later = rows
      .slice(0, index)
      .find(({ request }) => request.invokedByEvent > (completedByEvent ?? 0));
    return isSavedWrite(write) && !isGone(write) && later
      ? `${write.name} stands below the later ${later.name}`
      : [];
  });

/** Only the rows below the last fault or repair may still change. */
const checkElections: Check = ({ elections, kind }, before) => {
  const format = ({ detail, title }: EventHistoryEntry): string => `${title}: ${detail}`;
  const isRequest = kind === 'write' || kind === 'read';
  return (before?.elections ?? [])
    .filter(
      ({ event, type }) => !isRequest || type === 'election' || event < (before?.faultEvent ?? 0),
    )
    .flatMap((old) =>
      elections.some((each) => format(each) === format(old))
        ? []
        : `“${format(old)}” was rewritten`,
    );
};

const durabilityIn = ({ verdicts }: Shown): ShownVerdict | undefined =>
  verdicts.find(({ id }) => id === 'no-lost-writes');

const checkPrediction: Check = (shown) => {
  const { caption, rows } = shown;
  const isPredicted =
    rows.some(({ label }) => label === 'Will be lost') ||
    /acknowledged[^.]* will be lost/.test(caption);
  return [
    ...(isPredicted && durabilityIn(shown)?.status === 'holds' ? ['Durability holds'] : []),
    ...(/will be lost(?! if )/.test(caption) ? ['the prediction has no condition'] : []),
  ];
};

/** A crash brings no write back, unless it leaves nobody who knows of the epoch that lacked it. */
const checkCrash: Check = (shown, before) =>
  shown.kind === 'crash' &&
  before &&
  durabilityIn(before)?.status === 'broken' &&
  durabilityIn(shown)?.status === 'holds' &&
  shown.rows.some(({ label }) => /^(Will be )?lost$/i.test(label))
    ? ['a crash has restored Durability']
    : [];

const criterionOf = (row: RequestResultRow): string | undefined => {
  if (isGone(row)) return 'no-lost-writes';
  return row.label === 'Stale' ? 'linearizable' : undefined;
};

const checkColour: Check = ({ rows, verdicts }) => {
  const broken = verdicts.filter(({ status }) => status === 'broken');
  const tones = broken.map((each) => violationLine(each).tone);
  return rows.flatMap((row) => {
    const index = broken.findIndex(({ id }) => id === criterionOf(row));
    const isRed = tones.includes('bad');
    // A red verdict makes every loss red.
    const agrees =
      row.tone === 'bad' ? isRed : row.request.outcome !== 'ok' || tones[index] !== 'bad';
    return agrees ? [] : `${row.name} is ${row.label} (${row.tone}) beside [${tones}]`;
  });
};

/** A caption has one tense, and a returning server is not credited with a write that a newer one has followed. */
const checkCaption: Check = ({ caption, kind, rows }, before) => {
  const isDone = ({ result }: RequestResultRow): boolean => result.effect === 'done';
  const told = rows.filter(({ name }) => caption.includes(`our write ${name} `));
  const isOld = (row: RequestResultRow): boolean =>
    isDone(row) &&
    (before?.rows ?? []).some(
      (each) => each.request.id === row.request.id && isDone(each) && each.reply === row.reply,
    ) &&
    rows.some(
      (each) =>
        isSavedWrite(each) &&
        isDone(each) &&
        keyOf(each.request.operation) === keyOf(row.request.operation) &&
        each.request.invokedByEvent > row.request.invokedByEvent,
    );
  return [
    ...(/Earlier, at [^:]*:.*For now/.test(caption) ? ['it is both earlier and for now'] : []),
    ...(/^(restart|resume)$/.test(kind) && told.length > 0 && told.every(isOld)
      ? ['it reports only an older write']
      : []),
  ];
};

/** An unanswered write is not listed at a server whose slow disk has yet to store it. */
const checkDisks: Check = ({ rows, run: { protocol, world } }) =>
  rows.flatMap((row) => {
    const isHeldBy = ({ state }: NodeView): boolean =>
      storedCopiesOf(protocol, state).copies.some((copy) => copy.request === row.request.id);
    const writers = (row.result.holders?.running ?? [])
      .map((id) => world.node(id))
      .filter((node) => isHeldBy(node) && !isHeldBy(withoutSlowWrites(node)));
    return row.request.outcome !== 'ok' && row.result.effect === 'pending' && writers.length > 0
      ? `${row.name} is listed at ${writers.map(({ id }) => id)} before it is on disk`
      : [];
  });

const CHECKS = [
  checkDisks,
  checkOrder,
  checkElections,
  checkPrediction,
  checkCrash,
  checkColour,
  checkCaption,
];

/** After every repair, the last read must not return a write that is called lost. */
const checkLastRead = ({ kind, rows }: Shown): readonly string[] => {
  const read = rows.at(-1);
  if (kind !== 'read' || read?.request.outcome !== 'ok') return [];
  const isReturned = ({ request: { operation } }: RequestResultRow): boolean =>
    operation.kind === 'put' &&
    read.name === `read ${operation.key}` &&
    operation.value === read.result.value;
  const sources = rows.filter(isReturned);
  return sources.length > 0 && sources.every(({ label }) => /^(Lost|Discarded)$/.test(label))
    ? [`the last read returns ${read.result.value}, which is called ${sources[0]?.label}`]
    : [];
};

/** Plays a session. Returns every disagreement, and how many endings repeat a sentence of the one before. */
export const findSessionFaults = async (
  protocol: Protocol,
  seed: number,
  settings?: Partial<Scenario>,
) => {
  const endings: Shown[] = [];
  const faults: string[] = [];
  const report = (found: readonly string[]): void => {
    const { caption, kind } = endings.at(-1) ?? {};
    faults.push(
      ...found.map((fault) => `Action ${endings.length} (${kind}): ${fault}. ${caption}`),
    );
  };
  const onEnding = (step: LongSessionAction): void => {
    const [before, shown] = [endings.at(-1), look(step)];
    endings.push(shown);
    report(CHECKS.flatMap((check) => check(shown, before)));
  };
  await playLongSession(protocol, seed, onEnding, settings);
  report(endings.slice(-1).flatMap(checkLastRead));
  const { length: repeatCount } = endings.filter(({ caption }, index) =>
    sentencesOf(caption, []).some((sentence) => endings[index - 1]?.caption.includes(sentence)),
  );
  return { faults, repeatCount, endingCount: endings.length };
};
