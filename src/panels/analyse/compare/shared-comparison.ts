import {
  type ComparisonView,
  comparisonHash,
  TOUR_ADDRESS,
} from '../../../compare/table/address.ts';
import { replicationTour, sceneOf } from '../../../compare/table/replication.ts';
import type { SharedPage, SharedPagePart } from '../../author/share/SharePage.tsx';

/**
 * Describes a comparison for the Share dialog. If the first scene of the replication tour is added to a lecture, the
 * lecture plays the whole tour, unless the user has acted in that scene.
 */
export const comparisonShareLinks = (title: string, view: ComparisonView): SharedPage => {
  const { shownMicros, showsResults, step, ...start } = view;
  const [hash, startHash] = [comparisonHash(view), comparisonHash(start)];
  const scene = sceneOf(view.order);
  const tour: SharedPagePart = { choice: 'tour', hash: TOUR_ADDRESS, plays: 'all four scenes' };
  const whole: SharedPagePart = {
    choice: 'start',
    hash: startHash,
    plays: scene ? 'this scene' : 'the whole comparison',
  };
  const isTour = scene === replicationTour.scenes[0] && view.byHand.length === 0;
  return {
    title,
    hash,
    fitsInFile: true,
    isUnderWay: hash !== startHash,
    parts: [{ ...(isTour ? tour : whole), choice: 'moment' }, whole, ...(scene ? [tour] : [])],
  };
};
