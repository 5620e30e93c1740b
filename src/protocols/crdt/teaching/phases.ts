import {
  alike,
  type EmittedNote,
  formatAtOnce,
  operationText,
  phaseBuilder,
  type Sentence,
  say,
  seconds,
  type TypedPhases,
  withVerb,
} from '../../../kit/internal.ts';
import { type Family, formatObject } from '../algorithm/objects.ts';
import type { Replica, Update } from '../algorithm/state.ts';
import { contains, formatTag } from '../algorithm/vectors.ts';
import { condition, fate } from './endings.ts';
import type { note } from './notes.ts';

type Arrival = EmittedNote<Replica, { readonly update: Update }>;

const phase = phaseBuilder<Replica, typeof note>();

const subject = ({ data }: Arrival): string => formatTag(data.update);
const quote = ({ data }: Arrival): Sentence => say`“${{ edit: operationText(data.update.edit) }}”`;
const isDuplicate = ({ before, data }: Arrival): boolean => contains(before.vector, data.update);

const describeMergeRule = (family: Family, { self: { parameters, rules } }: Replica): string => {
  if (Object.values(rules).includes(false))
    return 'A rule is off, so merging may give a wrong result';
  return {
    Counter:
      parameters.counterType === 'grow'
        ? 'The merge keeps the highest count for each replica, and the value is their sum'
        : 'The merge keeps the highest counts for each replica, and the value is all increments minus all decrements',
    Register:
      parameters.registerType === 'lww'
        ? 'The higher timestamp wins'
        : 'The register keeps all concurrent values',
    Set:
      parameters.setType === 'observed'
        ? 'Each add has a unique tag, and a remove cancels only the tags that it saw'
        : `The merge is a set union${parameters.setType === 'grow' ? '' : ' of the added elements, and another of the removed ones'}`,
    Text: 'Each character has a unique ID, which fixes its place',
  }[family];
};

/** The phases of an update, sent as a state or as an operation. */
export const phases: TypedPhases<Replica> = {
  charts: [],
  fate,
  condition,
  // Durability judges a counter only once its replicas have had 5 s to merge.
  horizonMicros: seconds(6),
  commonStops: [],
  play: { merge: 'whole' },
  stops: {
    update: phase(['apply'], {
      subject,
      when: (each) => each.data.update.replica === each.node && !isDuplicate(each),
      sentence: (step) =>
        say`${{ node: step.node }} applies ${quote(step)} to its own copy and replies ${formatAtOnce(step)}. ${step.server.self.parameters.propagation === 'state' ? 'Its next periodic STATE message will carry the change' : 'It broadcasts the operation as OP'}.`,
    }),
    deliver: phase(['apply'], {
      subject,
      sentence: (step) =>
        say`${withVerb({ nodes: alike(step, isDuplicate) }, 'applies', 'apply')} ${quote(step)} from ${{ source: step.data.update.replica }}${isDuplicate(step) ? ' again. An operation need not be idempotent, so a duplicate can change the value' : '. Concurrent operations must commute, because their order can differ'}.`,
    }),
    merge: phase(['merge-Counter', 'merge-Register', 'merge-Set', 'merge-Text'], {
      subject: ({ data }) => `${data.after.key}=${formatObject(data.after, data.parameters)}`,
      sentence({ data: { after, before, parameters }, nodes, notes, server }) {
        const [old, value] = [formatObject(before, parameters), formatObject(after, parameters)];
        const isShared = notes.every(
          ({ data }) => data.before && formatObject(data.before, parameters) === old,
        );
        return say`${withVerb({ nodes }, 'merges', 'merge')} a peer’s STATE, which gives ${{ key: after.key }}=${{ value }}${isShared && old !== value ? say` in place of ${{ old }}` : ''}. ${describeMergeRule(after.family, server)}.`;
      },
    }),
    'held-back': phase(['held-back'], {
      subject,
      sentence: (step) =>
        say`Causal delivery: ${withVerb({ nodes: step.nodes }, 'holds', 'hold')} back ${quote(step)}, because an operation that happened before it is missing.`,
    }),
  },
  skippedNotes: ['release'],
};
