import { type ComponentType, useCallback, useState } from 'react';
import { DEFAULT_QUESTION, decodeQuestion } from '../../../narration/what-if.ts';
import { freePlayOf } from '../../../protocols/free-play.ts';
import { loadProtocol } from '../../../protocols/index.ts';
import { useAsync } from '../../common/use-async.ts';
import { useInView } from '../../common/use-in-view.ts';
import { Cases } from './Cases.tsx';
import { createTableJob } from './table-job.ts';

const CaseFigure = ({ id, opening }: { readonly id: string; readonly opening: string }) => {
  const [, wasInView, frame] = useInView();
  const isOutline = !wasInView;
  const { error, value: protocol } = useAsync(useCallback(() => loadProtocol(id), [id]));
  const [job] = useState(createTableJob);
  const [question, onAsk] = useState(decodeQuestion(opening) ?? DEFAULT_QUESTION);
  const [revealed, onReveal] = useState<readonly number[] | undefined>([]);
  if (error !== undefined)
    return <p role="alert">The cases could not be loaded. Reload the page.</p>;
  return (
    <div ref={frame}>
      {protocol && (
        <Cases
          {...{ isOutline, job, onAsk, onReveal, protocol, question, revealed }}
          scenario={freePlayOf(protocol).scenario}
        />
      )}
    </div>
  );
};

/** Returns a chapter's table for one question about a protocol. Its answers start hidden. */
export const createCaseFigure =
  (id: string, question: string): ComponentType =>
  () => <CaseFigure id={id} opening={question} />;
