import type { FigureRun } from '../../course/chapters/embeds.ts';
import type { Caption } from '../../sim/scenario/scenario.ts';
import type { SideViewTab } from '../state.ts';
import { createSession, type Session } from '../store.ts';

/** Creates the session that plays a figure, at one of its stops and with one tab of its diagram open. */
export const createFigureSession = (
  { played, protocol }: FigureRun,
  stops: readonly Caption[],
  stop: number,
  tab: SideViewTab,
): Session => {
  const view = createSession();
  view.open(protocol, { ...played, captions: stops }, stops.at(stop)?.atMicros, {
    remember: false,
    isEdit: true,
  });
  view.chooseSideView(tab);
  return view;
};
