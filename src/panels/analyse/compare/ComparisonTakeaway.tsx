import { storyOf } from '../../../compare/runs/setup.ts';
import { comparisonHash, replicationComparison } from '../../../compare/table/address.ts';
import type { ComparisonSpec } from '../../../compare/table/comparison.ts';
import { replicationTour, sceneOf } from '../../../compare/table/replication.ts';
import { standalone } from '../../../standalone/page.ts';
import styles from './SideBySide.module.css';

/**
 * The conclusion of a comparison, with a link to the tour "Four ways to replicate". Inside that tour, it links to each
 * of its scenes.
 */
export const ComparisonTakeaway = ({ order }: { readonly order: ComparisonSpec }) => {
  const scene = sceneOf(order);
  return (
    <div className={styles['takeaway']}>
      <p>{(scene ?? storyOf(order))?.takeaway}</p>
      {!standalone && (
        <nav aria-label="Four ways to replicate">
          {scene === undefined ? (
            <a href={comparisonHash(replicationComparison())}>Four ways to replicate</a>
          ) : (
            replicationTour.scenes.map(({ story, title }, index) => (
              <a
                key={story}
                href={comparisonHash(replicationComparison(story))}
                aria-current={story === scene.story && 'step'}
              >
                {index + 1}. {title}
              </a>
            ))
          )}
        </nav>
      )}
    </div>
  );
};
