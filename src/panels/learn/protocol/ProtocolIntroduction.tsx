import { useCallback } from 'react';
import { ErrorMessage } from '../../common/ErrorMessage.tsx';
import { useAsync } from '../../common/use-async.ts';
import { type ChapterViews, FigurePlayer } from '../chapter/LiveFigure.tsx';
import { loadIntroduction } from './load-introduction.ts';

interface ProtocolIntroductionProps {
  readonly protocol: string;
  readonly views: ChapterViews;
}

/** A protocol's introductory story as a live figure. */
export const ProtocolIntroduction = ({ views, protocol }: ProtocolIntroductionProps) => {
  const { value, error } = useAsync(useCallback(() => loadIntroduction(protocol), [protocol]));
  if (error !== undefined) return <ErrorMessage text={error} />;
  return value && <FigurePlayer {...value} views={views} isAnimated />;
};
