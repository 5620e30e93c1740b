import type { EditorView } from '@codemirror/view';
import { useCallback, useEffect, useRef, useState } from 'react';
import { editorShortcuts } from '../../../session/commands/editor.ts';
import { loadDraft } from '../../../session/storage/drafts.ts';
import { watchStorage } from '../../../session/storage/watch-storage.ts';
import { setAuthoring } from '../../../session/story/authoring.ts';
import type { Run } from '../../../sim/run/run.ts';
import type { StoryProblem } from '../../../story/story.ts';
import { formatShortcut } from '../../../text/shortcut.ts';
import { UNDO } from '../../../text/standard-shortcuts.ts';
import { Button } from '../../../ui/Button.tsx';
import { Dialog } from '../../../ui/Dialog.tsx';
import { fileNameOf, saveFile } from '../../../ui/save-file.ts';
import { useAsyncAction } from '../../common/use-async.ts';
import styles from './Authoring.module.css';
import { createStoryTextEditor, goToLine, replaceText } from './editor.ts';
import { storyTextExamples } from './examples.ts';
import { openParsedStory, parseStoryText } from './story-text.ts';
import {
  currentStoryText,
  saveAppliedText,
  saveUnappliedText,
  textDraftName,
  unappliedText,
} from './text-draft.ts';

/** The "Edit as text" dialog, which edits the open scenario in the story language. */
export const EditorDialog = ({ run }: { readonly run: Run }) => {
  const view = useRef<EditorView | null>(null);
  const isFollowing = useRef(false);
  const content = useRef<HTMLElement | null>(null);
  const [name] = useState(textDraftName);
  const [original] = useState(currentStoryText);
  const [text, setText] = useState(() => unappliedText(name) ?? original);
  const [status, setStatus] = useState('Restored your draft, which differs from the open run.');
  const [problems, setProblems] = useState<readonly StoryProblem[]>([]);
  const { open, cancel, error } = useAsyncAction();
  const apply = useCallback(
    (written: string): void => {
      open(
        () => parseStoryText(written),
        (read) => {
          const found = openParsedStory(read);
          setProblems(found);
          if (found.length > 0) return;
          saveAppliedText(name, written);
          setAuthoring(true);
        },
      );
    },
    [name, open],
  );
  const mount = useCallback(
    (parent: HTMLDivElement) => {
      const editor = createStoryTextEditor(parent, unappliedText(name) ?? original, {
        onProblems: setProblems,
        onSubmit: apply,
        onChange(written) {
          cancel();
          setText(written);
          const isSaved =
            isFollowing.current || saveUnappliedText(name, written === original ? null : written);
          setStatus(
            isSaved
              ? 'Draft saved on this device.'
              : 'This browser cannot store the draft. Download it to keep it.',
          );
        },
      });
      view.current = editor;
      content.current = editor.contentDOM;
      return () => editor.destroy();
    },
    [apply, cancel, name, original],
  );
  // Copies into this editor any changes that another tab makes to the same story. `isFollowing` stops this tab from
  // storing that text again, which could overwrite the other tab's next keystroke.
  useEffect(
    () =>
      watchStorage(() => {
        const stored = loadDraft(name) === null ? undefined : unappliedText(name);
        if (!view.current || stored === undefined || stored === view.current.state.doc.toString())
          return;
        isFollowing.current = true;
        replaceText(view.current, stored);
        isFollowing.current = false;
      }),
    [name],
  );
  const replace = (next: string): void => {
    if (view.current) replaceText(view.current, next);
  };
  const foot = (
    <>
      <ul className={styles['error']} aria-label="Errors" aria-live="polite">
        {error !== undefined && <li>{error}</li>}
        {problems.map(({ line, sentence }) => (
          <li key={`${line} ${sentence}`}>
            <Button variant="link" onClick={() => view.current && goToLine(view.current, line)}>
              Line {line}
            </Button>{' '}
            {sentence}
          </li>
        ))}
      </ul>
      <Button large disabled={text === original} onClick={() => replace(original)}>
        Discard draft
      </Button>
      <Button
        large
        onClick={() =>
          saveFile(
            `${fileNameOf(run.scenario.title ?? 'story')}.txt`,
            new Blob([text], { type: 'text/plain' }),
          )
        }
      >
        Download
      </Button>
      <Button
        large
        variant="accent"
        tip="Replace the open run with this text"
        shortcut={editorShortcuts.submit}
        onClick={() => apply(text)}
      >
        Apply
      </Button>
    </>
  );
  return (
    <Dialog
      panes
      title="Edit as text"
      initialFocus={content}
      foot={foot}
      onClose={() => setAuthoring(true)}
    >
      <div className={styles['bar']}>
        Examples:
        {Object.entries(storyTextExamples).map(([name, example]) => (
          <Button
            key={name}
            tip={`Replace the text; ${formatShortcut(UNDO)} in the editor restores it`}
            onClick={() => replace(example)}
          >
            {name}
          </Button>
        ))}
        <a href="#/help/story-reference" target="_blank" rel="noopener">
          Help on stories
        </a>
        <span role="status">
          {text === original
            ? `${formatShortcut(editorShortcuts.complete)} suggests words.`
            : status}
        </span>
      </div>
      <div ref={mount} className={styles['editor']} />
    </Dialog>
  );
};
