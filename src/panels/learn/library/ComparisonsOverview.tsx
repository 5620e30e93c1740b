import { useStore } from 'zustand';
import { storyList } from '../../../compare/runs/story.ts';
import {
  type ComparisonView,
  comparisonHash,
  defaultComparison,
  TOUR_ADDRESS,
} from '../../../compare/table/address.ts';
import type { ComparisonSpec } from '../../../compare/table/comparison.ts';
import { replicationTour } from '../../../compare/table/replication.ts';
import { createGlobalStore } from '../../../runtime/stores.ts';
import { findPairAddress } from '../../../scenario/pairable.ts';
import { PREPARED_PAIRS, pairAddress } from '../../../scenario/prepared-pairs.ts';
import { goTo } from '../../../session/routing/opening.ts';
import { Button } from '../../../ui/Button.tsx';
import { Select } from '../../../ui/Select.tsx';
import { MeasuredComparisonTable } from '../../analyse/compare/MeasuredComparisonTable.tsx';
import { isComparable, protocolCatalogue } from '../../common/catalogue.ts';
import styles from './ComparisonsOverview.module.css';
import { ScenarioCard } from './ScenarioCard.tsx';

const protocols = protocolCatalogue
  .filter(isComparable)
  .map(({ id, title }) => ({ value: id, label: title }));
const stories = storyList().map(({ id, title }) => ({ value: id, label: title }));

/**
 * The chosen protocols, fault and seeds. They are stored outside the page, so that Back from a run returns to the same
 * table.
 */
const choice = createGlobalStore<ComparisonView>(() =>
  defaultComparison('leader-cut-off', [{ protocol: 'raft' }, { protocol: 'dynamo' }]),
);

const change = (changes: Partial<ComparisonSpec>): void =>
  choice.setState(({ order }) => ({ order: { ...order, ...changes } }));

/** The first page of Comparisons: the prepared pairs, and any two protocols with their measured table. */
export const ComparisonsOverview = () => {
  const shown = useStore(choice);
  const { contenders, story } = shown.order;
  const ids = contenders.map(({ protocol }) => protocol);
  const pair = findPairAddress(ids);
  return (
    <div className={styles['page']}>
      <section className={styles['cards']} aria-label="Prepared comparisons">
        {PREPARED_PAIRS.map((each) => (
          <ScenarioCard
            key={each.id}
            href={pairAddress(each)}
            title={each.title}
            summary={each.summary}
          />
        ))}
        <ScenarioCard
          href={TOUR_ADDRESS}
          title={replicationTour.title}
          summary="Four clusters get the same write and faults. What do more messages buy?"
        />
      </section>
      <div className={styles['choice']}>
        <h2>Compare any two</h2>
        {['First protocol', 'Second protocol'].map((label, index) => (
          <Select
            key={label}
            label={label}
            choices={protocols.filter(({ value }) => value !== ids[1 - index])}
            value={ids[index] ?? ''}
            onChange={(protocol) => change({ contenders: contenders.with(index, { protocol }) })}
          />
        ))}
        <Button variant="accent" onClick={() => goTo(pair ?? comparisonHash(shown))}>
          {pair ? 'Open as a pair' : 'Show side by side'}
        </Button>
      </div>
      <MeasuredComparisonTable shown={shown} onSeeds={(seeds) => change({ seeds })}>
        <Select
          label="Fault"
          choices={stories}
          value={story}
          onChange={(id) => change({ story: id })}
        />
      </MeasuredComparisonTable>
    </div>
  );
};
