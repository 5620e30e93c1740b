import { choiceParameter, majorityOf, type ParameterValue } from '../../../kit/internal.ts';

/** The quorum sizes of classic and fast rounds. */
export interface FastQuorums {
  readonly classic: number;
  readonly fast: number;
}

/** The parameter that selects the sizes for `fastQuorums`. */
export const fastQuorumParameter = choiceParameter({
  label: 'Quorum sizes',
  explanation:
    'Any two fast quorums and a classic quorum must share an acceptor. Larger classic quorums allow smaller fast quorums.',
  choices: {
    majority: 'Classic: a majority; fast: three quarters',
    equal: 'Both: more than two thirds',
  },
});

/** Returns sizes with which any two fast quorums and a classic quorum intersect. */
export const fastQuorums = (acceptors: number, choice: ParameterValue | undefined): FastQuorums => {
  if (choice !== 'equal')
    return { classic: majorityOf(acceptors), fast: Math.ceil((3 * acceptors) / 4) };
  const size = Math.floor((2 * acceptors) / 3) + 1;
  return { classic: size, fast: size };
};
