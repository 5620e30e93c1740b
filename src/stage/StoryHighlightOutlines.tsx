import { memo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { type CutLinks, linkKey } from '../narration/cluster.ts';
import { useSession } from '../session/store.ts';
import { storyHighlightsAt } from '../session/story/pointers.ts';
import { endsOfMessage } from '../sim/data/identifiers.ts';
import type { Pointer } from '../sim/scenario/scenario.ts';
import { cardSizeOf } from './layout/client-placement.ts';
import type { StageLayout } from './layout/layout.ts';
import { laneBetween, lanePath, lineBetween } from './links/lanes.ts';
import styles from './StoryHighlightOutlines.module.css';

/** The distance from a server's ring or a client's card to its outline. */
const AROUND_PIXELS = 7;

interface StoryHighlightOutlinesProps {
  readonly layout: StageLayout;
  readonly cuts: CutLinks;
}

/** Outlines the nodes, links and messages that the caption highlights. */
export const StoryHighlightOutlines = memo(({ layout, cuts }: StoryHighlightOutlinesProps) => {
  const pointers = useSession(useShallow(storyHighlightsAt));
  return (
    <g className={styles['pointers']}>
      {pointers.map((pointer) => (
        <PointerLine key={JSON.stringify(pointer)} pointer={pointer} layout={layout} cuts={cuts} />
      ))}
    </g>
  );
});

interface PointerLineProps extends StoryHighlightOutlinesProps {
  readonly pointer: Pointer;
}

const PointerLine = ({ pointer, layout, cuts }: PointerLineProps) => {
  switch (pointer.kind) {
    case 'node': {
      const client = layout.clients.get(pointer.node);
      if (client !== undefined) {
        const { x, y } = client.point;
        const [width, height] = [
          cardSizeOf(client).width + AROUND_PIXELS,
          cardSizeOf(client).height + AROUND_PIXELS,
        ];
        return <rect x={x - width / 2} y={y - height / 2} width={width} height={height} rx={12} />;
      }
      const point = layout.points.get(pointer.node);
      return point === undefined ? null : (
        <circle cx={point.x} cy={point.y} r={layout.metrics.radius + AROUND_PIXELS} />
      );
    }
    case 'link': {
      // Do not highlight a cut link. It is already red, or hidden because it crosses a partition's boundary.
      const isCut =
        cuts.has(linkKey(pointer.from, pointer.to)) || cuts.has(linkKey(pointer.to, pointer.from));
      return !isCut && layout.points.has(pointer.from) && layout.points.has(pointer.to) ? (
        <path d={lanePath(lineBetween(layout, pointer.from, pointer.to))} />
      ) : null;
    }
    case 'message': {
      const ends = endsOfMessage(pointer.message);
      if (ends === null || !ends.every((end) => layout.points.has(end))) return null;
      return <path data-message-path="" d={lanePath(laneBetween(layout, ends[0], ends[1]))} />;
    }
    case 'cell':
    case 'line':
    case 'panel':
      return null;
  }
};
