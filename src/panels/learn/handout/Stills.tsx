import type { ReactNode } from 'react';
import { hasCases, hasFreeActions } from '../../../protocols/free-play.ts';
import type { LastClusters } from '../../../session/lecture/last-clusters.ts';
import type { LastRun } from '../../../session/lecture/last-run.ts';
import { SessionProvider } from '../../../session/store.ts';
import { modifiedText } from '../../../session/text/disabled-rules.ts';
import { isWaitTab } from '../../../session/view/wait-tab.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import { lazyComponent } from '../../../ui/lazy-component.tsx';
import { Prose } from '../../common/Prose.tsx';
import { FixedSubject } from '../../run/caption/FixedSubject.tsx';
import { LinkedText } from '../../run/caption/LinkedText.tsx';
import { ActionTable } from '../../run/pair/ActionTable.tsx';
import frame from '../course/Frame.module.css';
import { growToFit } from './grow-to-fit.ts';
import styles from './Handout.module.css';
import { Answers, Questions } from './Predictions.tsx';

const CasesStill = lazyComponent(async () => (await import('./CasesStill.tsx')).CasesStill);
const DiagramStill = lazyComponent(async () => (await import('./DiagramStill.tsx')).DiagramStill);
const ListingStill = lazyComponent(async () => (await import('./ListingStill.tsx')).ListingStill);
const WaitView = lazyComponent(
  async () => (await import('../../inspect/wait/WaitView.tsx')).WaitView,
);
const PairWaits = lazyComponent(
  async () => (await import('../../run/pair/PairWaits.tsx')).PairWaits,
);

/** The page's pictures, which draw whichever session they are in. */
export interface HandoutPictures {
  readonly stage: (seating?: readonly NodeId[]) => ReactNode;
  readonly figure: ReactNode;
}

interface PicturesProps {
  readonly pictures: HandoutPictures;
}

const ignore = (): void => {};

const OpenView = ({ diagram, pictures, view }: LastRun & PicturesProps) => {
  const { sideView } = view.store.getState();
  const run = view.playback.theRun();
  if (diagram) return <DiagramStill run={run} times={diagram} />;
  if (sideView === 'experiments') return null;
  if (sideView === 'algorithm' && run.protocol.algorithm) return <ListingStill run={run} />;
  if (isWaitTab(sideView))
    return (
      <div className={styles['whole']} inert>
        <WaitView onClose={ignore} />
      </div>
    );
  return (
    <div ref={growToFit} className={styles['figure']} inert>
      {pictures.figure}
    </div>
  );
};

/** A run's questions, cluster, open view, caption and answers. A table without a played case stands alone. */
export const RunStill = (props: LastRun & PicturesProps) => {
  const { caption, pictures, predictions, question, subject, view } = props;
  const { protocol, scenario } = view.playback.theRun();
  const hasTable =
    view.store.getState().sideView === 'what-if' && hasCases(protocol, scenario, true);
  const modified = modifiedText(protocol, scenario);
  return (
    <SessionProvider value={view}>
      <FixedSubject subject={subject} />
      {modified && <p className={frame['note']}>{modified}</p>}
      {question && predictions.length === 0 && <p>{question}</p>}
      <Questions predictions={predictions} />
      {(!hasTable || hasFreeActions(scenario)) && (
        <div className={styles['stage']} inert>
          {pictures.stage()}
        </div>
      )}
      {hasTable ? <CasesStill {...{ protocol, scenario }} /> : <OpenView {...props} />}
      {caption !== '' && (
        <p className={styles['caption']}>
          <LinkedText text={caption} isPlain />
        </p>
      )}
      <Answers predictions={predictions} />
    </SessionProvider>
  );
};

/** Two clusters side by side. A pair adds its table, and its waits take the clusters' place. */
export const ClustersStill = ({
  caption,
  pictures,
  rows,
  sides,
  waitRow,
}: LastClusters & PicturesProps) => {
  const titles = sides.map(({ title }) => title);
  return (
    <>
      {waitRow ? (
        <div className={styles['whole']} inert>
          <PairWaits
            row={waitRow}
            sessions={sides.map(({ view }) => view)}
            titles={titles}
            onClose={ignore}
            onGoBack={ignore}
            onOpenAlone={ignore}
          />
        </div>
      ) : (
        <div className={styles['sides']}>
          {[...sides.entries()].map(([side, { caption, seating, subject, title, view }]) => (
            <SessionProvider key={side} value={view}>
              <FixedSubject subject={subject} />
              <div>
                <b>{title}</b>
                <div className={styles['stage']} inert>
                  {pictures.stage(seating)}
                </div>
                <p>
                  <LinkedText text={caption} isPlain />
                </p>
              </div>
            </SessionProvider>
          ))}
        </div>
      )}
      {rows.length > 0 && <ActionTable titles={titles} rows={rows} />}
      <p className={styles['caption']}>
        <Prose text={caption} />
      </p>
    </>
  );
};
