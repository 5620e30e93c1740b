import { useCallback, useContext, useMemo } from 'react';
import { loadSlidePicture, type RunPicture } from '../../../course/lecture/slide-figure.ts';
import { fitFigure } from '../../../figures/fit.ts';
import { recolourFigure } from '../../../figures/recolour.ts';
import { Sections } from '../../../figures/Sections.tsx';
import type { FigureSize } from '../../../figures/shapes.ts';
import { createFigureSession } from '../../../session/course/chapter-figure.ts';
import { SessionProvider } from '../../../session/store.ts';
import { clusterSummaryOf } from '../../../session/view/cluster-summary.ts';
import { lazyComponent } from '../../../ui/lazy-component.tsx';
import { UNTRANSLATED } from '../../../ui/translation/untranslated.ts';
import { ErrorMessage } from '../../common/ErrorMessage.tsx';
import { useAsync } from '../../common/use-async.ts';
import { useContentSize } from '../../common/use-content-size.ts';
import { FigureTextAlternative } from '../../inspect/figure/FigureTextAlternative.tsx';
import { colourCopiesLikeStage } from '../../inspect/figure/match-copies.ts';
import { valueColoursOf } from '../../run/caption/mention-colours.ts';
import { StaticRegionMap } from '../../run/setup/StaticRegionMap.tsx';
import { StaticHistory } from './StaticHistory.tsx';
import { StaticQuorums } from './StaticQuorums.tsx';
import styles from './Still.module.css';
import { StageContext } from './stage-context.ts';

const StillChart = lazyComponent(
  async () => (await import('../../inspect/states/StaticStatechart.tsx')).StaticStatechart,
);

/** A figure that is at least this many pixels wide uses the larger font of a presentation. */
const MIN_PRESENTED_PIXELS = 460;

const StillRun = ({
  picture,
  size,
}: {
  readonly picture: RunPicture;
  readonly size: FigureSize;
}) => {
  const stage = useContext(StageContext);
  const session = useMemo(
    () => createFigureSession(picture, picture.stops, -1, 'figure'),
    [picture],
  );
  if (picture.figure === null) return <SessionProvider value={session}>{stage}</SessionProvider>;
  // A value keeps the colour that it has when the run is played.
  const state = session.store.getState();
  const figure = recolourFigure(
    colourCopiesLikeStage(picture.figure, clusterSummaryOf(state)?.servers ?? []),
    valueColoursOf(state),
  );
  const { layout, scale } = fitFigure(figure, size, size.width >= MIN_PRESENTED_PIXELS);
  return (
    <>
      <svg
        {...UNTRANSLATED}
        role="img"
        aria-label={figure.title}
        width={layout.width * scale}
        height={layout.height * scale}
        viewBox={`0 0 ${layout.width} ${layout.height}`}
      >
        <Sections layout={layout} />
      </svg>
      <FigureTextAlternative figure={figure} />
    </>
  );
};

/** Draws the whole picture that a `figure:` line names, at the size of its container. */
export const SlideFigure = ({ source }: { readonly source: string }) => {
  const { value, error } = useAsync(useCallback(() => loadSlidePicture(source), [source]));
  const [size, observe] = useContentSize();
  const hasRoom = size !== null && size.width > 0 && size.height > 0;
  return (
    <div ref={observe}>
      {error !== undefined && <ErrorMessage text={error} />}
      {hasRoom && value?.kind === 'chart' && <StillChart chart={value.chart} size={size} />}
      {hasRoom && value?.kind === 'run' && <StillRun picture={value} size={size} />}
      {value && 'description' in value && (
        <div className={styles['frame']} role="img" aria-label={value.description}>
          {value.kind === 'history' && <StaticHistory figure={value} />}
          {value.kind === 'map' && <StaticRegionMap figure={value} />}
          {value.kind === 'quorums' && <StaticQuorums figure={value} />}
        </div>
      )}
    </div>
  );
};
