import { describeOperation } from '../../../check/describe.ts';
import { precedesInRealTime } from '../../../check/history.ts';
import { judgeLinearizable } from '../../../check/linearizability/linearizable.ts';
import { formatOperation, type TypedOperation } from '../../../check/notation/operations.ts';
import { readNotation, type WrittenHistory } from '../../../check/notation/read-notation.ts';
import { BadInput } from '../../../check/recorded/located.ts';
import { type HistoryRead, impliedInitial } from '../../../check/recorded/read-history.ts';
import { clientHistoryOf, NO_SINGLE_KEY } from '../../../check/run/run-history.ts';
import { type CriterionVerdict, describeLeftOut } from '../../../check/verdict.ts';
import { formatInteger, formatList, toSentence } from '../../../kit/presentation/words.ts';
import { decodeLink } from '../../../scenario/links/link.ts';
import type { Micros } from '../../../sim/data/time.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import { Run } from '../../../sim/run/run.ts';
import { excerpt } from '../../../text/characters.ts';
import { figureStops } from '../../chapters/figure-stops.ts';
import { CourseError } from '../../course.ts';
import { itemLink } from '../../course-text.ts';
import { FigureLineError } from './figure-error.ts';
import { loadSlideRun } from './slide-run.ts';

/** The clients' operations as intervals. */
export interface HistoryFigure {
  readonly kind: 'history';
  readonly read: HistoryRead;
  /** Whether the history is linearizable. It is undefined while the class predicts that. */
  readonly verdict: CriterionVerdict | undefined;
  readonly description: string;
  readonly protocol?: Protocol;
}

type Source = Pick<HistoryFigure, 'protocol' | 'read'>;

/** More bars would not be legible on a slide. */
const MAX_OPERATIONS = 12;
/** The editor checks a slide after every key. */
const MAX_EVENTS = 20_000;

const EXAMPLE = '"history c1: write x=1 [0, 5]; c2: read x=0 [2, 4]"';
const ANSWER = /^(?:with (?:the )?)?answer\b(?!\/)[ ,;:.]*|[ ,;]+(?:with (?:the )?)?answer\.?$/i;
const STORY = /^(without )?([^\s(]+\/\S*?)(?:,? (.*))?$/i;
const STOP = /^(?:at )?stop (\d{1,6})$/i;
const ROW_END = /;|,(?= ?\p{L}[\p{L}\p{N}]* ?:(?!=))/u;

const linkMicrosOf = (link: string): Micros | undefined => {
  const decoded = decodeLink(itemLink(link));
  return ('position' in decoded && decoded.position?.atMicros) || undefined;
};

const loadRunHistory = async (target: string, isRule: boolean, rest = ''): Promise<Source> => {
  const [, stop] = STOP.exec(rest) ?? [];
  if (rest !== '' && stop === undefined)
    throw new CourseError(
      `Unexpected ${excerpt(rest)} after the story. Only a stop and "answer" can follow, as in "history abd/first-visit stop 6 answer".`,
    );
  const figureRun = await loadSlideRun(target, isRule);
  const atMicros =
    (stop === undefined && !isRule ? linkMicrosOf(target) : undefined) ??
    figureStops(figureRun, { stops: [1, Number(stop ?? Number.POSITIVE_INFINITY)] }).at(-1)
      ?.atMicros;
  const { played, protocol } = figureRun;
  const run = Run.start(protocol, played, { monitors: false });
  if (!run.advanceSome(atMicros ?? 0, MAX_EVENTS))
    throw new CourseError(
      `A slide can draw a history from a run’s first ${formatInteger(MAX_EVENTS)} events. Name an earlier stop.`,
    );
  const history = clientHistoryOf(run.operations, run.eventCount);
  if (history === null)
    throw new CourseError(`A slide cannot draw this story, because ${NO_SINGLE_KEY}.`);
  if (history.length === 0)
    throw new CourseError(
      'No client has sent a request by then. Name a later stop or another story.',
    );
  return { protocol, read: { history, model: null, lines: [], notRead: [], isTimed: true } };
};

/** An operation that is typed in words stays in words. */
const labelOf = (operation: TypedOperation): string =>
  operation.kind !== 'cas' && /^(?:write|wrote|read)/i.test(operation.text)
    ? `${operation.kind === 'read' ? 'read' : 'wrote'} ${operation.key && `${operation.key} = `}${operation.value ?? 'nothing'}`
    : formatOperation(operation);

const readRows = (rows: readonly string[], isOneLine: boolean): WrittenHistory => {
  try {
    const written = readNotation(rows.join('\n'));
    const [line] = written.notRead[0]?.lines ?? [];
    if (line === undefined) return written;
    throw new BadInput(
      line,
      `${excerpt(rows[line - 1]?.trim() ?? '')} is not part of the history; put other text after a blank line`,
    );
  } catch (problem) {
    if (!(problem instanceof BadInput)) throw problem;
    const sentence = toSentence(problem.message);
    throw isOneLine
      ? new CourseError(`${sentence} A whole figure looks like ${EXAMPLE}.`)
      : new FigureLineError(sentence, problem.line);
  }
};

const readTypedHistory = (inline: string, below: readonly string[]): Source => {
  const isOneLine = below.length === 0;
  if (isOneLine && inline === '')
    throw new CourseError(`Name a story, as in "history abd/first-visit", or type ${EXAMPLE}.`);
  const rows = isOneLine ? inline.split(ROW_END).map((row) => row.trim()) : below;
  const { history, lines, notRead, ...implied } = readRows(rows, isOneLine);
  const [ignored] = implied.ignored;
  if (ignored !== undefined) throw new CourseError(`${toSentence(ignored)} Remove it.`);
  // On one line, columns cannot say which operations overlap.
  if (
    isOneLine &&
    implied.timing !== 'times' &&
    new Set(history.map(({ client }) => client)).size > 1
  )
    throw new CourseError(
      `Give each operation its start and end, as in ${EXAMPLE}, or draw bars on the lines below "figure: history".`,
    );
  const labels = implied.intervals.map(({ operation }) => labelOf(operation));
  return {
    read: { history, lines, notRead, model: null, isTimed: false, implied: { ...implied, labels } },
  };
};

const judge = (read: HistoryRead): CriterionVerdict => {
  const verdict = judgeLinearizable(read.history, { initial: impliedInitial(read) });
  if (verdict.kind === 'violated' || (verdict.kind === 'holds' && verdict.silent.length === 0))
    return verdict;
  const reason =
    verdict.kind === 'undecided'
      ? 'the search was too long'
      : verdict.kind === 'holds'
        ? describeLeftOut(verdict.silent)
        : verdict.reason;
  throw new CourseError(`This history has no verdict: ${reason}. Remove "answer".`);
};

const describeHistory = (
  { history, implied }: HistoryRead,
  verdict: CriterionVerdict | undefined,
): string => {
  const names = new Map(
    history.map((record, index) => [
      record.id,
      implied ? `${record.client} ${implied.labels[index]}` : describeOperation(record),
    ]),
  );
  const quote = (id: string): string => `“${names.get(id)}”`;
  const operations = history
    .toSorted((a, b) => a.invokedAtMicros - b.invokedAtMicros)
    .map((record, index, all) => {
      const overlapped = all
        .slice(0, index)
        .flatMap((earlier) => (precedesInRealTime(earlier, record) ? [] : quote(earlier.id)));
      const timing = overlapped.length > 0 ? `, concurrently with ${formatList(overlapped)}` : '';
      return `${index > 0 && timing === '' ? 'Afterwards, ' : ''}${names.get(record.id)}${timing}.`;
    });
  const answer =
    verdict?.kind === 'violated'
      ? `Not linearizable: no legal order explains ${formatList(verdict.operations.map(quote))}.`
      : verdict?.kind === 'holds'
        ? `Linearizable, in the order ${verdict.order.map(quote).join(', ')}.`
        : [];
  return ['A history of operations.', operations, answer].flat().join(' ');
};

/**
 * Loads a story's history or reads a typed one. Throws a `CourseError`.
 * @param text what follows `figure: history` on its line
 * @param below the lines that draw the history, if any
 */
export const loadHistoryFigure = async (
  text: string,
  below: readonly string[],
): Promise<HistoryFigure> => {
  const named = text.replace(ANSWER, '');
  const [, without, target, rest] = STORY.exec(named) ?? [];
  const source =
    target === undefined
      ? readTypedHistory(named, below)
      : await loadRunHistory(target, without !== undefined, rest);
  const { length } = source.read.history;
  if (length > MAX_OPERATIONS)
    throw new CourseError(
      `A slide can draw ${MAX_OPERATIONS} operations, but this history has ${length}. ${target === undefined ? 'Remove some' : 'Name an earlier stop'}.`,
    );
  const verdict = ANSWER.test(text) ? judge(source.read) : undefined;
  return {
    ...source,
    kind: 'history',
    verdict,
    description: describeHistory(source.read, verdict),
  };
};
