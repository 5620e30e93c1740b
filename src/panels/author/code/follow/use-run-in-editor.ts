import type { EditorView } from '@codemirror/view';
import { useEffect, useEffectEvent, useMemo, useRef } from 'react';
import type { FollowedStep } from '../../../../session/follow/followed-step.ts';
import { useIsPresentedOrEmbedded } from '../../../../session/page/layout.ts';
import { pageSession } from '../../../../session/store.ts';
import type { CodeMap } from '../../../editor/places/types.ts';
import { scrollRangesIntoView } from '../../../editor/run/reveal.ts';
import { type Program, type RunShownInEditor, showRunInEditor } from '../../../editor/run/state.ts';
import { isUserActiveInEditor } from '../../../editor/run/user-activity.ts';
import { goToStepThatRunsLine } from './go-to-line.ts';
import { editorTokensOf, rangesToReveal, stateRangesOf, stepMarksOf } from './shown-run.ts';

const programOf = (code: CodeMap): Program => ({
  source: code.source,
  states: stateRangesOf(code),
  runnable: [...code.transitions, ...code.actions],
  onLine: (line) => goToStepThatRunsLine(code, line),
  onServer: (id) => pageSession.select({ kind: 'node', id }),
});

/**
 * Draws a step and the servers' tokens in the editor, scrolls to the step, and returns what is drawn.
 * @param step null removes the marks and the tokens
 * @param mayScroll false keeps the scroll position, as while the editor shows the line of an error
 */
export const useRunInEditor = (
  view: EditorView,
  code: CodeMap | null,
  step: FollowedStep | null,
  mayScroll: boolean,
): RunShownInEditor | null => {
  const record = step?.record ?? null;
  const isRequested = step?.isRequested ?? false;
  const program = useMemo(() => code && programOf(code), [code]);
  const marks = useMemo(() => stepMarksOf((record && code?.marksOf(record)) ?? []), [code, record]);
  // The run is mutated in place, so the tokens are read again at every render. `showRunInEditor` does nothing if they are
  // unchanged.
  const shown = program &&
    step && { program, marks, tokens: editorTokensOf(step.run, record?.node ?? null) };
  useEffect(() => showRunInEditor(view, shown));
  useEffect(() => () => showRunInEditor(view, null), [view]);

  /**
   * The last program for which a step was shown. A different program must be scrolled to its first step, because the
   * editor still shows the file's header and imports.
   */
  const introduced = useRef<Program | null>(null);
  const scrollToStep = useEffectEvent(() => {
    if (!shown || !step) return;
    const isFirst = introduced.current !== program;
    introduced.current = program;
    if (!mayScroll || isUserActiveInEditor(view, isRequested)) return;
    if (isFirst) scrollRangesIntoView(view, [...rangesToReveal(shown), ...shown.program.states]);
    else if (isRequested || step.isChange) scrollRangesIntoView(view, rangesToReveal(shown));
  });
  const isShown = shown !== null;
  const hasAudience = useIsPresentedOrEmbedded();
  // biome-ignore lint/correctness/useExhaustiveDependencies: a pause reveals a step that Play has left out of view, and Present one that its larger type has pushed out
  useEffect(() => scrollToStep(), [marks, isRequested, isShown, hasAudience]);
  return shown;
};
