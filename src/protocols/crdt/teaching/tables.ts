import type { TableLevel, Tables, Theory } from '../../../kit/internal.ts';
import { must } from '../../families/tables/axes.ts';
import { bothSides, keepsSiblings, lastWriterWins } from '../../families/tables/stores.ts';

const MILK = { key: 'cart', value: 'milk' };
const SET_WRITES = [
  { kind: 'remove', ...MILK },
  { kind: 'insert', ...MILK },
  { kind: 'insert', ...MILK },
] as const;
const REGISTER_WRITES = [
  { kind: 'put', key: 'x', value: '1' },
  { kind: 'put', key: 'x', value: '2' },
] as const;

const rows: readonly TableLevel[] = [
  {
    label: 'Counter: add 1, add 2',
    writes: [
      { kind: 'add', key: 'likes', amount: 1 },
      { kind: 'add', key: 'likes', amount: 2 },
    ],
  },
  {
    label: 'LWW register: write 1, write 2',
    parameters: { registerType: 'lww' },
    writes: REGISTER_WRITES,
  },
  {
    label: 'MV register: write 1, write 2',
    parameters: { registerType: 'mv' },
    writes: REGISTER_WRITES,
  },
  { label: 'OR-Set: remove, add again', parameters: { setType: 'observed' }, writes: SET_WRITES },
  { label: '2P-Set: remove, add again', parameters: { setType: 'twoPhase' }, writes: SET_WRITES },
];

const merge: Theory = ({ parameters: { registerType, setType }, write }) => {
  if (write === 'add')
    return must(
      'both',
      'Each replica counts its own increments in a separate entry. A merge keeps both entries, and the value is their sum.',
      'merge',
    );
  if (write === 'put')
    return registerType === 'mv' ? keepsSiblings('merge') : lastWriterWins('merge');
  return setType === 'observed'
    ? must(
        'both',
        'A remove cancels only the tags that its replica has seen. The concurrent add has a new tag, so the add wins.',
        'merge',
      )
    : must(
        'damage',
        'A removed element stays in the set of tombstones permanently, so the remove wins over any add.',
        'merge',
      );
};

/** The questions of the table of cases. */
export const tables: Tables = { covers: ['propagation'], questions: [bothSides(rows, merge)] };
