import { useState } from 'react';
import { useCourseContext } from '../../../session/course/context.ts';
import { readTable } from '../../../session/course/storage.ts';
import { useHasAudience } from '../../../session/page/layout.ts';
import { lazyComponent } from '../../../ui/lazy-component.tsx';

const ContinueCard = lazyComponent(
  async () => (await import('../../learn/course/ContinueCard.tsx')).ContinueCard,
);

const hasStudied = (): boolean =>
  useCourseContext.getState().scope === '' &&
  readTable('results').size + readTable('unfinished').size > 0;

/** Offers Continue to a returning student. A first visit loads none of the course. */
export const ContinueSlot = () => {
  const [isReturning] = useState(hasStudied);
  const hasAudience = useHasAudience();
  return isReturning && !hasAudience && <ContinueCard />;
};
