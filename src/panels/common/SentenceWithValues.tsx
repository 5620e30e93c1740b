import { memo } from 'react';
import { useProseSegments } from '../../session/view/use-prose-segments.ts';
import { markValues } from '../../ui/translation/mark-values.tsx';

/**
 * Renders a sentence about the run. Values that the user wrote are marked up, so that browsers do not translate them
 * and they keep their direction of writing.
 */
export const SentenceWithValues = memo(({ text }: { readonly text: string }) =>
  markValues(useProseSegments(text)),
);
