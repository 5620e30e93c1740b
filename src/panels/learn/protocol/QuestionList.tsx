import { commonQuestionsOf } from '../../../course/common-questions/library.ts';
import styles from './Protocol.module.css';
import type { ProtocolProps } from './ProtocolStoryGroups.tsx';

/** A protocol's common questions, by group. Each unfolds to its answer. */
export const QuestionList = ({ protocol }: ProtocolProps) => {
  const questions = commonQuestionsOf(protocol.id);
  return (
    <div className={styles['questions']}>
      {[...new Set(questions.map(({ group }) => group))].map((name) => (
        <section key={name}>
          <h4>{name}</h4>
          {questions
            .filter(({ group }) => group === name)
            .map(({ answer, link, question }) => (
              <details key={question}>
                <summary>{question}</summary>
                <p>
                  {answer} <a href={link.href}>{link.label}</a>
                </p>
              </details>
            ))}
        </section>
      ))}
    </div>
  );
};
