import { ArrowDown, ArrowUp, Pencil, Trash2 } from 'lucide-react';
import { useEffect, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { pageSession, useSession } from '../../../session/store.ts';
import type { AuthoringForm } from '../../../session/story/authoring.ts';
import { secondsText } from '../../../session/text/format.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { directionOf } from '../../../text/direction.ts';
import { formatShortcut } from '../../../text/shortcut.ts';
import { UNDO } from '../../../text/standard-shortcuts.ts';
import { IconButton } from '../../../ui/IconButton.tsx';
import { usePageArrangement } from '../../common/use-page-arrangement.ts';
import styles from './Authoring.module.css';
import { OutdatedCaptionTag } from './OutdatedCaptionsNotice.tsx';
import { openAuthoringForm } from './open-form.ts';
import { goToStep, replaceStorySteps } from './step-actions.ts';
import {
  type AuthoredStep,
  authoredStepsOf,
  moveStep,
  stepDisplayMicrosOf,
  storyWithSteps,
} from './story-steps.ts';
import { useScriptEntryFormatter } from './use-script-entry-formatter.ts';

/**
 * Returns the editable parts of a step, each with its text and the form that edits it. An action has one part, and a
 * stop has one for each caption.
 */
const partsOf = (
  { script, captions = [] }: Scenario,
  step: AuthoredStep,
  textOf: ReturnType<typeof useScriptEntryFormatter>,
): readonly { readonly text: string; readonly form: AuthoringForm }[] =>
  step.kind === 'action'
    ? [
        {
          text: textOf(step.entry),
          form: { kind: 'action', index: script.indexOf(step.entry) },
        },
      ]
    : step.captions.map((caption) => ({
        text: caption.ask === undefined ? caption.text : `Question: ${caption.ask.question}`,
        form: { kind: 'caption', index: captions.indexOf(caption) },
      }));

const MOVES = [
  { direction: -1, name: 'up', Icon: ArrowUp },
  { direction: 1, name: 'down', Icon: ArrowDown },
] as const;

/** The story's stops and faults in order, with buttons to go to, edit, move and delete each. */
export const StoryStepList = ({ scenario }: { readonly scenario: Scenario }) => {
  const steps = authoredStepsOf(scenario);
  const textOf = useScriptEntryFormatter();
  const stops = steps.filter(({ kind }) => kind === 'stop');
  const shownMicros = steps.map((step) => stepDisplayMicrosOf(steps, step));
  const current = useSession(({ run }) =>
    shownMicros.findLastIndex((micros) => micros <= (run?.nowMicros ?? 0)),
  );
  const list = useRef<HTMLOListElement>(null);
  const summary = useRef<HTMLElement>(null);
  const [error, setError] = useState('');
  const isWide = usePageArrangement() === 'wide';
  useEffect(() => {
    list.current?.children[current]?.scrollIntoView({ block: 'nearest' });
  }, [current]);
  /**
   * Applies an edit, and then focuses the button named `button` in the given row, so that the keyboard focus follows a
   * move or a deletion.
   */
  const edit = (edited: Scenario, row: number, button: string, announcement: string): void => {
    const refusal = flushSync(() => replaceStorySteps(edited));
    setError(refusal);
    if (refusal !== '') return;
    const next = list.current?.children[row]?.querySelector<HTMLElement>(`[name="${button}"]`);
    (next ?? summary.current)?.focus();
    pageSession.say(announcement);
  };
  const move = (index: number, { direction, name }: (typeof MOVES)[number]): void => {
    const row = index + direction;
    if (row in steps)
      edit(moveStep(scenario, index, direction), row, name, `Moved to position ${row + 1}.`);
  };
  const remove = (index: number): void =>
    edit(
      storyWithSteps(scenario, steps.toSpliced(index, 1)),
      Math.min(index, steps.length - 2),
      'delete',
      `Deleted. Press ${formatShortcut(UNDO)} to undo.`,
    );
  return (
    <details className={styles['steps']} open={isWide}>
      <summary ref={summary}>Stops and faults ({steps.length})</summary>
      {error !== '' && (
        <p role="alert" className={styles['error']}>
          {error}
        </p>
      )}
      <ol ref={list} aria-label="Stops and faults">
        {steps.map((step, index) => {
          const parts = partsOf(scenario, step, textOf);
          const text = parts.map((part) => part.text).join(' ');
          return (
            // biome-ignore lint/suspicious/noArrayIndexKey: steps can be identical, and an edit replaces them
            <li key={index} aria-current={index === current ? 'step' : undefined}>
              <button
                type="button"
                className={styles['step']}
                data-kind={step.kind}
                onClick={() => goToStep(stepDisplayMicrosOf(steps, step))}
              >
                <time translate="no">{secondsText(step.atMicros)}</time>{' '}
                <b>{step.kind === 'stop' ? `Stop ${stops.indexOf(step) + 1}` : 'Action'}</b>{' '}
                {step.kind === 'stop' && <OutdatedCaptionTag captions={step.captions} />}
                <span dir={directionOf(text)}>{text}</span>
              </button>
              {parts.map(({ form, text: part }) => (
                <IconButton
                  key={form.index}
                  variant="bare"
                  label={`Edit: ${part}`}
                  onClick={() => {
                    goToStep(stepDisplayMicrosOf(steps, step));
                    openAuthoringForm(form);
                  }}
                >
                  <Pencil size={14} aria-hidden="true" />
                </IconButton>
              ))}
              {MOVES.map((each) => (
                <IconButton
                  key={each.name}
                  name={each.name}
                  variant="bare"
                  label={`Move ${each.name}: ${text}`}
                  aria-disabled={!(index + each.direction in steps)}
                  onClick={() => move(index, each)}
                >
                  <each.Icon size={14} aria-hidden="true" />
                </IconButton>
              ))}
              <IconButton
                name="delete"
                variant="bare"
                label={`Delete: ${text}`}
                onClick={() => remove(index)}
              >
                <Trash2 size={14} aria-hidden="true" />
              </IconButton>
            </li>
          );
        })}
      </ol>
    </details>
  );
};
