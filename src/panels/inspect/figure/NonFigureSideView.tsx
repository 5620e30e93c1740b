import type { MouseEvent, ReactNode } from 'react';
import type { Chart } from '../../../kit/statechart/load-charts.ts';
import type { SideViewTab } from '../../../session/state.ts';
import { useContextSession } from '../../../session/store.ts';
import { isWaitTab } from '../../../session/view/wait-tab.ts';
import type { Run } from '../../../sim/run/run.ts';
import { Button } from '../../../ui/Button.tsx';
import { lazyComponent } from '../../../ui/lazy-component.tsx';
import { TryThisMenu } from '../../run/free-play/TryThisMenu.tsx';
import styles from './SideView.module.css';

const AlgorithmView = lazyComponent(
  async () => (await import('../algorithm/AlgorithmView.tsx')).AlgorithmView,
);
const StatesView = lazyComponent(async () => (await import('../states/StatesView.tsx')).StatesView);
const LogsPanel = lazyComponent(async () => (await import('./logs/LogsPanel.tsx')).default);
const WhatIfView = lazyComponent(
  async () => (await import('../../run/what-if/WhatIfView.tsx')).WhatIfView,
);
const WaitView = lazyComponent(
  async () => (await import('../wait/RequestWaitView.tsx')).RequestWaitView,
);

interface NonFigureSideViewProps {
  readonly run: Run;
  /**
   * The view that the user has chosen. `active` is the tab that is highlighted for it, which can differ: a request's
   * wait, for example, appears under the Messages tab.
   */
  readonly chosen: SideViewTab;
  readonly active: SideViewTab;
  readonly charts: readonly Chart[];
  readonly hasAlgorithm: boolean;
  readonly courseEntry: ReactNode;
  readonly onReplace: (view: SideViewTab, event: MouseEvent) => void;
}

/**
 * Renders the side view's content for the tabs that are not figures, such as Try this, What if, States and Algorithm.
 */
export const NonFigureSideView = ({
  active,
  charts,
  chosen,
  courseEntry,
  hasAlgorithm,
  onReplace,
  run,
}: NonFigureSideViewProps) => {
  const session = useContextSession();
  return (
    <>
      {active === 'experiments' && (
        <TryThisMenu protocol={run.protocol} scenario={run.scenario} courseEntry={courseEntry} />
      )}
      {chosen === 'logs' && (
        <>
          <div className={styles['scroller']}>
            <LogsPanel />
          </div>
          <div className={styles['footer']}>
            <Button
              variant="link"
              onClick={() => session.chooseSideView(active === 'logs' ? 'figure' : active)}
            >
              Show the figure
            </Button>
          </div>
        </>
      )}
      {active === 'what-if' && <WhatIfView protocol={run.protocol} scenario={run.scenario} />}
      {isWaitTab(chosen) && <WaitView onClose={(event) => onReplace('messages', event)} />}
      {active === 'states' && <StatesView run={run} charts={charts} hasAlgorithm={hasAlgorithm} />}
      {active === 'algorithm' && (
        <div className={styles['scroller']}>
          <AlgorithmView />
        </div>
      )}
    </>
  );
};
