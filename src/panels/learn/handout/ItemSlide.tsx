import { type ReactNode, useCallback } from 'react';
import type { Item } from '../../../course/items/item.ts';
import { loadItem } from '../../../course/load-course.ts';
import { type FinalItemView, loadFinalItemView } from '../../../session/lecture/final-item-view.ts';
import { shareUrl, usePublicSite } from '../../../session/routing/public-site.ts';
import { lazyComponent } from '../../../ui/lazy-component.tsx';
import { useAsync } from '../../common/use-async.ts';
import frame from '../course/Frame.module.css';
import { Problem } from '../course/Frame.tsx';
import { ExerciseStill } from './ExerciseStill.tsx';
import styles from './Handout.module.css';
import { Sheet } from './Sheet.tsx';
import { ClustersStill, type HandoutViews, RunStill } from './Stills.tsx';

const ComparisonStill = lazyComponent(
  async () => (await import('./ComparisonStill.tsx')).ComparisonStill,
);
const DesignStill = lazyComponent(async () => (await import('./DesignStill.tsx')).DesignStill);
const RolePlayStill = lazyComponent(
  async () => (await import('./RolePlayStill.tsx')).RolePlayStill,
);

const INVITATIONS: Readonly<Record<Item['kind'], string>> = {
  story: 'Open this in the simulator',
  chapter: 'Read this chapter',
  lesson: 'Read this section of a chapter',
  exercise: 'Solve this exercise and check your answer',
  check: 'Take this quiz',
  challenge: 'Try this challenge',
  design: 'Solve this design problem on the map',
  'role-play': 'Take this server’s decisions',
  lab: 'Write the code for this lab',
  comparison: 'Step through this comparison',
  sweep: 'Run this sweep to see its chart',
};

/**
 * The length of the longest URL that is printed as text, since nobody would type a longer one from paper. A PDF still
 * has the clickable link.
 */
const MAX_PRINTED_CHARACTERS = 120;

const ItemAddress = ({ address, kind, topic }: Item) => {
  const url = shareUrl(address, usePublicSite().site);
  return (
    <p className={frame['note']}>
      {topic !== '' && `${topic} · `}
      <a href={url}>{INVITATIONS[kind]}</a>
      {url.length <= MAX_PRINTED_CHARACTERS && <span className={styles['url']}>: {url}</span>}
    </p>
  );
};

const Picture = ({
  heading,
  last,
  views,
}: {
  readonly heading: ReactNode;
  readonly last: FinalItemView;
  readonly views: HandoutViews;
}) => {
  switch (last.kind) {
    case 'run':
      return <RunStill {...{ ...last, heading, views }} />;
    case 'clusters':
      return <ClustersStill {...{ ...last, heading, views }} />;
    case 'comparison':
      return (
        <>
          {heading}
          <ComparisonStill spec={last.spec} />
        </>
      );
    case 'design':
      return (
        <>
          {heading}
          <DesignStill {...last.linked} />
        </>
      );
    case 'role-play':
      return <RolePlayStill heading={heading} decisions={last.decisions} />;
    case 'exercise':
      return (
        <>
          {heading}
          <ExerciseStill questions={last.questions} />
        </>
      );
  }
};

interface ItemSlideProps {
  readonly number: number;
  readonly link: string;
  readonly title: string;
  readonly views: HandoutViews;
}

/** An item of a handout: its steps, questions and pictures, and its link. */
export const ItemSlide = ({ link, number, views, title }: ItemSlideProps) => {
  const { value: item, error } = useAsync(
    useCallback(() => loadItem({ link, title }), [link, title]),
  );
  const last = useAsync(
    useCallback(async (signal) => item && loadFinalItemView(item, signal), [item]),
  );
  const problem = error ?? last.error;
  return (
    <Sheet number={number} title={item?.title ?? title}>
      {(heading) => (
        <>
          {last.value ? <Picture last={last.value} {...{ heading, views }} /> : heading}
          <Problem text={problem && `This slide cannot be shown. ${problem}`} />
          {last.value === undefined && problem === undefined && (
            <p className={`${frame['note']} ${styles['waiting']}`} data-loading>
              Drawing the picture…
            </p>
          )}
          {item && <ItemAddress {...item} />}
        </>
      )}
    </Sheet>
  );
};
