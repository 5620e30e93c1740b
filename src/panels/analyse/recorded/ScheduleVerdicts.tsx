import { useMemo } from 'react';
import { BadInput } from '../../../check/recorded/located.ts';
import { type CheckedCriterion, LOCKING } from '../../../check/schedules/criteria.ts';
import { judgeReading } from '../../../check/schedules/judge-reading.ts';
import type { ScheduleRead } from '../../../check/schedules/read-schedule.ts';
import { isAccess } from '../../../check/schedules/schedule.ts';
import { describeGlobal, judgeSites } from '../../../check/schedules/sites.ts';
import { capitalised } from '../../../scenario/wording.ts';
import { lazyComponent } from '../../../ui/lazy-component.tsx';
import { PictureView } from '../typed-problem/PictureView.tsx';
import { ProblemVerdict } from '../typed-problem/ProblemVerdict.tsx';
import { CriterionButtons } from './CriterionButtons.tsx';
import type { VerdictsProps } from './HistoryVerdicts.tsx';
import { schedulePicture, sitesPrecedenceGraphPicture } from './pictures/schedule-picture.ts';
import styles from './RecordedHistory.module.css';

const PlaySchedule = lazyComponent(
  async () => (await import('./isolation/PlayScheduleButton.tsx')).PlayScheduleButton,
);

const ALL_SITES = 'All sites together';

const nameOf = (criterion: CheckedCriterion): string =>
  criterion === LOCKING ? 'two-phase locked' : criterion.replace('-', ' ');

const noVerdictText = ({ line, message }: BadInput): string =>
  `There is no verdict. Line ${line}: ${message}.`;

/** A schedule's picture, and every criterion's verdict on it. */
export const ScheduleVerdicts = ({
  title,
  read,
  criterion,
  hidesAnswer,
  onChoose,
}: VerdictsProps<ScheduleRead>) => {
  const { schedule } = read;
  const verdicts = useMemo(() => judgeReading(read), [read]);
  const ids = [...verdicts.keys()];
  const chosen = ids.find((id) => id === criterion) ?? ids[0] ?? LOCKING;
  const shown = hidesAnswer ? undefined : verdicts.get(chosen);
  const verdict = shown instanceof BadInput ? undefined : shown;
  const picture = useMemo(() => schedulePicture(title, read, verdict), [title, read, verdict]);
  const isViolated = verdict?.kind === 'violated';
  return (
    <>
      <CriterionButtons
        kind="schedule"
        criteria={[...verdicts].map(([id, each]) => ({
          id,
          label: capitalised(nameOf(id)),
          holds: each instanceof BadInput ? null : each.kind === 'holds',
        }))}
        hidesAnswer={hidesAnswer}
        chosen={chosen}
        onChoose={onChoose}
      />
      <ProblemVerdict className={styles[isViolated ? 'broken' : 'verdict']}>
        {hidesAnswer && `Is this schedule ${nameOf(chosen)}?`}
        {shown instanceof BadInput && noVerdictText(shown)}
        {verdict &&
          `The schedule is ${isViolated ? 'not ' : ''}${nameOf(chosen)}. ${verdict.sentence}`}
      </ProblemVerdict>
      <PictureView picture={picture} />
      {schedule.some(isAccess) && <PlaySchedule schedule={schedule} />}
    </>
  );
};

interface GlobalSerializabilityVerdictProps {
  readonly reads: readonly ScheduleRead[];
  readonly hidesAnswer: boolean;
}

/** The verdict on global serializability, if the schedules are those of several sites. */
export const GlobalSerializabilityVerdict = ({
  reads,
  hidesAnswer,
}: GlobalSerializabilityVerdictProps) => {
  const judged = useMemo(() => judgeSites(reads), [reads]);
  if (judged === null) return null;
  const shown = hidesAnswer || judged instanceof BadInput ? null : judged;
  const picture = shown && sitesPrecedenceGraphPicture(ALL_SITES, shown);
  return (
    <div>
      <h2 className={styles['label']}>{ALL_SITES}</h2>
      <ProblemVerdict className={styles[shown?.verdict.kind === 'violated' ? 'broken' : 'verdict']}>
        {hidesAnswer
          ? 'Is this execution globally serializable?'
          : judged instanceof BadInput
            ? noVerdictText(judged)
            : describeGlobal(judged)}
      </ProblemVerdict>
      {picture && <PictureView picture={picture} />}
    </div>
  );
};
