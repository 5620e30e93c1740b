/* The text in the code pane, and how it follows the code on the stage. Every edit is also in a draft. */
import { createStore } from 'zustand';
import { hasCodeDraft, saveCodeDraft, saveCodeEdit } from './drafts.ts';
import type { CodeProblem } from './own-protocol.ts';

/** The content of the code pane. */
export interface EditorState {
  /** The code that is on the stage, or last was. */
  readonly ran: string;
  readonly text: string;
  /** Why the last Run left the stage as it was, and the text that it tried. */
  readonly refusal: (CodeProblem & { readonly source: string }) | null;
}

/** Puts loaded code on the stage. After a mistake it changes nothing, and returns the mistake. */
export type ShowCode = () => CodeProblem | null;

/** Creates the state of one tab's code pane. */
export const createEditor = () => {
  const store = createStore<EditorState>(() => ({ ran: '', text: '', refusal: null }));
  /** Edits that have not run, by the code that they were made from. */
  const edits = new Map<string, string>();
  /** The code that this pane has run, as opposed to a link's. */
  const written = new Set<string>();
  /** The text of another draft, if the last edit happened to produce it. The next edit must leave that draft. */
  let otherDraft: string | null = null;
  /** Whether a Run is putting its code on the stage. The text then stays, and so does its undo history. */
  let isRunning = false;

  const setText = (text: string): void => {
    edits.set(store.getState().ran, text);
    store.setState({ text });
  };

  const show = (source: string, showCode: ShowCode): boolean => {
    const problem = showCode();
    store.setState({ refusal: problem && { ...problem, source } });
    if (problem === null) written.add(source);
    return problem === null;
  };

  return {
    store,

    /** Shows the code that has come to the stage, with its edits. */
    follow(ran: string): void {
      if (ran === store.getState().ran) return;
      const text = isRunning ? store.getState().text : (edits.get(ran) ?? ran);
      // Later edits have replaced the draft of the code that Undo brings back.
      if (written.has(ran)) saveCodeDraft(text);
      store.setState({ ran, text, refusal: null });
    },

    /** Takes the user's edit. */
    edit(text: string): void {
      const before = store.getState().text;
      if (text === before) return;
      const isOtherDraft = before === otherDraft;
      otherDraft = hasCodeDraft(text) ? text : null;
      if (isOtherDraft) saveCodeDraft(text);
      else saveCodeEdit(before, text);
      setText(text);
    },

    /** Completes a Run of the text in `asked`, unless other code has come to the stage meanwhile. Returns whether it runs. */
    run(asked: EditorState, showCode: ShowCode): boolean {
      const { ran, text } = store.getState();
      if (ran !== asked.ran) return false;
      isRunning = true;
      const isShown = show(asked.text, showCode);
      isRunning = false;
      if (!isShown) return false;
      edits.delete(ran);
      setText(text);
      return true;
    },

    /** Replaces the text with another file, and runs it if it has no mistake. Returns whether it runs. */
    open(source: string, showCode: ShowCode): boolean {
      const isShown = show(source, showCode);
      otherDraft = null;
      saveCodeDraft(source);
      setText(source);
      return isShown;
    },

    /** Restores the edits that the pane had before a reload. */
    restore: setText,
  };
};
