import { type ReactNode, useCallback, useMemo, useState } from 'react';
import { useStore } from 'zustand';
import type { OpenedComparison } from '../../../session/comparison/open-comparison.ts';
import { linkToComparison } from '../../../session/comparison/page-comparison.ts';
import type { RunComparison } from '../../../session/state.ts';
import { lazyComponent } from '../../../ui/lazy-component.tsx';
import type { SharedPage } from './SharePage.tsx';
import { SharePageButton } from './SharePageButton.tsx';
import { stagePicture } from './shared-picture.ts';

const PrintPreview = lazyComponent(
  async () => (await import('../print/PrintPreview.tsx')).PrintPreview,
);

const loadPages = async (title: string, { player }: OpenedComparison, signal: AbortSignal) =>
  (await import('../print/export/two-clusters.ts')).loadComparisonPrintout(title, player, signal);

interface ShareComparisonProps {
  readonly comparison: RunComparison;
  readonly opened: OpenedComparison;
  readonly title: string;
}

const sharedPageOf = (
  { comparison, opened, title }: ShareComparisonProps,
  index: number,
): SharedPage | null => {
  const start = linkToComparison(comparison, opened, 'start');
  const moment = linkToComparison(comparison, opened, 'moment');
  if (start.kind !== 'link' || moment.kind !== 'link') return null;
  const whole = { hash: start.hash, plays: 'both runs from the start', title };
  const changed = opened.player.sides[1];
  return {
    title,
    hash: moment.hash,
    fitsInFile: true,
    picture: changed && stagePicture(changed.session),
    parts: [
      { ...whole, choice: 'moment', opens: `both runs at step ${index + 1}` },
      { ...whole, choice: 'start', opens: 'both runs at their first step' },
    ],
  };
};

/** The Share button of two runs side by side. It renders nothing if the runs are too long for a link. */
export const ShareComparison = ({
  comparison,
  opened,
  stage,
  title,
}: ShareComparisonProps & { readonly stage: ReactNode }) => {
  const [showsSlides, setShowsSlides] = useState(false);
  const load = useCallback(
    (signal: AbortSignal) => loadPages(title, opened, signal),
    [title, opened],
  );
  const index = useStore(opened.player.store, (state) => state.index);
  const page = useMemo(
    () => sharedPageOf({ comparison, opened, title }, index),
    [comparison, opened, title, index],
  );
  if (page === null) return null;
  const pageNow = (): SharedPage => {
    opened.player.pause();
    return { ...page, onSlides: () => setShowsSlides(true) };
  };
  return (
    <>
      <SharePageButton keepsAddress pageNow={pageNow} />
      {showsSlides && (
        <PrintPreview load={load} stage={() => stage} onClose={() => setShowsSlides(false)} />
      )}
    </>
  );
};
