import { useEffect, useState } from 'react';
import {
  type ComparisonView,
  comparisonHash,
  readComparison,
  replicationComparison,
  TOUR_ADDRESS,
} from '../../../compare/table/address.ts';
import { replicationTour, sceneOf } from '../../../compare/table/replication.ts';
import { comparisonKeyHandlersOf } from '../../../session/comparison/handlers.ts';
import { isStepAt } from '../../../session/comparison/steps.ts';
import { useCourseContext } from '../../../session/course/context.ts';
import { openSlide, shownSlide } from '../../../session/lecture/slides.ts';
import type { ViewCommandHandlers } from '../../../session/page/controls.ts';
import { exitToAdjacentLectureItem } from '../../../session/page/stepping.ts';
import { replaceAddress } from '../../../session/routing/browser-history.ts';
import { goTo } from '../../../session/routing/opening.ts';
import { pageSession } from '../../../session/store.ts';
import type { ComparedClusters } from './open-clusters.ts';

/**
 * Returns a function that opens the tour's next scene at its start (`offset` 1), or its previous scene at the results
 * (`offset` -1). If there is no such scene, the function goes to the lecture's neighbouring item. Outside a lecture,
 * the result is then undefined.
 */
const sceneOpener = ({ order }: ComparisonView, offset: 1 | -1): (() => void) | undefined => {
  const leave = exitToAdjacentLectureItem();
  const { scenes } = replicationTour;
  const current = !leave || shownSlide()?.address === TOUR_ADDRESS ? sceneOf(order) : undefined;
  const scene = current && scenes[scenes.indexOf(current) + offset];
  if (scene === undefined) return leave && (() => leave(offset > 0 ? 'next' : 'back'));
  const address = comparisonHash({
    ...replicationComparison(),
    order: { ...order, story: scene.story },
    showsResults: offset < 0,
  });
  const { opened = 0 } = useCourseContext.getState();
  return leave ? () => openSlide(opened, { address }) : () => goTo(address);
};

/** Returns the index of the step at which a lecture's item begins. */
const firstStepOf = ({ player }: ComparedClusters): number => {
  const saved = readComparison(shownSlide()?.address ?? '');
  const times = typeof saved === 'string' ? undefined : saved.shownMicros;
  return Math.max(
    0,
    player.steps.findIndex((step) => times && isStepAt(step, times)),
  );
};

/**
 * Steps a presentation through a comparison's steps, then its results, then the next scene. It keeps the page's address
 * up to date, so that a reload returns to the same step. `clusters` is undefined while they are loading.
 */
export const useComparisonSlides = (
  shown: ComparisonView,
  clusters: ComparedClusters | undefined,
  isPresenting: boolean,
) => {
  const [chosen, setChosen] = useState({ shown, showsResults: shown.showsResults });
  const showsResults =
    isPresenting && (chosen.shown === shown ? chosen : shown).showsResults === true;
  const toggleResults = (): void => setChosen({ shown, showsResults: !showsResults });
  useEffect(() => {
    if (!isPresenting || clusters === undefined) return;
    const writeAddress = (): void => {
      const { isOpeningLink, route } = pageSession.store.getState();
      if (isOpeningLink || route.kind !== 'compare' || route.comparison !== shown) return;
      const view = { ...clusters.viewNow(), order: shown.order, showsResults };
      replaceAddress(comparisonHash(view));
    };
    writeAddress();
    return clusters.player.store.subscribe(
      (now, before) => now.index === before.index || writeAddress(),
    );
  }, [clusters, isPresenting, shown, showsResults]);
  const openNextScene = sceneOpener(shown, 1);
  const beyond = isPresenting ? { next: toggleResults, back: sceneOpener(shown, -1) } : {};
  const backToLastStep = (): void => {
    clusters?.player.jumpTo(clusters.player.steps.length);
    toggleResults();
  };
  const handlers: ViewCommandHandlers | undefined = showsResults
    ? { next: openNextScene, back: backToLastStep }
    : clusters && comparisonKeyHandlersOf(clusters.player, beyond, firstStepOf(clusters));
  return { handlers, openNextScene, showsResults, toggleResults };
};
