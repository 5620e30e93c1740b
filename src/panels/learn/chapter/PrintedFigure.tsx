import { useCallback } from 'react';
import { SessionProvider } from '../../../session/store.ts';
import { ErrorMessage } from '../../common/ErrorMessage.tsx';
import { useAsync } from '../../common/use-async.ts';
import styles from './Chapter.module.css';
import { type FigureProps, FigureViews } from './LiveFigure.tsx';
import { loadFigurePrintout } from './load-figure.ts';

/** The printed version of a chapter's figure: pictures of its chosen steps, and the results of its controls as text. */
export const PrintedFigure = ({ part, views }: FigureProps) => {
  const { value, error } = useAsync(useCallback(() => loadFigurePrintout(part), [part]));
  if (error !== undefined) return <ErrorMessage text={error} />;
  return (
    value && (
      <>
        {value.steps.map(({ heading, text, view }) => (
          <div key={heading} className={styles['step']}>
            <SessionProvider value={view}>
              <FigureViews part={part} views={views} />
              {views.frameLoop}
            </SessionProvider>
            <p>
              <b>{heading}.</b> {text}
            </p>
          </div>
        ))}
        {value.changes.map(({ heading, text }) => (
          <p key={heading}>
            <b>What if? {heading}.</b> {text}
          </p>
        ))}
      </>
    )
  );
};
