import type { StorageColumn } from '../../session/view/columns.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Copy } from '../../sim/protocol/copies.ts';
import { type LabelSpan, labelCentreWithinSpan, textWidth, wrapText } from '../labels/text-fit.ts';
import { type Box, boxAround, boxesOverlap, moveBox, ORIGIN } from '../layout/geometry.ts';
import type { StageLayout } from '../layout/layout.ts';
import { nodeBox } from '../layout/node-metrics.ts';
import { roleLabelPoint, rowNoteTopOf, rowTopOf, serverBoxesOf } from '../layout/row-slots.ts';
import { fitRoleLine } from '../nodes/role-line.ts';
import type { StageViewModel } from '../stage-view.ts';
import { type RowChip, siblingChipsIn } from './cells.ts';
import { ROW_NOTE_HEIGHT } from './chip-geometry.ts';

/** A few words next to a server's row of chips. `x` is their centre, relative to the centre of the disc. */
export interface RowNote {
  readonly text: string;
  readonly kind: 'remark' | 'conflict' | 'suspicion';
  readonly x: number;
}

interface NotedServer {
  readonly isDown: boolean;
  readonly hasForgottenCommits?: boolean;
  readonly suspicion: string;
}

/**
 * The wordings of the note on a crashed server that has forgotten its commit index, longest first. The note explains
 * why its committed entries are now drawn hollow.
 */
const FORGOTTEN_NOTES = ['on disk; commit index forgotten', 'forgot commit index'];

/**
 * Returns a stored value's version if it is worth showing: another server has a different version of the same key, or
 * of a log entry with the same label.
 */
const tellingVersion = (copy: Copy, column: StorageColumn | undefined): string | undefined =>
  copy.place.kind !== 'slot' &&
  [...(column?.cells.values() ?? [])].some(({ copies }) =>
    copies.some(
      ({ label, version }) =>
        (copy.place.kind === 'key' || label === copy.label) && version && version !== copy.version,
    ),
  )
    ? copy.version
    : undefined;

/** Returns the most important note for a server's row, aligned with the chip that it is about, or null. */
export const rowNoteOf = (
  row: { readonly x: number; readonly chips: readonly RowChip[]; readonly hasFolded: boolean },
  { hasForgottenCommits, isDown, suspicion }: NotedServer,
  columns: readonly StorageColumn[],
  { left, right }: LabelSpan,
): RowNote | null => {
  const note = (words: string, kind: RowNote['kind'], offset = 0): RowNote => {
    const [text = ''] = wrapText(words, right - left, 1).lines;
    const x = row.x + offset;
    return {
      text,
      kind,
      x: x + labelCentreWithinSpan({ left: left - x, right: right - x }, textWidth(text)),
    };
  };
  if (row.chips.some(({ isDisplaced }) => isDisplaced)) return null;
  // Replace “and” with a comma, so that the note fits the room that the node reserves.
  if (suspicion !== '') return note(suspicion.replace(' and ', ', '), 'suspicion');
  const held = row.chips.filter(({ copy, isDiscarded }) => copy && !isDiscarded);
  if (isDown) {
    const fitting = FORGOTTEN_NOTES.find((words) => textWidth(words) <= right - left);
    const words = (hasForgottenCommits && fitting) || 'on disk';
    return held.length > 0 || row.hasFolded ? note(words, 'remark') : null;
  }
  for (const { copy, place, x } of held.toReversed()) {
    const siblings = siblingChipsIn(held).filter((it) => it.place === place);
    if (siblings.length > 0) return note('concurrent', 'conflict', (x + (siblings[0]?.x ?? x)) / 2);
    const words =
      copy &&
      (copy.note ??
        tellingVersion(
          copy,
          columns.find((it) => it.place === place),
        ));
    if (words) return note(words, 'remark', x);
  }
  return null;
};

const HALF_LINE = 8;

/**
 * Returns the y of the middle of a note's line, relative to the top of its row. A note above the chips leaves room for
 * the bar that marks a conflict.
 */
export const rowNoteMiddleY = (layout: StageLayout, id: NodeId, hasChips: boolean): number => {
  const top = rowNoteTopOf(layout, id, hasChips);
  return top + (top < 0 ? ROW_NOTE_HEIGHT - HALF_LINE - 4 : HALF_LINE + 1);
};

/** Returns the boxes of the roles above small discs, which can be wider than the room that a node reserves. */
const smallRoleBoxes = (layout: StageLayout, labels: StageViewModel['labels']): readonly Box[] =>
  [...labels].flatMap(([id, { role }]) => {
    if (role === '' || layout.metrics.detail !== 'small' || layout.rowSlots?.has(id)) return [];
    const { width } = fitRoleLine(layout, id, role, '');
    const { x, y } = roleLabelPoint(layout, id, width);
    const box = boxAround({ x, y: y - HALF_LINE / 2 }, width / 2, HALF_LINE);
    return moveBox(box, layout.points.get(id) ?? ORIGIN);
  });

/** Returns whether a note fits next to its row. Only the largest nodes reserve a line for it. */
export const hasRoomForNote = (
  layout: StageLayout,
  id: NodeId,
  note: RowNote,
  labels: StageViewModel['labels'] = new Map(),
): boolean => {
  const { clients, rowSlots, metrics, points, size } = layout;
  if (metrics.detail === 'full') return true;
  const { x = 0, y = 0 } = points.get(id) ?? {};
  const centre = { x: x + note.x, y: y + rowTopOf(layout, id) + rowNoteMiddleY(layout, id, true) };
  const box = boxAround(centre, textWidth(note.text) / 2, HALF_LINE);
  const others = [...points]
    .filter(([other]) => other !== id)
    .flatMap(
      ([other, point]) =>
        clients.get(other)?.box ??
        (rowSlots?.has(other) ? serverBoxesOf(layout, other) : nodeBox(metrics, point)),
    );
  return (
    box.top >= 0 &&
    box.bottom <= size.height &&
    ![...others, ...smallRoleBoxes(layout, labels), ...(layout.reserved ?? [])].some((it) =>
      boxesOverlap(box, it),
    )
  );
};
