import { type ReactNode, useCallback, useEffect } from 'react';
import { useStore } from 'zustand';
import { MARKS } from '../../../hunt/role-play/marks.ts';
import type { RemoteDirection } from '../../../session/page/controls.ts';
import { exitBeyondViewSteps } from '../../../session/page/step-key.ts';
import { noteAtDecision, type OpenedRolePlay } from '../../../session/role-play/opened.ts';
import {
  presenterActionOf,
  readerActionOf,
  revealedChoiceOf,
  rolePlayCaptionOf,
} from '../../../session/role-play/page-text.ts';
import type { RolePlayController, RolePlayState } from '../../../session/role-play/player.ts';
import { SessionProvider } from '../../../session/store.ts';
import { directionOf } from '../../../text/direction.ts';
import { whenIdle } from '../../../ui/when-idle.ts';
import { SentenceWithValues } from '../../common/SentenceWithValues.tsx';
import { useAsync } from '../../common/use-async.ts';
import { usePageArrangement } from '../../common/use-page-arrangement.ts';
import { useViewKeys } from '../../common/use-view-keys.ts';
import { CaptionWithMentions } from '../../run/caption/CaptionWithMentions.tsx';
import { ChoiceConsequenceEvents, RolePlayRecap } from './Account.tsx';
import { DecisionFeedback, DecisionOptions, ServerKnowledge } from './Decision.tsx';
import { FirstChoicesSummary } from './FirstChoicesSummary.tsx';
import styles from './RolePlay.module.css';
import { RolePlayStepControls } from './RolePlayStepControls.tsx';
import { RolePlayTopBar } from './RolePlayTopBar.tsx';

/**
 * For each layout, the most events that are listed one to a line below the stage. With more events, all of them are
 * joined into one paragraph, so that none is left out.
 */
const MAX_EVENTS = { full: 6, embedded: 6, presenting: 4, small: 0 } as const;

/**
 * The caption: the question, or the result of the user's choice. Server names in the question are not coloured, because
 * a colour would reveal another server's epoch (its term, view or ballot).
 */
const Caption = (state: RolePlayState) => {
  const result = revealedChoiceOf(state);
  if (result === null) return <SentenceWithValues text={rolePlayCaptionOf(state)} />;
  return (
    <>
      <b data-result={MARKS[result.kind].tone}>{result.heading}.</b>{' '}
      <CaptionWithMentions text={result.text} isPlain />
    </>
  );
};

/** Precomputes the consequence of each option while the user reads the question, one option in each idle period. */
const usePreparation = (player: RolePlayController, { question }: RolePlayState): void => {
  useAsync(
    useCallback(
      async (signal) => {
        for (const option of question.decision.options) {
          await whenIdle();
          if (signal.aborted || player.store.getState().question !== question) return;
          player.prepare(option);
        }
      },
      [player, question],
    ),
  );
};

interface RolePlayPageProps extends OpenedRolePlay {
  readonly mode: 'full' | 'presenting' | 'embedded';
  readonly stage: (showsClients: boolean) => ReactNode;
  /** The control that leaves a presentation or an embed for the full page. */
  readonly wayOut: ReactNode;
}

/** The page of a role play. The user takes one server's decisions, and the cluster shows their consequences. */
export const RolePlayPage = ({ leave, mode, note, player, stage, wayOut }: RolePlayPageProps) => {
  const state = useStore(player.store);
  const { index, isOver, knowledge, question, shown } = state;
  const arrangement = usePageArrangement();
  const isBrief = arrangement !== 'wide' || mode !== 'full';
  const showsClients = arrangement === 'wide' || !state.isAmongServers;
  const maxEvents = arrangement === 'wide' ? MAX_EVENTS[mode] : MAX_EVENTS.small;
  const title = `Be a server: ${player.title}`;
  const step = (direction: RemoteDirection) => () =>
    player.step(direction) || exitBeyondViewSteps()?.(direction);
  useViewKeys({
    handlers: {
      next: step('next'),
      back: step('back'),
      end: player.skip,
      option: player.chooseAt,
    },
  });
  usePreparation(player, state);
  useEffect(() => {
    document.title = `${title} · Quorate`;
  }, [title]);
  const words = noteAtDecision(note, state);
  const exit = mode !== 'full' && <div className={styles['exit']}>{wayOut}</div>;
  return (
    <div className={styles['page']}>
      {mode === 'full' && <RolePlayTopBar {...{ leave, player, title }} />}
      {words && (
        <p className={styles['note']} data-spoken>
          <small>From the person who shared this decision</small>{' '}
          <q dir={directionOf(words) ?? 'ltr'}>{words}</q>
        </p>
      )}
      <SessionProvider value={player.session}>
        <main
          key={title}
          className={styles['main']}
          data-layout={arrangement}
          data-mode={mode}
          data-deciding={shown === null}
        >
          <h1 className="unseen">{title}</h1>
          {!isOver && !shown && <RolePlayRecap decision={question.decision} />}
          <div className={styles['caption']}>
            <p data-spoken>
              <Caption {...state} />
            </p>
          </div>
          {isOver ? (
            <FirstChoicesSummary player={player}>{exit}</FirstChoicesSummary>
          ) : (
            <>
              <div className={styles['side']}>
                <ServerKnowledge
                  key={index}
                  {...{ isBrief, knowledge }}
                  hasChosen={shown !== null}
                />
                <DecisionOptions player={player} />
                {(mode !== 'presenting' || shown?.kind !== 'correct') && (
                  <DecisionFeedback {...state} />
                )}
                {exit}
              </div>
              <div className={styles['stage']} data-violated={shown?.kind === 'violation'}>
                {stage(showsClients)}
              </div>
              {shown && (
                <ChoiceConsequenceEvents
                  key={shown.option.label}
                  events={shown.events}
                  isRunOn={shown.events.length > maxEvents}
                  isMoving={state.isMoving}
                />
              )}
            </>
          )}
          <RolePlayStepControls
            player={player}
            chooseAction={mode === 'presenting' ? presenterActionOf : readerActionOf}
          />
        </main>
      </SessionProvider>
    </div>
  );
};
