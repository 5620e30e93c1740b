import type { NodeDescription } from '../sim/protocol/descriptions.ts';

/** Returns a key's value in a description: from its `replica` if that lists pairs, and otherwise from its text. */
export const describedValue = (
  { items, replica, value }: NodeDescription,
  key: string,
): string | null => {
  const pair: unknown =
    Array.isArray(replica) && replica.find((each) => Array.isArray(each) && each[0] === key);
  if (Array.isArray(pair) && typeof pair[1] === 'string') return pair[1];
  const item = (items ?? value.split(' ')).find((each) => each.startsWith(`${key}=`));
  return item?.slice(key.length + 1) ?? null;
};
