import { memo, useEffect } from 'react';
import {
  decodeQuestion,
  encodeQuestion,
  initialWhatIfQuestion,
  regionOrServerFailureQuestion,
  supportsFailureTable,
  type WhatIfQuestion,
  whatIfQuestionOf,
} from '../../../narration/what-if.ts';
import { registerGlobal } from '../../../runtime/stores.ts';
import { playWhatIfCase } from '../../../session/free-play/play-case.ts';
import { pageLayoutActions } from '../../../session/page/layout.ts';
import { revealedCells } from '../../../session/routing/shown-view.ts';
import { useContextSession, useSession } from '../../../session/store.ts';
import type { Run } from '../../../sim/run/run.ts';
import { isPlaced } from '../../../sim/scenario/regions.ts';
import { createWhatIfTableJob } from './table-job.ts';
import styles from './WhatIfCases.module.css';
import { WhatIfCases } from './WhatIfCases.tsx';
import { WhatIfTableControls } from './WhatIfTableControls.tsx';

const job = registerGlobal(createWhatIfTableJob());
const REGION_FAILS = regionOrServerFailureQuestion('region');

/**
 * The What if tab. If the run is one of a table's cases, the tab opens with that table's question. Otherwise a cluster
 * with regions opens with "a region fails", if its protocol supports that, and any other with the protocol's default
 * question.
 */
export const WhatIfView = memo(({ protocol, scenario }: Pick<Run, 'protocol' | 'scenario'>) => {
  const session = useContextSession();
  const asked = useSession((state) => state.whatIf);
  const chosen = (asked === null ? null : decodeQuestion(asked)) ?? whatIfQuestionOf(scenario);
  const opensFailures =
    chosen === null && isPlaced(scenario) && supportsFailureTable(protocol, scenario);
  const question = opensFailures ? REGION_FAILS : (chosen ?? initialWhatIfQuestion(protocol));
  // Store the question in the session so that a shared link names it. A link without a question would open the
  // protocol's default one.
  useEffect(() => {
    if (opensFailures) session.store.setState({ whatIf: encodeQuestion(REGION_FAILS) });
  }, [opensFailures, session]);
  const revealed = revealedCells(
    useSession((state) => state.hiddenCases),
    scenario,
  );
  const ask = (next: WhatIfQuestion): void =>
    session.store.setState({ whatIf: encodeQuestion(next) });
  return (
    <section className={styles['view']} aria-label="What if">
      <WhatIfCases
        {...{ job, protocol, question, revealed, scenario }}
        onAsk={ask}
        onReveal={(cells) => {
          ask(question);
          session.revealCases(cells);
        }}
        onPlay={(table, result) => {
          ask(question);
          playWhatIfCase(session, table, result);
          pageLayoutActions.showOnPhone('stage');
        }}
      >
        {(table) => <WhatIfTableControls table={table} protocol={protocol} revealed={revealed} />}
      </WhatIfCases>
    </section>
  );
});
