import { type ReactNode, useEffect, useLayoutEffect, useReducer, useRef } from 'react';
import { useContextSession } from '../../session/store.ts';
import { translate } from '../../ui/svg-translate.ts';
import type { MessageLane } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import { laneX, laneY, lineBetween } from '../links/lanes.ts';
import type { LayoutTransition } from './glide.ts';

/**
 * The largest mesh whose links are animated on the compositor. Each line takes a compositor layer, and a larger mesh
 * has too many lines.
 */
const MAX_COMPOSITED_SERVERS = 7;

const joinGlide = (glide: LayoutTransition, group: Element): void => {
  for (const link of group.querySelectorAll('g[data-link]')) {
    const [from = '', to = ''] = link.getAttribute('data-link')?.split('>') ?? [];
    const lineIn = (layout: StageLayout): MessageLane => lineBetween(layout, from, to);
    const middleIn = (layout: StageLayout) => ({
      x: laneX(lineIn(layout), 0.5),
      y: laneY(lineIn(layout), 0.5),
    });
    for (const path of link.querySelectorAll(':scope > path:not([aria-hidden])'))
      glide.stretch(path, lineIn);
    for (const mark of link.querySelectorAll<SVGGElement>('[role="button"]')) {
      const { e, f } = mark.transform.baseVal.getItem(0).matrix;
      glide.shift(mark, middleIn, translate(e, f));
    }
  }
};

interface TransitioningLinksProps {
  readonly glide: LayoutTransition | null;
  readonly layout: StageLayout;
  readonly isMesh: boolean;
  /** Draws the links in a layout. */
  readonly children: (layout: StageLayout) => ReactNode;
}

/**
 * Moves the links with their nodes during a glide (the animation to a new layout). A small mesh is animated on the
 * compositor, and anything else is redrawn frame by frame.
 */
export const TransitioningLinks = ({
  children,
  glide,
  isMesh,
  layout,
}: TransitioningLinksProps) => {
  const { dropsFrames } = useContextSession();
  const group = useRef<SVGGElement>(null);
  const isComposited = isMesh && layout.points.size - layout.clients.size <= MAX_COMPOSITED_SERVERS;
  // On a device that drops frames, redrawn links would lag behind their servers, so they are hidden until the glide
  // ends.
  const isHidden = glide !== null && !isComposited && dropsFrames();
  const isRedrawn = glide !== null && !isComposited && !isHidden;
  const [, renderAgain] = useReducer((count: number) => count + 1, 0);
  useLayoutEffect(() => {
    if (glide && isComposited && group.current) joinGlide(glide, group.current);
  }, [glide, isComposited]);
  useEffect(() => {
    if (!isRedrawn) return;
    const frame = requestAnimationFrame(() => renderAgain());
    return () => cancelAnimationFrame(frame);
  });
  return (
    <g ref={group} visibility={isHidden ? 'hidden' : undefined}>
      {children(isRedrawn ? glide.layout : layout)}
    </g>
  );
};
