/** Compares what the views say of each request. It reads only their words and colours, and not how they decide. */

import { checkProperties } from '../../check/run/judge-run.ts';
import {
  resultStyleOfSummary,
  type ShortResultSummary,
} from '../../narration/endings/fate-summary.ts';
import { type FinalClaims, finalClaimsOf } from '../../narration/endings/final-state.ts';
import { episodeOfLastActionAt, loadedReplyTags } from '../../narration/index.ts';
import type { ResultTone } from '../../narration/model/result.ts';
import { judgeRunWithMovedAction } from '../../narration/moments/judge.ts';
import type { MovedActionResult } from '../../narration/moments/ruler.ts';
import { pairCellForRequest } from '../../narration/pairs/cells.ts';
import { type RequestResultRow, requestResultsOf } from '../../narration/results.ts';
import { violationToMarkAt } from '../../narration/violations.ts';
import { judgeCaseRun } from '../../narration/what-if/plots/judge.ts';
import type { Phases } from '../../sim/protocol/phases.ts';
import { Run } from '../../sim/run/run.ts';
import { requestRowsOf } from '../view/request-rows.ts';
import { serversWithStatus } from './hasty-run.ts';

/** What one view shows. It has no tone if its colour is about something else. */
type Shown = { readonly words: string; readonly tone?: ResultTone | undefined } | undefined;

interface Examined {
  readonly rows: readonly RequestResultRow[];
  readonly faults: readonly string[];
}

/** Reduces a view's text to the bad news in it, or to the empty string. */
const newsIn = (text: string): string =>
  /(will be )?(lost|discarded|reversed)|stale/.exec(text.toLowerCase())?.[0] ?? '';

const isGone = (text: string): boolean => /lost|discarded|reversed/i.test(text);

const wordsOf = ({ detail, label }: ShortResultSummary): string =>
  detail.startsWith('stale') ? 'stale' : label;

const hasNews = ({ detail, label }: ShortResultSummary): boolean =>
  newsIn(`${label} ${detail}`) !== '';

const shownInBand = (
  band: MovedActionResult,
  { request: { id, outcome } }: RequestResultRow,
): Shown => {
  // A cell may report the whole cluster instead of its request.
  const isOwnCell =
    band.requests.join() === id &&
    band.label !== 'Violated' &&
    (band.tone !== 'caution' || hasNews(band));
  const cell = isOwnCell ? band : band.others.find((each) => each.id === id);
  return (
    cell && { words: wordsOf(cell), tone: outcome === 'ok' || !isOwnCell ? cell.tone : undefined }
  );
};

const shownInWhatIf = (state: FinalClaims | null, { label, request }: RequestResultRow): Shown => {
  const fate = state?.fates.find((each) => each.request.id === request.id);
  if (!state || !fate || request.outcome !== 'ok') return undefined;
  const condition = { source: 'plain', kind: 'faults', text: '' } as const;
  const cell = judgeCaseRun({
    ...state,
    fates: [fate],
    condition,
    violation: undefined,
    lapse: undefined,
  });
  // What if's released words have no future tense.
  const tense = /^Will be /.exec(label)?.[0] ?? '';
  return { words: tense + wordsOf(cell), tone: resultStyleOfSummary(cell).tone };
};

const shownInPair = (run: Run, phases: Phases<never>, { request }: RequestResultRow): Shown => {
  if (request.outcome === 'open') return undefined;
  const { detail, tone } = pairCellForRequest(
    run,
    request,
    requestResultsOf(run, phases).get(request.id),
  );
  // Without an acknowledgement, a pair's colour is about the reply.
  return { words: detail, tone: request.outcome === 'ok' ? tone : undefined };
};

const shownOnCard = (run: Run, { request }: RequestResultRow): Shown => {
  const tag = loadedReplyTags(run, [request]).get(request.id);
  return request.outcome === 'ok' ? { words: tag?.label ?? '', tone: tag?.tone } : undefined;
};

const differs = ({ label, tone }: RequestResultRow, shown: Shown): boolean =>
  shown !== undefined &&
  (newsIn(label) !== newsIn(shown.words) ||
    (newsIn(label) !== '' && (shown.tone ?? tone) !== tone));

/** Presses Result, and compares every view of each request with its row. */
const compareViews = (run: Run, phases: Phases<never>): Examined => {
  const last = run.scenario.script.findLast(
    ({ intervention }) => intervention.kind === 'operation',
  );
  if (!last) return { rows: [], faults: [] };
  // The band's worker runs without monitors.
  const copy = Run.start(run.protocol, run.scenario, { monitors: false });
  copy.advanceTo(run.nowMicros);
  const band = judgeRunWithMovedAction(copy, phases, [last.atMicros]);
  const table = [band, ...band.others].some(hasNews) ? finalClaimsOf(run, phases) : null;
  run.advanceTo(Math.max(run.nowMicros, episodeOfLastActionAt(run)?.stops.at(-1)?.atMicros ?? 0));
  const rows = requestRowsOf(run);
  const results = checkProperties(run, { properties: ['no-lost-writes'] });
  const callout = violationToMarkAt(run, { property: 'no-lost-writes', results });
  const faults = rows.flatMap((row) => {
    const { label, name, request, text, tone } = row;
    const views: Record<string, Shown> = {
      caption: isGone(label) && isGone(text) ? { words: text } : undefined,
      card: shownOnCard(run, row),
      callout:
        callout?.id === 'no-lost-writes' && callout.label.startsWith(`${name} `)
          ? { words: callout.label, tone: callout.isMild ? 'caution' : 'bad' }
          : undefined,
      band: shownInBand(band, row),
      'What if': shownInWhatIf(table, row),
      pair: shownInPair(run, phases, row),
    };
    const others = Object.entries(views).flatMap(([view, shown]) =>
      differs(row, shown) ? `${view} has ${JSON.stringify(shown)}` : [],
    );
    if (results.lostRequests?.includes(request.id) && !isGone(label) && tone !== 'bad')
      others.push('Durability lists it');
    const verdict = results['no-lost-writes'];
    if (request.outcome === 'ok' && isGone(label) && verdict?.kind === 'holds') {
      const evidence = verdict.evidence?.text ?? '';
      if (/lost/i.test(label) || evidence.endsWith('none lost'))
        others.push(`Durability holds: ${evidence}`);
    }
    return others.map((other) => `${name} is ${label} (${tone}), but ${other}. ${text}`);
  });
  return { rows, faults };
};

/** Returns what a row has settled for good, if anything. */
const finalWordOf = ({
  label,
  tone,
}: RequestResultRow): 'gone' | 'replaced' | 'decided' | 'kept' | null => {
  if (/lost|discarded|aborted|refused/i.test(label)) return 'gone';
  if (label === 'Overwritten') return 'replaced';
  if (/^(Committed|Chosen|Decided|Final)/.test(label)) return 'decided';
  return tone === 'good' ? 'kept' : null;
};

const isTakenBack = (
  { scenario }: Run,
  row: RequestResultRow,
  later: RequestResultRow,
): boolean => {
  const [was, now] = [row, later].map(finalWordOf);
  if (was === 'gone' || was === 'replaced') return now === 'kept' || now === 'decided';
  // Without a rule, a commit need not last.
  return was === 'decided' && now === 'gone' && !scenario.rulesOff?.length;
};

/**
 * Compares the views at the ending of a run's last action, repairs every fault, and compares them again. Returns the
 * rows of both endings, and every disagreement or final word that was taken back.
 */
export const findViewDisagreements = (run: Run, phases: Phases<never>): Examined => {
  const before = compareViews(run, phases);
  const [isCut, down] = [run.world.cutLinks().length > 0, serversWithStatus(run, 'down')];
  if (!isCut && down.length === 0) return before;
  run.advanceTo(run.nowMicros + 1_000);
  if (isCut) run.intervene({ kind: 'heal' });
  for (const node of down) run.intervene({ kind: 'restart', node });
  const after = compareViews(run, phases);
  const takenBack = before.rows.flatMap((row) => {
    const later = after.rows.find(({ request }) => request.id === row.request.id);
    return later && isTakenBack(run, row, later)
      ? `${row.name} was ${row.label}, and is ${later.label} after the repair. ${row.text} ${later.text}`
      : [];
  });
  return {
    rows: [...before.rows, ...after.rows],
    faults: [...before.faults, ...after.faults, ...takenBack],
  };
};
