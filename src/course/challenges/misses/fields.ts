import { formatTime } from '../../../kit/presentation/words.ts';
import type { EventRecord } from '../../../sim/run/record.ts';
import type { Run } from '../../../sim/run/run.ts';
import type { WinCondition } from '../../../sim/scenario/challenge.ts';
import { fieldName, fieldsOf, matchesValue, stateFields } from '../conditions.ts';
import type { Game } from '../game.ts';

type FieldCondition = Extract<WinCondition, { readonly field: string }>;

/** An event that gave a field a new value. The value is undefined while the server lacks the field. */
interface Change {
  readonly record: EventRecord;
  readonly value: string | undefined;
}

const STATUS_AFTER: Readonly<Record<string, string>> = {
  kill: 'down',
  pause: 'paused',
  resume: 'up',
  restart: 'up',
};

const valueAfter = ({ protocol }: Run, record: EventRecord, field: string, last?: Change) => {
  if (field !== 'status')
    return record.after === null ? undefined : stateFields(protocol, record.after)[field];
  const isApplied = record.kind === 'intervention' && record.skipped === undefined;
  return (isApplied && STATUS_AFTER[record.entry.intervention.kind]) || (last?.value ?? 'up');
};

const listChanges = (run: Run, { field, node }: FieldCondition): readonly Change[] => {
  const changes: Change[] = [];
  for (const record of run.records.between(0, run.eventCount)) {
    if (record.node !== node || (field !== 'status' && record.after === record.before)) continue;
    const last = changes.at(-1);
    const value = valueAfter(run, record, field, last);
    if (value !== last?.value) changes.push({ record, value });
  }
  return changes;
};

const describeCause = ({ protocol }: Run, record: EventRecord): string => {
  if (record.kind !== 'deliver') return '';
  const { from, message } = record.message;
  return `, when it received “${protocol.describeMessage(message).label}” from ${from}`;
};

/** Says what a field was at the end, and since when. */
const describeLast = (
  game: Game,
  condition: FieldCondition,
  changes: readonly Change[],
): string => {
  const { run, startMicros } = game;
  const { field, node } = condition;
  const name = fieldName(run.protocol, field);
  const { [field]: actual, status } = fieldsOf(run, node);
  if (!run.world.nodeIds.includes(node)) return `${node} is not in the cluster.`;
  if (actual === undefined)
    return status === 'down' || status === 'removed'
      ? `${node} was ${status} at the end, so it had no ${name}.`
      : `${node} has no ${name}.`;
  const [before, last] = [changes.at(-2), changes.at(-1)];
  if (last === undefined || before === undefined || last.record.atMicros < startMicros)
    return `${node}’s ${name} stayed ${actual || 'empty'}.`;
  const { record } = last;
  const from = before.value ? ` from ${before.value}` : '';
  return `${node}’s ${name} ended as ${actual || 'empty'}. It last changed${from} at ${formatTime(record.atMicros)}${describeCause(run, record)}.`;
};

/** Says why it did not count that the field had the required value for a while. */
const describePassing = (game: Game, { value }: FieldCondition, changes: readonly Change[]) => {
  const { challenge, startMicros } = game;
  const index = changes.findLastIndex((change) => matchesValue(change.value, value));
  const [from, until] = [changes[index]?.record, changes[index + 1]?.record];
  if (from === undefined || until === undefined || until.atMicros < startMicros) return '';
  const rule = challenge.isJudgedAtEnd
    ? 'only the end of the run counts'
    : `${challenge.conditions.length > 1 ? 'all conditions must be true together' : 'it must be so'} at the end of a move or a wait`;
  return `It was ${value} from ${formatTime(from.atMicros)} until ${formatTime(until.atMicros)}, but ${rule}.`;
};

/** Says what became of a server's field in place of the required value. */
export const explainField = (game: Game, condition: FieldCondition): readonly string[] => {
  const changes = listChanges(game.run, condition);
  return [describeLast(game, condition, changes), describePassing(game, condition, changes)];
};
