import { goToStepRunningLine } from '../../../../session/follow/walk-code.ts';
import { pageSession } from '../../../../session/store.ts';
import type { EventRecord } from '../../../../sim/run/record.ts';
import type { CodeMap } from '../../../editor/places/types.ts';
import { overlaps, type SourceRange } from '../../../editor/run/state.ts';

/** Returns the number of the line that contains an offset, counted from 1. */
export const lineNumberAt = (source: string, offset: number): number =>
  source.slice(0, offset).split('\n').length;

/** Returns the innermost transitions, actions, handlers or statements on a line. A line such as `[{ … }, { … }]` has several. */
export const runnablePartsOnLine = (code: CodeMap, line: SourceRange): readonly SourceRange[] => {
  const places = [...code.transitions, ...code.actions, ...code.listStatements()].filter((each) =>
    overlaps(each, line),
  );
  const beginning = places.filter(({ from }) => from >= line.from);
  return beginning.length > 0 ? beginning : places.toSorted((a, b) => b.from - a.from).slice(0, 1);
};

/** Returns whether a step ran any of these places. A false guard lies inside its transition, and does not count. */
export const stepRanAnyOf = (
  code: CodeMap,
  places: readonly SourceRange[],
  record: EventRecord,
): boolean =>
  (code.marksOf(record) ?? []).some(
    ({ kind, place }) =>
      kind !== 'false' &&
      place?.isExact &&
      places.some(({ from, to }) => place.from === from && place.to === to),
  );

/**
 * Goes to the next step that runs a line, or to the last such step if none follows. A line on which no transition,
 * action or statement begins, such as `target: 'leader',`, counts as the enclosing one, and the caption names that
 * one's first line.
 */
export const goToStepThatRunsLine = (code: CodeMap, line: SourceRange): void => {
  const places = runnablePartsOnLine(code, line);
  const [first] = places;
  if (first === undefined)
    pageSession.announce(
      'Choose a line of a transition, an action or a handler to go to its next run.',
    );
  else
    goToStepRunningLine(lineNumberAt(code.source, first.from), (record) =>
      stepRanAnyOf(code, places, record),
    );
};
