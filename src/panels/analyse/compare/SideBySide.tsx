import { type ReactNode, useEffect } from 'react';
import { useStore } from 'zustand';
import { storyOf } from '../../../compare/runs/setup.ts';
import type { ComparisonView as Shown } from '../../../compare/table/address.ts';
import { TOUR_ADDRESS } from '../../../compare/table/address.ts';
import { sceneOf } from '../../../compare/table/replication.ts';
import { historyCommands } from '../../../session/commands/history.ts';
import { shownSlide, useSlideIndex } from '../../../session/lecture/slides.ts';
import { usePageLayout } from '../../../session/page/layout.ts';
import { SessionProvider, useContextSession } from '../../../session/store.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import { Button } from '../../../ui/Button.tsx';
import { Stale } from '../../../ui/Stale.tsx';
import { ErrorMessage } from '../../common/ErrorMessage.tsx';
import { usePageArrangement } from '../../common/use-page-arrangement.ts';
import { useViewKeys } from '../../common/use-view-keys.ts';
import { ActionTable } from '../../run/action-table/ActionTable.tsx';
import { PresentButtons } from '../../run/playback/PresentationMode.tsx';
import { RunToolbar } from '../../run/tools/RunToolbar.tsx';
import { ComparisonView } from '../comparison/ComparisonView.tsx';
import { StepButtons, StepControls } from '../comparison/StepControls.tsx';
import { ViolatedPropertiesList } from '../comparison/ViolatedPropertiesList.tsx';
import { ComparisonTakeaway } from './ComparisonTakeaway.tsx';
import { ComparisonTopBar } from './ComparisonTopBar.tsx';
import { MeasuredComparisonTable } from './MeasuredComparisonTable.tsx';
import { OpenInSimulatorLink } from './OpenInSimulatorLink.tsx';
import type { ComparedClusters } from './open-clusters.ts';
import styles from './SideBySide.module.css';
import { describeComparisonStep } from './step-heading.ts';
import { useComparedClusters } from './use-compared-clusters.ts';
import { useComparisonSlides } from './use-comparison-slides.ts';

interface SideBySideProps {
  readonly shown: Shown;
  /**
   * Renders the stage of the session in the enclosing `SessionProvider`. `seating` lists the servers in the order of
   * their positions on the stage.
   */
  readonly stage: (seating: readonly NodeId[] | undefined) => ReactNode;
}

/** Plays one story on several protocols step by step, and shows the results below. */
const SideBySide = ({ shown, stage }: SideBySideProps) => {
  const { clusters, isStale, error, undo, viewNow } = useComparedClusters(shown);
  const story = storyOf(shown.order);
  const isPresenting = usePageLayout((state) => state.isPresenting);
  const isWide = usePageArrangement() === 'wide';
  const isInLecture = useSlideIndex() !== null;
  const scene = sceneOf(shown.order);
  const ready = isStale ? undefined : clusters;
  const { handlers, openNextScene, showsResults, toggleResults } = useComparisonSlides(
    shown,
    ready,
    isPresenting,
  );
  const hasPartition = clusters?.main.playback
    .theRun()
    .scenario.script.some(({ intervention }) => intervention.kind === 'partition');
  const showsRun = clusters !== undefined && !showsResults;
  const cluster = showsRun ? ready?.main : undefined;
  useViewKeys({ handlers: { ...handlers, ...(cluster && undo && { undo }) }, cluster });
  useEffect(() => {
    if (story !== null) document.title = `${story.title}, compared · Quorate`;
  }, [story]);
  const steps = showsRun && (
    <div className={styles['steps']}>
      <StepButtons
        player={clusters.player}
        onBack={isInLecture ? handlers?.back : undefined}
        onward={isPresenting ? { label: 'Results', go: toggleResults } : undefined}
      />
    </div>
  );
  return (
    <div className={styles['page']} data-presented={isPresenting && !showsResults}>
      {isPresenting && story !== null ? (
        <header className={styles['presentation']}>
          <h1 aria-live="polite">
            {/* A lecture's bar has the title, but not that of a scene in the tour. */}
            {(shownSlide()?.address ?? TOUR_ADDRESS) === TOUR_ADDRESS && (
              <b>{(scene ?? story).title}</b>
            )}{' '}
            {showsResults ? (
              (scene ?? story).takeaway
            ) : clusters ? (
              <StepHeading clusters={clusters} fallback={story.sentence} />
            ) : (
              story.sentence
            )}
          </h1>
          <div className={styles['slides']}>
            <PresentButtons />
            <Button onClick={toggleResults}>
              {showsResults ? 'Show clusters' : 'Show results'}
            </Button>
            {showsResults && openNextScene && (
              <Button variant="accent" data-main-action onClick={openNextScene}>
                {isInLecture ? 'Next' : 'Next scene'}
              </Button>
            )}
          </div>
          {isWide && steps}
        </header>
      ) : (
        <ComparisonTopBar shown={shown} shownNow={viewNow} />
      )}
      <main className={styles['main']} data-splits={hasPartition}>
        {!isPresenting && (
          <div className={styles['band']}>
            <ComparisonTakeaway order={shown.order} />
            {isWide && steps}
          </div>
        )}
        {error !== undefined && <ErrorMessage text={error} />}
        {showsRun && (
          <Stale when={isStale}>
            <section className={styles['clusters']} aria-label="Clusters">
              <h2 className="unseen">Clusters</h2>
              <ComparisonView
                player={clusters.player}
                picture={<SeatedStage clusters={clusters} stage={stage} />}
                showsCaptions={!isPresenting || clusters.results.length === 0}
                footer={(side) => (
                  <>
                    <Footer clusters={clusters} side={side} />
                    {!isPresenting && <OpenInSimulatorLink player={clusters.player} side={side} />}
                  </>
                )}
              />
              <StepTable clusters={clusters} />
              <div className={styles['controls']}>
                <div className={styles['tools']}>
                  <SessionProvider value={clusters.main}>
                    <RunToolbar />
                  </SessionProvider>
                </div>
                <StepControls player={clusters.player} isBrief={isPresenting} hasButtons={false}>
                  <Button
                    variant="bare"
                    shortcut={historyCommands.undo}
                    tip="Undo your last action"
                    aria-disabled={undo === null}
                    onClick={() => undo?.()}
                  >
                    Undo
                  </Button>
                </StepControls>
              </div>
            </section>
          </Stale>
        )}
        {!isPresenting && (
          <p className={styles['sentence']}>
            {story?.sentence} The table measures this fault under a busy workload.
          </p>
        )}
        <div hidden={isPresenting && !showsResults}>
          <MeasuredComparisonTable shown={shown} isBrief={isPresenting} />
        </div>
      </main>
      {!isWide && steps}
    </div>
  );
};

interface PartProps {
  readonly clusters: ComparedClusters;
}

/**
 * Returns the index of the last step that the clusters have reached. While they are still moving to a step, this is the
 * previous one, so that a step's results do not appear early.
 */
const useReachedIndex = ({ player }: ComparedClusters): number =>
  useStore(player.store, ({ index, isMoving }) => index - Number(isMoving));

const SeatedStage = ({
  clusters: { player, seatings },
  stage,
}: PartProps & Pick<SideBySideProps, 'stage'>) => {
  const targetSession = useContextSession();
  return stage(seatings[player.sides.findIndex(({ session }) => session === targetSession)]);
};

const StepHeading = ({ clusters, fallback }: PartProps & { readonly fallback: string }) =>
  describeComparisonStep(clusters, useReachedIndex(clusters)) ?? fallback;

const StepTable = ({ clusters }: PartProps) => {
  const { rows } = clusters.results[useReachedIndex(clusters)] ?? {};
  return (
    rows && (
      <div className={styles['table']}>
        <ActionTable titles={clusters.player.sides.map(({ label }) => label)} rows={rows} />
      </div>
    )
  );
};

const Footer = ({ clusters, side }: PartProps & { readonly side: number }) => {
  const { costs } = clusters.results[useReachedIndex(clusters)] ?? {};
  return costs ? (
    <p className={styles['cost']}>{costs[side]}</p>
  ) : (
    <ViolatedPropertiesList player={clusters.player} side={side} />
  );
};

export default SideBySide;
