import {
  DEFAULT_QUESTION,
  FAULT_IDS,
  FAULTS,
  findQuestion,
  formatOwnQuestion,
  formatQuestion,
  type Question,
} from '../../../narration/what-if.ts';
import type { Tables } from '../../../sim/protocol/tables.ts';
import { MenuButton } from '../../../ui/MenuButton.tsx';
import styles from './Cases.module.css';

type Choice = readonly [label: string, question: Question];

interface WordProps {
  readonly children: string;
  readonly tip: string;
  readonly groups: readonly (readonly Choice[])[];
  readonly onAsk: (question: Question) => void;
}

/** Blue words whose menu leads to other questions. */
export const Word = ({ children, groups, onAsk, tip }: WordProps) => {
  const items = groups
    .filter((choices) => choices.length > 0)
    .map((choices) =>
      choices.map(([label, question]) => ({ label, onSelect: () => onAsk(question) })),
    );
  if (items.length === 0) return children;
  return (
    <MenuButton look="bare" className={styles['word'] ?? ''} tip={tip} groups={() => items}>
      {children}
    </MenuButton>
  );
};

interface QuestionLineProps extends Pick<WordProps, 'onAsk'> {
  readonly question: Question;
  readonly tables: Tables;
  readonly role: string;
  readonly roles: readonly string[];
}

/** A table's question as one sentence. Its last words lead to all the others. */
export const QuestionLine = ({ onAsk, question, role, roles, tables }: QuestionLineProps) => {
  const own = findQuestion(tables, question);
  const ownChoices = tables.questions.map(
    (each): Choice => [formatOwnQuestion(each), { ...DEFAULT_QUESTION, id: each.id }],
  );
  const others = own
    ? [[formatQuestion(DEFAULT_QUESTION), DEFAULT_QUESTION] as const]
    : FAULT_IDS.map((fault): Choice => [FAULTS[fault], { ...question, fault }]);
  return (
    <div className={styles['question']}>
      {own?.words[0] ?? (
        <>
          What if{' '}
          <Word
            tip="Choose another role"
            groups={[roles.map((each) => [each, { ...question, role: each }])]}
            onAsk={onAsk}
          >
            {role}
          </Word>
        </>
      )}{' '}
      <Word tip="Choose another question" groups={[ownChoices, others]} onAsk={onAsk}>
        {own?.words[1] ?? FAULTS[question.fault]}
      </Word>
      ?
    </div>
  );
};
