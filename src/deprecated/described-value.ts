import type { NodeDescription } from '../sim/protocol/descriptions.ts';

/** Returns a key's value from the text of a description. */
export const describedValue = ({ items, value }: NodeDescription, key: string): string | null => {
  const item = (items ?? value.split(' ')).find((each) => each.startsWith(`${key}=`));
  return item?.slice(key.length + 1) ?? null;
};
