/*
 * Gathers the content of the strip below the editor for one step: the description that a server's panel also uses, and
 * the guards as they are written in the source.
 */
import { nounOf } from '../../../../kit/statechart/quorum.ts';
import type { QuorumCount } from '../../../../kit/statechart/visits.ts';
import { createVariableReader } from '../../../../narration/variables.ts';
import {
  type ContextVariableItem,
  describeServerVariables,
} from '../../../../session/follow/describe-context.ts';
import {
  CRASH_RESULT,
  describeNodeStep,
  type NodeStepDescription,
  narrateStep,
} from '../../../../session/inspector/describe-step.ts';
import { isCrash, statesBeforeAndAfterStep } from '../../../../session/inspector/notable-steps.ts';
import { formatFields } from '../../../../sim/data/format-value.ts';
import type { AnyEffect } from '../../../../sim/machine/effect.ts';
import type { EventRecord } from '../../../../sim/run/record.ts';
import type { Run } from '../../../../sim/run/run.ts';
import type { CodeMap, CodeOffsetRange, StepSourceMark } from '../../../editor/places/types.ts';

const UNTRACED = 'This step cannot be repeated, so no line is marked.';
const ENCLOSING = 'This code is computed, so the dotted mark only encloses it.';
const UNPLACED = 'Part of this step is computed code, which has no mark.';

/** A guard that was false. */
export interface FalseGuard {
  readonly name: string | null;
  readonly condition: string | null;
  /** The values that the guard read, such as `2 of the 3 needed` or `with currentTerm=3`. It may be empty. */
  readonly remark: string;
  /** Where its condition is written. */
  readonly range: CodeOffsetRange | null;
}

/** One step, as the strip shows it. */
export interface StepStripContent {
  readonly step: NodeStepDescription;
  /**
   * The step's results other than its messages and notes, such as `goes from “candidate” to “leader”` or `votes: 3 of
   * the 3 needed`.
   */
  readonly results: readonly string[];
  readonly guards: readonly FalseGuard[];
  readonly context: readonly ContextVariableItem[];
  /** Explains why the highlights in the code are missing or inexact. Null if they are complete and exact. */
  readonly caveat: string | null;
  /** The whole content except the unchanged variables, as sentences for a screen reader. */
  readonly speech: string;
}

const formatCount = ({ have, needed }: QuorumCount): string => `${have} of the ${needed} needed`;

const nameCount = (count: QuorumCount): string => `${nounOf(count.list)}: ${formatCount(count)}`;

const toFalseGuard = ({
  condition,
  definition,
  name,
  place,
  quorums,
  read,
}: StepSourceMark): FalseGuard => {
  const range = definition ?? place;
  if (quorums.length === 0) {
    const values = formatFields(read);
    return { name, condition, remark: values && `with ${values}`, range };
  }
  const remark = quorums.map(quorums.length > 1 ? nameCount : formatCount).join(', ');
  // An inline `quorum` guard's name only repeats its arguments, which its condition shows, so that name is left out.
  return { name: definition || !condition ? name : null, condition, remark, range };
};

const caveatOf = (marks: readonly StepSourceMark[] | null): string | null => {
  if (marks === null) return UNTRACED;
  if (marks.some(({ place }) => place?.isExact === false)) return ENCLOSING;
  return marks.some(({ kind, place }) => kind === 'taken' && place === null) ? UNPLACED : null;
};

const speakGuard = ({ condition, name, remark }: FalseGuard): string =>
  `False: ${[name, condition, remark].filter(Boolean).join(', ') || 'an unnamed guard'}.`;

const speakChange = ({ change, name, value }: ContextVariableItem): readonly string[] => {
  if (change === 'none') return [];
  return [change === 'set' ? `${name} is now ${value}.` : `${name}: ${change} ${value}.`];
};

/**
 * Returns the strip's content for a server's step or its crash.
 * @param unsent the step's effects that still wait for the disk
 */
export const stepStripContentOf = (
  run: Run,
  code: CodeMap,
  record: EventRecord,
  unsent: readonly AnyEffect[] = [],
): StepStripContent => {
  const reader = createVariableReader(run.protocol);
  const step = describeNodeStep(reader, record, unsent, { hasAllFields: true });
  const sentence = narrateStep(reader, record);
  if (isCrash(record))
    return {
      step,
      results: [CRASH_RESULT],
      guards: [],
      context: [],
      caveat: null,
      speech: sentence,
    };
  const marks = code.marksOf(record);
  const guards = marks?.filter(({ kind }) => kind === 'false').map(toFalseGuard) ?? [];
  const counts = marks?.flatMap(({ kind, quorums }) => (kind === 'taken' ? quorums : [])) ?? [];
  const context = describeServerVariables(statesBeforeAndAfterStep(run, record));
  const caveat = caveatOf(marks);
  // "stays in …" is left out if the machine has only one state, or if the event was ignored, since the Ignored row
  // already names the state.
  const isStayNews = code.states.length > 1 && step.ignored === null;
  const state = step.move ?? (isStayNews ? `stays in ${step.states}` : null);
  return {
    step,
    results: [...(state ? [state] : []), ...counts.map(nameCount)],
    guards,
    context,
    caveat,
    speech: [sentence, ...guards.map(speakGuard), ...context.flatMap(speakChange), caveat]
      .filter(Boolean)
      .join(' '),
  };
};
