import { type ShortMachine, shortMachineAddress } from '../../../protocols/short-machines.ts';
import styles from './AlgorithmView.module.css';

interface ChangeAlgorithmHintProps {
  readonly hasFormulas: boolean;
  readonly shortMachine: ShortMachine | undefined;
}

/** The line below the pseudocode that says how to change the algorithm. */
export const ChangeAlgorithmHint = ({ hasFormulas, shortMachine }: ChangeAlgorithmHintProps) => (
  <p className={styles['invitation']}>
    {!(hasFormulas && shortMachine) && 'What if a line were different? '}
    {hasFormulas && (
      <>
        Change any <span>boxed formula</span>
        {shortMachine && ', or '}
      </>
    )}
    {shortMachine && (
      <a href={shortMachineAddress(shortMachine)}>
        {hasFormulas ? 'edit' : 'Edit'} a short version as code
      </a>
    )}
    .
  </p>
);
