import { useState } from 'react';
import { useCourseContext } from '../../../session/course/context.ts';
import { readWorkTable } from '../../../session/course/storage.ts';
import { useIsPresentedOrEmbedded } from '../../../session/page/layout.ts';
import { lazyComponent } from '../../../ui/lazy-component.tsx';

const ContinueCard = lazyComponent(
  async () => (await import('../../learn/course/ContinueCard.tsx')).ContinueCard,
);

const hasStudied = (): boolean =>
  useCourseContext.getState().scope === '' &&
  readWorkTable('results').size + readWorkTable('unfinished').size > 0;

/** Shows a returning student the card that continues the course. A first visit loads none of the course's code. */
export const ContinueCourseSlot = () => {
  const [isReturning] = useState(hasStudied);
  const hasAudience = useIsPresentedOrEmbedded();
  return isReturning && !hasAudience && <ContinueCard />;
};
