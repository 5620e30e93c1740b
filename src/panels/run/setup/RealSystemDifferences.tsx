import {
  describeDifferences,
  describeEvidence,
  systemNotesOf,
} from '../../../scenario/real-system-notes.ts';
import { findSystem } from '../../../scenario/real-systems.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import styles from './SetupRow.module.css';

/**
 * For a scenario that models a real system such as etcd, says what the model leaves out and how it was checked. Renders
 * nothing for any other scenario.
 */
export const RealSystemDifferences = ({ scenario }: { readonly scenario: Scenario }) => {
  const system = findSystem(scenario.protocol, scenario.freePlay?.system);
  if (system === undefined) return null;
  const title = `Differences from ${system.name}`;
  return (
    <div className={styles['system']} role="group" aria-label={title}>
      <span className={styles['label']}>{title}</span>
      <p>
        Left out: {systemNotesOf(system).omits} {describeDifferences(system)}
      </p>
      <p>{describeEvidence(system)}</p>
    </div>
  );
};
