import { memo } from 'react';
import { useProseSegments } from '../../session/view/use-prose-segments.ts';
import { markValues } from '../../ui/translation/mark-values.tsx';

/** Renders a sentence about the run, with markup around the values that the user typed. */
export const StageSentence = memo(({ text }: { readonly text: string }) =>
  markValues(useProseSegments(text)),
);
