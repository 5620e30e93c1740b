import type { StoreApi } from 'zustand';
import { OPEN_SUBJECT, type StopSubject } from '../../scenario/stories/subject.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { SessionState } from '../state.ts';

/** Returns the subject of the caption that a page shows for a state. */
export type CaptionSubjectSource = (state: SessionState) => StopSubject | undefined;

/**
 * Creates the action that keeps the session's `subject` (what the caption is about) derived from a source, until the
 * function that it returns is called. It subscribes to the store before any view does, so no view is built for a new
 * moment with the old subject.
 */
export const createCaptionSubjectUpdater = (
  store: StoreApi<SessionState>,
): ((source: CaptionSubjectSource) => () => void) => {
  let sources: readonly CaptionSubjectSource[] = [];
  const derive = (state: SessionState): StopSubject => {
    try {
      return sources.at(-1)?.(state) ?? OPEN_SUBJECT;
    } catch {
      // Ignore the error here. The caption runs into the same error, and its panel reports it.
      return OPEN_SUBJECT;
    }
  };
  const update = (): void => {
    const state = store.getState();
    const subject = derive(state);
    if (!isSameValue(subject, state.subject)) store.setState({ subject });
  };
  store.subscribe(() => sources.length > 0 && update());
  return (source) => {
    sources = [...sources, source];
    update();
    return () => {
      sources = sources.toSpliced(sources.indexOf(source), 1);
      update();
    };
  };
};
