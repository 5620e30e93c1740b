import { useMemo } from 'react';
import { CRITERIA } from '../../../check/judge.ts';
import type { HistoryRead } from '../../../check/recorded/read-history.ts';
import { PictureView } from '../typed-problem/PictureView.tsx';
import { ConsistencyCriteriaVerdicts } from './ConsistencyCriteriaVerdicts.tsx';
import { checkTypedHistory } from './judge-recorded.ts';
import { historyPicture } from './pictures/history-picture.ts';

/** A history or schedule, and the question that is asked about it. */
export interface VerdictsProps<Read> {
  readonly title: string;
  readonly read: Read;
  readonly criterion: string | undefined;
  readonly hidesAnswer: boolean;
  readonly onChoose: (criterion: string) => void;
}

/** A typed history's picture, and every criterion's verdict on it. */
export const HistoryVerdicts = ({
  title,
  read,
  criterion,
  hidesAnswer,
  onChoose,
}: VerdictsProps<HistoryRead>) => {
  const chosen = CRITERIA.find((each) => each === criterion) ?? 'linearizable';
  const verdicts = useMemo(() => checkTypedHistory(read), [read]);
  const shown = hidesAnswer ? undefined : verdicts[chosen];
  const picture = useMemo(() => historyPicture(title, read, shown), [title, read, shown]);
  return (
    <>
      <ConsistencyCriteriaVerdicts
        read={read}
        verdicts={verdicts}
        hidesAnswer={hidesAnswer}
        chosen={chosen}
        onChoose={onChoose}
      />
      <PictureView picture={picture} />
    </>
  );
};
