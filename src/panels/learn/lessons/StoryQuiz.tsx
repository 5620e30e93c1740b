import { useCallback } from 'react';
import { loadQuiz } from '../../../course/lessons/quiz.ts';
import { useTextDraft } from '../../../session/storage/drafts.ts';
import { Button } from '../../../ui/Button.tsx';
import { CheckMark } from '../../../ui/CheckMark.tsx';
import { useAsync } from '../../common/use-async.ts';
import layout from './Layout.module.css';
import { WatchStoryButton } from './WatchStoryButton.tsx';

/** Asks a story's question without leaving the lesson. The run decides which option is correct. */
export const StoryQuiz = ({ story }: { readonly story: string }) => {
  const { value: quiz, error } = useAsync(useCallback(() => loadQuiz(story), [story]));
  const [answer, setAnswer] = useTextDraft(`quiz.${quiz?.story}`, '');
  if (!quiz) return error && <p role="alert">{error}</p>;
  const chosen = quiz.options.findIndex(({ text }) => text === answer);
  return (
    <>
      <p>{quiz.situation}</p>
      <b>{quiz.question}</b>
      <div className={layout['row']}>
        {quiz.options.map(({ text }) => (
          <Button key={text} large onClick={() => setAnswer(text)}>
            {text}
          </Button>
        ))}
      </div>
      <div role="status">
        {chosen >= 0 && (
          <>
            <CheckMark
              label={`You predicted: ${quiz.options[chosen]?.text}`}
              holds={chosen === quiz.correctOption}
            />
            <p>
              {quiz.options[chosen]?.reply} {quiz.conclusion}
            </p>
          </>
        )}
      </div>
      <div>
        <WatchStoryButton story={quiz.story} label="Watch this run" />
      </div>
    </>
  );
};
