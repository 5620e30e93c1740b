import { type Item, isOwnLink } from './items/item.ts';
import type { ItemWork, StudentWork } from './work.ts';

const isOwnKeyOf = (kind: string, key: string): boolean =>
  new RegExp(`^${kind}/[\\da-f]{8}$`).test(key);

/**
 * The key of a lecturer's own item comes from its title. This gives work that no item claims to the item that it
 * was for: a story's by the text of its questions, a challenge's or lab's if only one can be meant, and a
 * challenge's if its moves win.
 */
export const withRenamedWork = async (
  items: readonly Item[],
  work: StudentWork,
): Promise<StudentWork> => {
  const unclaimed = new Map(
    Object.entries(work).filter(([key]) => !items.some((item) => item.key === key)),
  );
  const renamed = items.filter(({ address, key }) => isOwnLink(address) && work[key] === undefined);
  const belongsTo = async (
    item: Item,
    key: string,
    { answers = [], code, moves }: ItemWork,
  ): Promise<boolean> => {
    if (item.kind === 'story')
      return (
        key.startsWith('story/') &&
        answers.some(({ question }) => item.questions.includes(question))
      );
    if (!isOwnKeyOf(item.kind, key) || (moves ?? code) === undefined) return false;
    const isOnlyItem = renamed.filter(({ kind }) => kind === item.kind).length === 1;
    const isOnlyWork =
      [...unclaimed.keys()].filter((each) => isOwnKeyOf(item.kind, each)).length === 1;
    if (isOnlyItem && isOnlyWork) return true;
    return moves !== undefined && (await item.mark?.({ moves }))?.[0]?.score === 1;
  };
  const moved = { ...work };
  for (const item of renamed) {
    for (const [key, each] of unclaimed) {
      if (!(await belongsTo(item, key, each))) continue;
      moved[item.key] = each;
      delete moved[key];
      unclaimed.delete(key);
      break;
    }
  }
  return moved;
};
