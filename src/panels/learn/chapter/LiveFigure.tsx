import { type ReactNode, useCallback, useState } from 'react';
import type { FigurePart } from '../../../course/chapters/chapter.ts';
import type { ComparisonPlayer } from '../../../session/comparison/player.ts';
import { isPlaced } from '../../../sim/scenario/regions.ts';
import { Button } from '../../../ui/Button.tsx';
import { Stale } from '../../../ui/Stale.tsx';
import { ComparisonView } from '../../analyse/comparison/ComparisonView.tsx';
import { StepControls } from '../../analyse/comparison/StepControls.tsx';
import { ErrorMessage } from '../../common/ErrorMessage.tsx';
import { navigateToRun } from '../../common/open-run.ts';
import { useAsync } from '../../common/use-async.ts';
import { usePageArrangement } from '../../common/use-page-arrangement.ts';
import styles from './Chapter.module.css';
import { FigureWhatIfControls } from './FigureWhatIfControls.tsx';
import { type LoadedFigure, loadFigure, openFigure } from './load-figure.ts';

/**
 * The simulator's components that a chapter's figure reuses. Each works on the session of the nearest enclosing
 * `SessionProvider`.
 */
export interface ChapterViews {
  readonly stage: ReactNode;
  readonly figure: ReactNode;
  readonly frameLoop: ReactNode;
}

export interface FigureProps {
  readonly part: FigurePart & { readonly line: number };
  readonly views: ChapterViews;
}

interface LiveFigureProps extends FigureProps {
  /** False while the figure is scrolled out of view, so that it draws no animation frames. */
  readonly isAnimated: boolean;
}

/** Draws the enclosing session's run as the stage, the diagram or both, according to `part.shows`. */
export const FigureViews = ({ part, views }: FigureProps) => (
  <div className={styles['pictures']}>
    {part.shows !== 'diagram' && <div>{views.stage}</div>}
    {part.shows !== 'stage' && <div>{views.figure}</div>}
  </div>
);

/**
 * Opens a figure's run in the full simulator. If a control has changed the run, it opens the changed run at the step
 * shown. Otherwise it opens the story at its first stop.
 */
const openInSimulator = (
  { run, stops }: LoadedFigure,
  { sides: [, changed] }: ComparisonPlayer,
): void =>
  navigateToRun(
    run.protocol,
    changed?.session.currentPlace() ?? {
      scenario: run.scenario,
      atMicros: stops[0]?.atMicros ?? 0,
    },
  );

/** Plays a figure that has been loaded. */
export const FigurePlayer = ({
  figure,
  isAnimated,
  part,
  views,
}: LiveFigureProps & { readonly figure: LoadedFigure }) => {
  const [positions, setPositions] = useState(figure.opening);
  const { latest, isStale, error } = useAsync(
    useCallback(() => openFigure(figure, part, positions), [figure, part, positions]),
  );
  const arrangement = usePageArrangement();
  const isChanged = Boolean(latest?.change);
  // With two runs side by side, or on a phone, there is no room for both the stage and the diagram, so a button
  // switches between them.
  const hasChoice = isChanged || (part.shows === 'both' && arrangement !== 'wide');
  const [prefersStage, setPrefersStage] = useState<boolean>();
  const showsStage =
    prefersStage ?? (!isChanged || (part.whatIf.view?.isStage ?? part.shows === 'stage'));
  const chosen = { ...part, shows: showsStage ? 'stage' : 'diagram' } as const;
  return (
    <>
      {figure.controls.length > 0 && (
        <FigureWhatIfControls
          controls={figure.controls}
          positions={positions}
          onChange={setPositions}
        />
      )}
      {error !== undefined && <ErrorMessage text={error} />}
      {latest && (
        <Stale when={isStale}>
          <div className={styles['player']} data-layout={arrangement}>
            <ComparisonView
              player={latest.player}
              picture={
                <FigureViews key={latest.change} part={hasChoice ? chosen : part} views={views} />
              }
              firstShown={1}
              isStacked={showsStage && isPlaced(figure.run.scenario)}
              isAnimated={isAnimated}
            />
            <div className={styles['controls']} data-changed={isChanged}>
              <StepControls player={latest.player} isBrief>
                {hasChoice && (
                  <Button onClick={() => setPrefersStage(!showsStage)}>
                    {`Show ${showsStage ? 'figure' : 'cluster'}${isChanged ? 's' : ''}`}
                  </Button>
                )}
                <Button variant="link" onClick={() => openInSimulator(figure, latest.player)}>
                  Open in the simulator
                </Button>
              </StepControls>
              {latest.notices.map((notice) => (
                <p key={notice}>{notice}</p>
              ))}
            </div>
          </div>
        </Stale>
      )}
    </>
  );
};

/** An interactive figure in a chapter: a run on the real engine, which the reader steps through and changes. */
export const LiveFigure = (props: LiveFigureProps) => {
  const { part } = props;
  const { value, error } = useAsync(useCallback(() => loadFigure(part), [part]));
  if (error !== undefined) return <ErrorMessage text={`Line ${part.line}: ${error}`} />;
  return value && <FigurePlayer figure={value} {...props} />;
};
