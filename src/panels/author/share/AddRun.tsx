import { useCallback } from 'react';
import type { LinkContent } from '../../../session/routing/address.ts';
import { useSession } from '../../../session/store.ts';
import { useAsync } from '../../common/use-async.ts';
import { AddToMenu, type SlidePart } from './AddToMenu.tsx';
import { listAssignmentChoices } from './assignment-choices.ts';
import { lectureItem, PARTS, type Part, partOf } from './lecture-item.ts';
import type { LinkStart } from './share-link.ts';

interface AddRunProps {
  readonly start: LinkStart;
  readonly content: LinkContent;
}

/** Adds the open run, or a part of it, to a lecture or an assignment. */
export const AddRun = ({ start, content }: AddRunProps) => {
  const protocol = useSession(({ run }) => run?.protocol);
  const scenario = useSession(({ run }) => run?.scenario);
  const part = useSession((state) => partOf(state, start));
  const { value: assignments } = useAsync(
    useCallback(
      async () => protocol && scenario && listAssignmentChoices({ protocol, scenario }),
      [protocol, scenario],
    ),
  );
  const offer = (each: Part): SlidePart => ({
    ...PARTS[each],
    itemNow: (previous) => lectureItem(each, content, previous),
  });
  const others = (['from-now', 'still'] as const).filter((each) => each !== part);
  return (
    <AddToMenu
      similarTo={`#/${protocol?.id}`}
      parts={[offer(part), ...others.map(offer)]}
      assignments={assignments}
    />
  );
};
