/*
 * Each item's score is also a SCORM objective. A visit on another device replaces the whole of `suspend_data`,
 * but only the objectives that it has raised.
 */
import { formatPoints } from '../progress.ts';
import type { ItemScores } from './saved-state.ts';

/** Reads an element by its name after `cmi.`. */
type Read = (name: string) => string;

/** May follow an ID, and is no part of it. */
export const ID_PADDING = '~';

/** Reads the scores that a platform holds, or returns null if it keeps no objectives. */
export const readObjectives = (read: Read): ItemScores | null =>
  read('objectives._children').includes('score')
    ? new Map(
        Array.from({ length: Number(read('objectives._count')) }, (_, index) => [
          read(`objectives.${index}.id`).replace(ID_PADDING, '') || `unused-${index}`,
          Math.round(Number(read(`objectives.${index}.score.raw`)) * 100) / 10_000,
        ]),
      )
    : null;

/** Returns the elements that record what has risen above `saved`. Every visit gives an item the same index. */
export const objectiveElements = (
  saved: ItemScores,
  scores: ItemScores,
): Record<string, string> => {
  const ids = [...new Set([...saved.keys(), ...scores.keys()])];
  const hasRisen = (id: string): boolean =>
    Number((scores.get(id) ?? 0).toFixed(4)) > (saved.get(id) ?? 0);
  const elements: Record<string, string> = {};
  // SCORM allows no gap in the indices.
  for (const [index, id] of ids.slice(0, ids.findLastIndex(hasRisen) + 1).entries()) {
    if (!saved.has(id)) elements[`objectives.${index}.id`] = id;
    if (hasRisen(id))
      elements[`objectives.${index}.score.raw`] = formatPoints((scores.get(id) ?? 0) * 100);
  }
  return elements;
};
