import { formatList, formatTruncatedList, toSentence } from '../../../kit/presentation/words.ts';
import { describeEvent, eventNarrationOf } from '../../../narration/text.ts';
import { isServerId, type NodeId } from '../../../sim/data/identifiers.ts';
import type { Micros } from '../../../sim/data/time.ts';
import type { EventRecord, InterventionRecord } from '../../../sim/run/record.ts';
import type { Run } from '../../../sim/run/run.ts';
import { isRoutine } from '../advance.ts';
import type { Game } from '../game.ts';
import { describeTiming, nameMessage } from './fault-timing.ts';
import { findLateMove, isRepair } from './late-move.ts';
import { describeReply } from './results.ts';

/** One line of the account of a lost attempt. */
export interface LostAttemptEvent {
  /** The index of its event in the run. */
  readonly index: number;
  readonly atMicros: Micros;
  readonly text: string;
  /** Set for the step that defeated the attack. */
  readonly isDeciding?: boolean;
}

const MAX_ACTIONS = 9;
const MAX_STEPS = 5;
const MAX_NAMED_MESSAGES = 4;
/** Equal steps of several servers share a line if they are this close. */
const SAME_MOMENT_MICROS = 2_000;

const describeRelease = (run: Run, { index }: EventRecord, records: readonly EventRecord[]) => {
  const held = records
    .filter((each) => each.index > index)
    .flatMap((each) => (each.kind === 'deliver' && each.message.cause < index ? each.message : []))
    .filter((sent) => !isRoutine(run, sent))
    .map((sent) => nameMessage(run, sent));
  return held.length === 0
    ? null
    : `Run to end releases the held messages, oldest first: ${formatTruncatedList(held, MAX_NAMED_MESSAGES)}.`;
};

/** Describes a move or a scripted action, or returns null if a server's own step tells it. */
const describeAction = (
  run: Run,
  record: InterventionRecord,
  records: readonly EventRecord[],
): string | null => {
  const action = record.entry.intervention;
  const { text } = describeEvent(run.protocol, record);
  switch (action.kind) {
    case 'deliverNow':
    case 'fireTimer':
    case 'hold':
      return null;
    case 'release':
      return describeRelease(run, record, records);
    case 'drop': {
      const [dropped] = record.destroyed;
      return dropped ? `${nameMessage(run, dropped)} is dropped.` : toSentence(text);
    }
    case 'operation': {
      const request = run.operations.find(
        ({ client, invokedByEvent }) => client === action.client && invokedByEvent >= record.index,
      );
      return toSentence(request ? `${text}, and ${describeReply(request)}` : text);
    }
    default:
      return toSentence(text).slice(0, -1) + describeTiming(run, record, records);
  }
};

const isDeliveredByHand = (run: Run, record: EventRecord): boolean =>
  record.kind === 'deliver' &&
  isServerId(record.message.from) &&
  run.interventions.some(
    ({ atMicros, entry, touched }) =>
      entry.intervention.kind === 'deliverNow' &&
      atMicros === record.atMicros &&
      touched?.from === record.message.from &&
      touched.to === record.node,
  );

/** Ranks a server's step by how much it says about the goal. 0 is not worth telling. */
const rankStep = ({ challenge, conditions, run }: Game, record: EventRecord): number => {
  const isCase = challenge.conditions.some(
    (condition, index) =>
      'verdict' in condition &&
      !conditions[index]?.isMet &&
      run.examination(condition.verdict, record.index + 1)?.count !==
        run.examination(condition.verdict, record.index)?.count,
  );
  const isRefusal = record.sent.some(
    ({ message }) => run.protocol.describeMessage(message).family === 'refusal',
  );
  if (run.matters(record)) return isCase ? 4 : 3;
  if (isRefusal) return 3;
  return isCase ? 2 : Number(record.after !== record.before);
};

interface Step {
  readonly record: EventRecord;
  readonly text: string;
  readonly rank: number;
  /** Set if a move caused it directly, or if it is the first change after a repair. */
  readonly answersMove: boolean;
  /** The other servers that take it at the same moment. */
  readonly others: NodeId[];
}

/** Lists the servers' narrated steps, without those that a server repeats. */
const listSteps = (game: Game, records: readonly EventRecord[]): readonly Step[] => {
  const steps: Step[] = [];
  const told = new Set<string>();
  let isAfterRepair = false;
  for (const record of records) {
    const { atMicros, kind, node } = record;
    isAfterRepair ||= isRepair(record);
    if (kind === 'intervention' || kind === 'lost' || node === null || !isServerId(node)) continue;
    const text = eventNarrationOf(game.run.protocol, record)?.text;
    if (text === undefined || told.has(`${node} ${text}`)) continue;
    told.add(`${node} ${text}`);
    const isFirstChange = isAfterRepair && kind === 'deliver' && record.after !== record.before;
    if (isFirstChange) isAfterRepair = false;
    const answersMove =
      isFirstChange || (kind === 'timer' && record.byHand) || isDeliveredByHand(game.run, record);
    const last = steps.at(-1);
    if (last?.text === text && atMicros - last.record.atMicros <= SAME_MOMENT_MICROS)
      last.others.push(node);
    else steps.push({ record, text, answersMove, rank: rankStep(game, record), others: [] });
  }
  return steps;
};

const describeStep = ({ others, record, text }: Step): LostAttemptEvent => ({
  index: record.index,
  atMicros: record.atMicros,
  text: `${record.node} ${text}.${others.length > 0 ? ` Likewise ${formatList(others)}.` : ''}`,
});

const inOrder = (events: readonly LostAttemptEvent[]): readonly LostAttemptEvent[] =>
  events.toSorted((one, other) => one.index - other.index);

/** Tells an attempt in a few lines: the latest actions with their timing, and the servers' steps that bear on the goal. */
export const listKeyEvents = (game: Game): readonly LostAttemptEvent[] => {
  const { run, startEvent } = game;
  const records = [...run.records.between(startEvent, run.eventCount)];
  const actions: LostAttemptEvent[] = [];
  for (const record of records.toReversed()) {
    if (record.kind !== 'intervention' || actions.length === MAX_ACTIONS) continue;
    const text = describeAction(run, record, records);
    if (text !== null) actions.push({ index: record.index, atMicros: record.atMicros, text });
  }
  const steps = listSteps(game, records);
  const answers = steps.filter(({ answersMove }) => answersMove).map(describeStep);
  const telling = steps
    .filter(({ answersMove, rank }) => !answersMove && rank > 0)
    .toSorted((one, other) => other.rank - one.rank)
    .slice(0, MAX_STEPS);
  const latest = inOrder([...actions, ...answers]).slice(-MAX_ACTIONS);
  const told = [...latest, ...telling.map(describeStep)];
  const late = findLateMove(game);
  if (late === undefined) return inOrder(told);
  const { atMicros, index } = late.catchUp;
  const text = told.find((each) => each.index === index)?.text ?? late.reason;
  return inOrder([
    ...told.filter((each) => each.index !== index),
    { index, atMicros, text, isDeciding: true },
  ]);
};
