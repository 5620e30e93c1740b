import type { Copy } from '../../sim/protocol/copies.ts';
import type { SessionState } from '../state.ts';
import { copyContainsWrite, isSameWrite } from './columns.ts';

/** Returns whether a copy belongs to the write that the user points at, anywhere on the page. */
export const isCopyHovered = (
  { hoveredCopy, hoveredText }: Pick<SessionState, 'hoveredCopy' | 'hoveredText'>,
  copy: Copy,
): boolean => {
  if (hoveredCopy !== null) return isSameWrite(copy, hoveredCopy);
  // Never match a no-op by text, because its label does not say which no-op is meant.
  return (
    hoveredText !== null &&
    !copy.isNoOp &&
    (copy.label === hoveredText || copyContainsWrite(copy, hoveredText))
  );
};

/** A box of a figure: its servers, its text and, in a log, its index. */
export interface FigureBoxReference {
  readonly nodes: readonly string[];
  readonly text?: string | undefined;
  readonly entry?: number | undefined;
}
