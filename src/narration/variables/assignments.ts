import type { NodeState } from '../../sim/run/record.ts';
import { changedVariables, type VariableReader } from './reader.ts';
import { valueToDisplayRow } from './rows.ts';
import { phraseText } from './values.ts';

/** Returns a clause for each variable that a step changed: `sets matchIndex[n4] to 2`. */
export const describeAssignments = (
  reader: VariableReader,
  before: NodeState | null,
  after: NodeState | null,
): readonly string[] =>
  changedVariables(reader, before, after).flatMap(({ name }) => {
    const [earlier, value] = [before, after].map(
      (state) => state && reader.read(state).get(name)?.value,
    );
    if (!value) return [];
    const { items, kind, removed } = valueToDisplayRow(
      (phrase) => [phraseText(phrase)],
      value,
      earlier ?? null,
    );
    const item = items.findLast(({ isChanged }) => isChanged);
    if (!item) return removed ? `removes ${removed} from ${name}` : `changes ${name}`;
    if (item.isBlank && !item.peer) return `clears ${name}`;
    const text = item.pieces.join('');
    if (kind === 'list') return `records “${text}” in ${name}`;
    return `sets ${item.peer ? `${name}[${item.peer}]` : name} to ${text}`;
  });
