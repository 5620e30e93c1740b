import {
  formatCount,
  formatTruncatedList,
  type PartitionAvailability,
} from '../../../kit/internal.ts';

const MAX_NAMED_KEYS = 4;
const MAX_BRIEF_LENGTH = 12;

const nounFor = ({ length }: readonly string[]): string => (length === 1 ? 'key' : 'keys');

/** Words a partly available side by the keys that it `serves`: `can commit only keys b, c`. Without keys, returns `general`. */
export const nameServedKeys = (
  general: PartitionAvailability,
  verb: string,
  keys: readonly string[] | undefined,
  serves: (key: string) => boolean,
): PartitionAvailability => {
  if (!keys?.length) return general;
  const sorted = keys.toSorted();
  const servedKeys = sorted.filter(serves);
  const [served, others] = [servedKeys, sorted.filter((key) => !servedKeys.includes(key))].map(
    (list) => formatTruncatedList(list, MAX_NAMED_KEYS),
  );
  const briefs = served
    ? [`serves ${served}`, `only ${served}`]
    : [`${others} blocked`, `not ${others}`];
  const some = others ? `only ${formatCount(servedKeys.length, 'key')}` : 'all keys';
  return {
    ...general,
    servedKeys,
    text: served
      ? `can ${verb} ${others && 'only '}${nounFor(servedKeys)} ${served}`
      : `cannot ${verb} ${nounFor(sorted)} ${others}`,
    unableTo: served ? undefined : `${verb} ${nounFor(sorted)} ${others}`,
    brief: briefs.find(({ length }) => length <= MAX_BRIEF_LENGTH) ?? (served ? some : 'blocked'),
  };
};
