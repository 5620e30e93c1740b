import { useLayoutEffect, useMemo } from 'react';
import { examples } from '../../../../course/lessons/consistency/examples.ts';
import { judgeTimeline } from '../../../../course/lessons/consistency/findings.ts';
import {
  type Bar,
  CLIENTS,
  createBar,
  EMPTY,
  KEYS,
  MAX_OPERATIONS,
  replaceBar,
  VALUES,
} from '../../../../course/lessons/consistency/timeline.ts';
import { Button } from '../../../../ui/Button.tsx';
import { CheckMark } from '../../../../ui/CheckMark.tsx';
import { Status } from '../../../../ui/Status.tsx';
import layout from '../Layout.module.css';
import { persistDrawnHistory } from './drawn-history.ts';
import { EditableHistoryTimeline } from './EditableHistoryTimeline.tsx';
import { historyEditorActions, useHistoryEditor } from './editor-store.ts';
import styles from './HistoryEditor.module.css';
import { HistoryTextChecker } from './HistoryTextChecker.tsx';

interface ChoiceProps {
  readonly label: string;
  readonly options: readonly string[];
  readonly value: string;
  readonly onChange: (value: string) => void;
}

const Choice = ({ label, options, value, onChange }: ChoiceProps) => (
  <select
    className={styles['choice']}
    aria-label={label}
    value={value}
    onChange={({ target }) => onChange(target.value)}
  >
    {[...new Set([...options, value])].map((option) => (
      <option key={option}>{option}</option>
    ))}
  </select>
);

const OperationForm = ({ bar }: { readonly bar: Bar }) => {
  const bars = useHistoryEditor((state) => state.bars);
  const change = (changes: Partial<Bar>): void =>
    historyEditorActions.edit(replaceBar(bars, { ...bar, ...changes }));
  return (
    <div className={layout['row']}>
      <b>
        {CLIENTS[bar.lane]} {bar.kind}s
      </b>
      <Choice label="Register" options={KEYS} value={bar.key} onChange={(key) => change({ key })} />
      =
      <Choice
        label="Value"
        options={bar.kind === 'read' ? [EMPTY, ...VALUES] : VALUES}
        value={bar.value}
        onChange={(value) => change({ value })}
      />
      <Button large onClick={() => historyEditorActions.remove(bar.id)}>
        Remove
      </Button>
    </div>
  );
};

const Tools = () => {
  const { bars, selectedId, previous } = useHistoryEditor();
  const selected = bars.find(({ id }) => id === selectedId);
  return (
    <div className={styles['tools']}>
      {selected && <OperationForm bar={selected} />}
      <div className={layout['row']}>
        {(['read', 'write'] as const).map((kind) => {
          const bar = createBar(bars, kind, selected?.lane ?? 0);
          return (
            <Button
              key={kind}
              large
              disabled={!bar}
              onClick={() => bar && historyEditorActions.add(bar)}
            >
              Add {kind}
            </Button>
          );
        })}
        <Button large disabled={!previous} onClick={historyEditorActions.undo}>
          Undo
        </Button>
      </div>
    </div>
  );
};

/** A timeline of reads and writes that the consistency checkers judge after every edit. */
export const HistoryEditor = () => {
  const { example, bars, model } = useHistoryEditor();
  useLayoutEffect(persistDrawnHistory, []);
  const findings = useMemo(() => judgeTimeline(bars), [bars]);
  const shown = findings.find((finding) => finding.model === model);
  return (
    <>
      <div className={layout['row']}>
        <Choice
          label="Example"
          options={examples.map(({ title }) => title)}
          value={example.title}
          onChange={(chosen) =>
            historyEditorActions.load(examples.find(({ title }) => title === chosen) ?? example)
          }
        />
        <Button
          large
          onClick={() =>
            historyEditorActions.load(examples[examples.indexOf(example) + 1] ?? examples[0])
          }
        >
          Next example
        </Button>
        <Button
          large
          disabled={bars === example.bars}
          onClick={() => historyEditorActions.load(example)}
        >
          Reset
        </Button>
      </div>
      <p>{example.task}</p>
      {shown && <EditableHistoryTimeline finding={shown} />}
      <Tools />
      <fieldset className={styles['models']} aria-label="Consistency models">
        {findings.map((finding) => (
          <button
            key={finding.model}
            type="button"
            aria-pressed={finding === shown}
            onClick={() => historyEditorActions.explain(finding.model)}
          >
            <CheckMark label={finding.title} holds={finding.holds} />
          </button>
        ))}
      </fieldset>
      <Status className={styles['explanation']}>
        <b>
          {shown?.title}
          {shown?.holds === null && ' (not checked)'}
          {shown?.holds === false && ' (violated)'}.
        </b>{' '}
        {shown?.explanation}
      </Status>
      <p className={layout['note']}>
        By keyboard: the arrow keys move an operation, Shift with ← or → resizes it, and Delete
        removes it. The timeline holds up to {MAX_OPERATIONS} operations, and those of one client
        cannot overlap.
      </p>
      <HistoryTextChecker />
    </>
  );
};
