import { useCallback, useMemo, useState } from 'react';
import { count } from '../../../check/describe.ts';
import type { Criterion } from '../../../check/judge.ts';
import { countOutcomes, formatOutcomes } from '../../../check/metrics/outcome-counts.ts';
import { hashOf } from '../../../sim/run/fingerprint.ts';
import { Button } from '../../../ui/Button.tsx';
import { Dialog } from '../../../ui/Dialog.tsx';
import { useAsync } from '../../common/use-async.ts';
import { useProblemDraft } from '../typed-problem/use-problem.ts';
import { ConsistencyCriteriaVerdicts } from './ConsistencyCriteriaVerdicts.tsx';
import { HistoryChart } from './HistoryChart.tsx';
import { HistoryChecker } from './HistoryChecker.tsx';
import { counterexampleIn } from './judge-recorded.ts';
import styles from './RecordedHistory.module.css';
import { recordedChart } from './recorded-bars.ts';
import {
  checkWeakerCriteriaInWorker,
  type OpenedHistory,
  useRecordedHistory,
} from './recorded-store.ts';

const Recording = (opened: Extract<OpenedHistory, { kind: 'history' }>) => {
  const { history, notRead, text, verdict } = opened;
  const [chosen, choose] = useState<Criterion>('linearizable');
  const weaker = useAsync(
    useCallback((signal) => checkWeakerCriteriaInWorker(text, signal), [text]),
  );
  const verdicts = { ...weaker.value, linearizable: verdict };
  const shown = verdicts[chosen];
  const chart = useMemo(() => recordedChart(history, counterexampleIn(shown)), [history, shown]);
  const { clients, left } = chart;
  const [before, after] = left;
  return (
    <>
      <ConsistencyCriteriaVerdicts
        read={opened}
        verdicts={verdicts}
        chosen={chosen}
        onChoose={choose}
      />
      <p className={styles['about']}>
        {count(history.length, 'operation')} by {count(clients.length, 'client')}:{' '}
        {formatOutcomes(countOutcomes(history))}.
        {before + after > 0 && ` ${before} earlier and ${after} later operations are not drawn.`}
        {notRead.map(({ lines, reason }) => ` ${count(lines.length, 'line')} not read: ${reason}.`)}
        {weaker.error && ` The other criteria could not be checked: ${weaker.error}`}
      </p>
      <HistoryChart chart={chart} />
    </>
  );
};

const Typed = ({ opened }: { readonly opened: OpenedHistory }) => {
  const [problem, setProblem] = useProblemDraft(`history.${hashOf(opened.text)}`, opened.text);
  return (
    <>
      {problem.text !== opened.text && (
        <Button onClick={() => setProblem({ text: opened.text })}>
          Discard your edits to this file
        </Button>
      )}
      <HistoryChecker problem={problem} onChange={setProblem} />
    </>
  );
};

/** A dialog that shows a history's verdicts and its operations as bars, without a cluster. */
const RecordedHistory = () => {
  const opened = useRecordedHistory((state) => state.opened);
  if (opened === null) return null;
  return (
    <Dialog roomy title={opened.name} onClose={() => useRecordedHistory.setState({ opened: null })}>
      {opened.kind === 'typed' ? (
        <Typed opened={opened} />
      ) : (
        <Recording key={opened.text} {...opened} />
      )}
    </Dialog>
  );
};

export default RecordedHistory;
