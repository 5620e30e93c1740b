import { useCallback } from 'react';
import { useAsync } from '../../../common/use-async.ts';
import { ProblemMessage } from '../CoursePageFrame.tsx';
import frame from '../Frame.module.css';

const EXAMPLE = 'Three roles\n- A **leader** handles every write.\nfigure: states raft';
const MIN_ROWS = 4;

interface SlideSourceFieldProps {
  readonly text: string;
  readonly onChange: (text: string) => void;
}

/** The text field for a slide's Markdown, with its first mistake below. */
export const SlideSourceField = ({ onChange, text }: SlideSourceFieldProps) => {
  const { latest, error } = useAsync(
    useCallback(
      async () =>
        (await import('../../../../course/lecture/check-slide.ts')).checkSlide({ text }, true),
      [text],
    ),
  );
  return (
    <div>
      <label className={frame['field']}>
        <span>Slide: a title, then Markdown</span>
        <textarea
          rows={Math.max(MIN_ROWS, text.split('\n').length + 1)}
          placeholder={EXAMPLE}
          value={text}
          onChange={({ target }) => onChange(target.value)}
        />
      </label>
      <ProblemMessage text={error ?? latest?.problem} />
    </div>
  );
};
