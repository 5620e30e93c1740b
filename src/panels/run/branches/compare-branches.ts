import type { Branch } from '../../../session/branches/branches.ts';
import { currentBranch } from '../../../session/branches/branches.ts';
import { pageSession } from '../../../session/store.ts';
import { comparisonEndMicros } from '../../analyse/comparison/compare-rule.ts';

const goTo = (branch: number, micros: number): void => {
  pageSession.switchTo(branch);
  pageSession.seekTo(micros);
};

/** Opens the current branch beside another one. */
export const compareWithBranch = (other: Branch): void => {
  const { run } = pageSession.store.getState();
  if (run === null) return;
  const tree = pageSession.treeNow();
  const shown = currentBranch(tree);
  const played = Math.max(run.nowMicros, run.knownUntilMicros);
  const untilMicros = Math.max(
    comparisonEndMicros(shown.scenario, played),
    comparisonEndMicros(other.scenario, played),
  );
  pageSession.compare({
    title: `${shown.name} and ${other.name}`,
    about: 'Two branches of one run.',
    protocol: run.protocol,
    sides: [
      { label: shown.name, scenario: shown.scenario, open: (micros) => goTo(shown.id, micros) },
      { label: other.name, scenario: other.scenario, open: (micros) => goTo(other.id, micros) },
    ],
    untilMicros,
  });
};
