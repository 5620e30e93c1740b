import { memo } from 'react';
import {
  decodeQuestion,
  encodeQuestion,
  openingQuestion,
  type Question,
  questionOf,
} from '../../../narration/what-if.ts';
import { playCase } from '../../../session/free-play/play-case.ts';
import { pageLayout } from '../../../session/page/layout.ts';
import { revealedCells } from '../../../session/routing/shown-view.ts';
import { useOwnSession, useSession } from '../../../session/store.ts';
import type { Run } from '../../../sim/run/run.ts';
import styles from './Cases.module.css';
import { Cases } from './Cases.tsx';
import { TableControls } from './TableControls.tsx';
import { createTableJob } from './table-job.ts';

const job = createTableJob();

/** The side view's table of cases. It opens with the question of the run, if that is a case. */
export const WhatIfView = memo(({ protocol, scenario }: Pick<Run, 'protocol' | 'scenario'>) => {
  const own = useOwnSession();
  const asked = useSession((state) => state.whatIf);
  const question =
    (asked === null ? null : decodeQuestion(asked)) ??
    questionOf(scenario) ??
    openingQuestion(protocol);
  const revealed = revealedCells(
    useSession((state) => state.hiddenCases),
    scenario,
  );
  const ask = (next: Question): void => own.store.setState({ whatIf: encodeQuestion(next) });
  return (
    <section className={styles['view']} aria-label="What if">
      <Cases
        {...{ job, protocol, question, revealed, scenario }}
        onAsk={ask}
        onReveal={(cells) => {
          ask(question);
          own.revealCases(cells);
        }}
        onPlay={(table, result) => {
          ask(question);
          playCase(own, table, result);
          pageLayout.showOnPhone('stage');
        }}
      >
        {(table) => (
          <TableControls table={table} protocolTitle={protocol.title} revealed={revealed} />
        )}
      </Cases>
    </section>
  );
});
