import {
  DEFAULT_WHAT_IF_QUESTION,
  FAILURE_SCOPES,
  FAULT_IDS,
  failureScopeOf,
  findProtocolQuestion,
  formatProtocolQuestion,
  formatWhatIfQuestion,
  regionOrServerFailureQuestion,
  WHAT_IF_FAULTS,
  type WhatIfQuestion,
} from '../../../narration/what-if.ts';
import type { Tables } from '../../../sim/protocol/tables.ts';
import { MenuButton } from '../../../ui/MenuButton.tsx';
import styles from './WhatIfCases.module.css';

type Choice = readonly [label: string, question: WhatIfQuestion];

interface QuestionWordMenuProps {
  readonly children: string;
  readonly tip: string;
  readonly groups: readonly (readonly Choice[])[];
  readonly onAsk: (question: WhatIfQuestion) => void;
}

/** An editable part of a What if question, shown in blue. Clicking it opens a menu of other questions. */
export const QuestionWordMenu = ({ children, groups, onAsk, tip }: QuestionWordMenuProps) => {
  const items = groups
    .filter((choices) => choices.length > 0)
    .map((choices) =>
      choices.map(([label, question]) => ({ label, onSelect: () => onAsk(question) })),
    );
  if (items.length === 0) return children;
  return (
    <MenuButton variant="bare" className={styles['word'] ?? ''} tip={tip} groups={() => items}>
      {children}
    </MenuButton>
  );
};

interface WhatIfQuestionLineProps extends Pick<QuestionWordMenuProps, 'onAsk'> {
  readonly question: WhatIfQuestion;
  readonly tables: Tables;
  readonly role: string;
  readonly roles: readonly string[];
  /**
   * True if the cluster supports the questions about a server or region failing. If `hasOneQuestion` is true, the menu
   * of other questions is omitted.
   */
  readonly hasFailures: boolean;
  readonly hasOneQuestion: boolean;
}

/**
 * A What if table's question, as one sentence with editable words. Its last words open a menu of all the other
 * questions.
 */
export const WhatIfQuestionLine = (props: WhatIfQuestionLineProps) => {
  const { hasFailures, hasOneQuestion, onAsk, question, role, roles, tables } = props;
  const scope = failureScopeOf(question);
  const own = findProtocolQuestion(tables, question);
  const ownChoices = tables.questions.map(
    (each): Choice => [formatProtocolQuestion(each), { ...DEFAULT_WHAT_IF_QUESTION, id: each.id }],
  );
  const failures = (
    hasFailures && !scope ? FAILURE_SCOPES.map(regionOrServerFailureQuestion) : []
  ).map((each): Choice => [formatWhatIfQuestion(each), each]);
  const others =
    own || scope
      ? [
          [
            scope
              ? 'What if a server crashes during a request?'
              : formatWhatIfQuestion(DEFAULT_WHAT_IF_QUESTION),
            DEFAULT_WHAT_IF_QUESTION,
          ] as const,
        ]
      : FAULT_IDS.map((fault): Choice => [WHAT_IF_FAULTS[fault], { ...question, fault }]);
  const subjects = scope
    ? FAILURE_SCOPES.map((each): Choice => [`a ${each}`, regionOrServerFailureQuestion(each)])
    : roles.map((each): Choice => [each, { ...question, role: each }]);
  const questions = hasOneQuestion ? [] : [failures, ownChoices, others];
  return (
    <div className={styles['question']}>
      {own?.words[0] ?? (
        <>
          What if{' '}
          <QuestionWordMenu
            tip={scope ? 'Choose what fails' : 'Choose another role'}
            groups={[subjects]}
            onAsk={onAsk}
          >
            {scope ? `a ${scope}` : role}
          </QuestionWordMenu>
        </>
      )}{' '}
      <QuestionWordMenu tip="Choose another question" groups={questions} onAsk={onAsk}>
        {own?.words[1] ?? (scope ? 'fails' : WHAT_IF_FAULTS[question.fault])}
      </QuestionWordMenu>
      ?
    </div>
  );
};
