import type { ReactNode } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { chapterOf } from '../../../course/chapters/protocols.ts';
import { isFreePlay } from '../../../protocols/free-play.ts';
import { isAssignedItem, useCourseContext } from '../../../session/course/context.ts';
import { useIsLectureItemWithoutTools } from '../../../session/lecture/bare-item.ts';
import { useSlideIndex } from '../../../session/lecture/slides.ts';
import { nextTakesByHandMove } from '../../../session/page/stepping.ts';
import { isShowingFoundRun } from '../../../session/search/found-run.ts';
import { useSession } from '../../../session/store.ts';
import { screenPart } from '../../../ui/screen.tsx';
import { captionBandContentOf } from './band-content.ts';
import styles from './CaptionStepButtons.module.css';
import { StepButton } from './StepButton.tsx';
import {
  BACK_BUTTON,
  middleButtonOf,
  NEXT_BUTTON,
  PLAY_WITH_RULE_BUTTON,
  stepButtonsOf,
  suggestedMainButtonOf,
  TO_FREE_PLAY_BUTTON,
} from './step-choices.ts';
import { useLinkNoteButtons } from './use-shared-link-note.ts';

const ByHandSteps = screenPart(
  async () => (await import('./ByHandStepButtons.tsx')).ByHandStepButtons,
);

/**
 * The Back and Next buttons, or the buttons that replace them, as in By hand mode. Children are rendered before the
 * main button.
 */
export const CaptionStepButtons = ({ children }: { readonly children?: ReactNode }) => {
  const content = useSession(useShallow(captionBandContentOf));
  const slide = useSlideIndex();
  const isBare = useIsLectureItemWithoutTools();
  const nextInCourse = useCourseContext(({ next }) => next?.title);
  const isHomework = useCourseContext(isAssignedItem);
  const isFree = useSession(({ run }) => run !== null && isFreePlay(run.scenario));
  const hasActed = useSession(({ run }) => (run?.interventions.at(-1)?.atMicros ?? 0) > 0);
  const offered = useSession(
    useShallow((state) => content && suggestedMainButtonOf(state, content)),
  );
  const rankedKind = useSession(
    ({ mainSuggestion }) =>
      (mainSuggestion?.kind === 'step' ? mainSuggestion.step : mainSuggestion)?.kind,
  );
  const isFound = useSession(isShowingFoundRun);
  const chapter = useSession(({ run }) => run && chapterOf(run.protocol.id));
  const [noteMain, noteMiddle] = useLinkNoteButtons();
  const isByHand = useSession((state) => nextTakesByHandMove(state, slide !== null));
  if (content === null) return null;
  if (isByHand && !noteMain) return <ByHandSteps>{children}</ByHandSteps>;
  // The main button has the React key "main" here and below, so that it keeps the focus when a note appears or
  // disappears.
  if (noteMain)
    return (
      <>
        <StepButton {...BACK_BUTTON} />
        {noteMiddle && <StepButton {...noteMiddle} data-middle />}
        {children}
        <StepButton key="main" {...noteMain} variant="accent" data-main-action data-wide />
      </>
    );
  const isFoundOver =
    isFound && slide === null && content.kind === 'phase' && content.next !== 'phase';
  const [usualBack, usual] = stepButtonsOf(content, nextInCourse, isHomework);
  // In a lecture, the buttons stay Back and Next, to match the presenter's remote control.
  const secondary = slide === null || content.kind === 'left' ? usualBack : BACK_BUTTON;
  const primary = slide === null ? (offered ?? usual) : NEXT_BUTTON;
  const isAtFollowUp =
    content.kind === 'phase' && ['pair', 'puzzle'].includes(rankedKind ?? content.next);
  const offersChapter = isAtFollowUp && chapter && slide === null && !isFoundOver;
  const offersRule = content.kind === 'end' && content.hasRuleOff;
  return (
    <>
      {primary?.destination && !offersRule && (
        <span className={styles['destination']} data-title={primary.destination} aria-hidden />
      )}
      {offersRule && primary?.onClick !== PLAY_WITH_RULE_BUTTON.onClick && (
        <StepButton {...PLAY_WITH_RULE_BUTTON} label="With the rule" />
      )}
      <StepButton {...secondary} />
      {offersChapter && (
        <a className={styles['chapter']} href={`#/chapter/${chapter}`}>
          Read the chapter
        </a>
      )}
      {content.kind === 'phase' && !offersChapter && !isBare && (
        <StepButton
          {...(isFoundOver ? TO_FREE_PLAY_BUTTON : middleButtonOf(content.next, hasActed))}
          data-middle
        />
      )}
      {children}
      {primary !== null && (
        <StepButton
          key="main"
          {...primary}
          data-main-action
          data-wide={slide === null && (isFree || content.kind === 'phase')}
        />
      )}
    </>
  );
};
