import type { MisleadingReplyTag } from '../../narration/results.ts';
import { textWidth } from '../labels/text-fit.ts';
import type { ClientPlacement } from '../layout/client-placement.ts';
import type { StageLayout } from '../layout/layout.ts';
import styles from './ClientGlyph.module.css';
import { placeReplyTag } from './place-tag.ts';

interface ReplyAnomalyTagProps {
  readonly layout: StageLayout;
  readonly tag: MisleadingReplyTag;
  readonly place: ClientPlacement;
}

/** Draws the tag beside a client's card that judges an answered request, such as "stale" or "lost". */
export const ReplyAnomalyTag = ({ layout, tag, place }: ReplyAnomalyTagProps) => {
  const { box, length, text } = placeReplyTag(layout, place, tag);
  const [width, height] = [box.right - box.left, box.bottom - box.top];
  return (
    <g
      className={styles['tag']}
      transform={`translate(${box.left + width / 2} ${box.top})`}
      data-tag={tag.kind}
      data-tone={tag.tone}
      data-tip={`${tag.explanation} The client was not told.`}
    >
      <rect x={-width / 2} width={width} height={height} rx={height / 2} />
      <text
        y={14.5}
        {...(length < textWidth(text) && { textLength: length, lengthAdjust: 'spacingAndGlyphs' })}
      >
        {text}
      </text>
    </g>
  );
};
