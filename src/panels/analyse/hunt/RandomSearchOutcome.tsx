import { describeCoverage, inconclusiveReason } from '../../../hunt/coverage.ts';
import type { HuntResult } from '../../../hunt/hunt.ts';
import { EXCEPTION } from '../../../hunt/target.ts';
import { formatCount } from '../../../kit/presentation/words.ts';
import { formatTime } from '../../../session/text/format.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import { ViolationDetails } from '../../common/ViolationDetails.tsx';
import styles from './HuntDialog.module.css';
import { searchTargetPhrase } from './hunt-form.ts';
import type { RandomSearchState } from './use-random-search.ts';

interface OutcomeProps {
  readonly protocol: Protocol;
  readonly state: RandomSearchState;
}

const triedText = ({ runs, events }: { readonly runs: number; readonly events: number }): string =>
  `${formatCount(runs, 'run')} and ${formatCount(events, 'event')}`;

const Result = ({
  protocol,
  result,
  target,
}: {
  readonly protocol: Protocol;
  readonly result: HuntResult;
  readonly target: string;
}) => {
  switch (result.kind) {
    case 'found': {
      const { scenario, sighting } = result.found;
      return (
        <>
          <p className={styles['found']}>
            {sighting.verdict === EXCEPTION
              ? `Found an exception: ${sighting.sentence}`
              : `Found, at ${formatTime(sighting.atMicros)}: ${sighting.sentence}`}
          </p>
          <ViolationDetails lines={sighting.details} />
          <p className={styles['soft']}>
            {triedText(result)} tried; shrunk to{' '}
            {formatCount(scenario.script.length, 'intervention')},{' '}
            {formatCount(scenario.nodes, 'server')} and{' '}
            {formatCount(scenario.clients.length, 'client')}.
          </p>
        </>
      );
    }
    case 'nothing found': {
      const reason = inconclusiveReason(result.coverage);
      return (
        <>
          <p>
            {reason === null
              ? `Tried ${triedText(result)}: none ${searchTargetPhrase(protocol, target)}.`
              : `Inconclusive after ${triedText(result)}. ${reason}`}
          </p>
          <p className={styles['soft']}>{describeCoverage(result.coverage).join(' ')}</p>
          <p className={styles['soft']}>
            Random search can miss a violation, so this is not a proof.
          </p>
        </>
      );
    }
    case 'cancelled':
      return <p>Stopped after {triedText(result)} without a result.</p>;
  }
};

/** Shows the progress or result of a random search. */
export const RandomSearchOutcome = ({ protocol, state }: OutcomeProps) => {
  switch (state.kind) {
    case 'idle':
      return null;
    case 'failed':
      return <p className={styles['wrong']}>{state.sentence}</p>;
    case 'over':
      return <Result protocol={protocol} result={state.result} target={state.target} />;
    case 'hunting': {
      const { progress, runsPerSecond } = state;
      if (progress === null) return <p>Starting.</p>;
      if (progress.phase === 'shrinking') {
        return (
          <>
            <progress className={styles['bar']} aria-label="Shrinking" />
            <p>
              Found after {triedText(progress)}. Shrinking:{' '}
              {formatCount(progress.best.scenario.script.length, 'intervention')},{' '}
              {formatCount(progress.best.scenario.nodes, 'server')}, after{' '}
              {formatCount(progress.replays, 'replay')}.
            </p>
          </>
        );
      }
      return (
        <>
          <progress
            className={styles['bar']}
            aria-label="Runs tried"
            value={progress.runs}
            max={progress.seeds}
          />
          <p>
            {triedText(progress)}
            {runsPerSecond !== null && `, ${formatCount(runsPerSecond, 'run')} per second`}
          </p>
        </>
      );
    }
  }
};
