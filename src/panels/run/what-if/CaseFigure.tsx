import { type ComponentType, useCallback, useState } from 'react';
import { buildDesign } from '../../../course/design/build-design.ts';
import { PROBLEMS } from '../../../course/design/problems.ts';
import { DEFAULT_WHAT_IF_QUESTION, decodeQuestion } from '../../../narration/what-if.ts';
import { freePlayOf } from '../../../protocols/free-play.ts';
import { loadProtocol } from '../../../protocols/index.ts';
import { useAsync } from '../../common/use-async.ts';
import { useInView } from '../../common/use-in-view.ts';
import { createWhatIfTableJob } from './table-job.ts';
import { WhatIfCases } from './WhatIfCases.tsx';
import { WhatIfPlacementMap } from './WhatIfPlacementMap.tsx';

interface CaseFigureProps {
  readonly id: string;
  readonly opening: string;
  readonly problemId: string | undefined;
}

const loadSetup = async (id: string, problemId: string | undefined) => {
  const protocol = await loadProtocol(id);
  const problem = PROBLEMS.find((each) => each.id === problemId);
  if (!protocol) return undefined;
  const { scenario } = problem
    ? buildDesign(protocol, problem, problem.start)
    : freePlayOf(protocol);
  return { protocol, scenario };
};

const CaseFigure = ({ id, opening, problemId }: CaseFigureProps) => {
  const [, wasInView, frame] = useInView();
  const isOutline = !wasInView;
  const { error, value: setup } = useAsync(
    useCallback(() => loadSetup(id, problemId), [id, problemId]),
  );
  const [job] = useState(createWhatIfTableJob);
  const [question, onAsk] = useState(decodeQuestion(opening) ?? DEFAULT_WHAT_IF_QUESTION);
  const [revealed, onReveal] = useState<readonly number[] | undefined>([]);
  if (error !== undefined)
    return <p role="alert">The cases could not be loaded. Reload the page.</p>;
  return (
    <div ref={frame}>
      {setup && (
        <WhatIfCases
          {...{ ...setup, isOutline, job, onAsk, onReveal, question, revealed }}
          renderMap={(table) => (
            <WhatIfPlacementMap protocol={setup.protocol} scenario={table.setup} />
          )}
        />
      )}
    </div>
  );
};

/**
 * Returns a component that shows a What if table in a chapter, for one question about protocol `id`. The table uses the
 * free-play setup, or the starting design of problem `problemId`. Its answers start hidden.
 */
export const createWhatIfTableFigure =
  (id: string, question: string, problemId?: string): ComponentType =>
  () => <CaseFigure id={id} opening={question} problemId={problemId} />;
