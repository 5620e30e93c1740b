import { hasFreeActions, isFreePlay } from '../../protocols/free-play.ts';
import type { Run } from '../../sim/run/run.ts';
import type { SessionState } from '../state.ts';
import { shownSlide } from './slides.ts';
import { shownLectureItemSpan } from './span.ts';

/**
 * Returns a lecture item's title if it is a question about a cluster in which nothing has been done. That title then
 * serves as the caption.
 */
export const itemTitleAsPromptOf = ({
  greeting,
  run,
  touched,
}: Pick<SessionState, 'greeting' | 'run' | 'touched'>): string | undefined => {
  const title = shownSlide()?.title;
  const isIdle = run && isFreePlay(run.scenario) && !hasFreeActions(run.scenario);
  return isIdle && !touched && greeting !== 'none' && title?.endsWith('?') ? title : undefined;
};

/**
 * Returns true if a lecture item's title could give away an answer: it is the story's own title, which often names the
 * outcome, and a question is still to come.
 */
export const mayTitleRevealAnswer = ({ nowMicros, scenario }: Run): boolean => {
  const endMicros = shownLectureItemSpan(scenario)?.end?.atMicros ?? scenario.untilMicros;
  return (
    shownSlide()?.title === scenario.title &&
    (scenario.captions ?? []).some(
      ({ ask, atMicros }) => ask && nowMicros <= atMicros && atMicros <= endMicros,
    )
  );
};
