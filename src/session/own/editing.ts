/* Connects the code pane to the page's run. */
import { delay } from 'es-toolkit/promise';
import { lazy } from '../../kit/protocol/lazy.ts';
import { isFreePlay } from '../../protocols/free-play.ts';
import { loadSource } from '../../sandbox/protocol/register.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { pageLayout, usePageLayout } from '../page/layout.ts';
import { prefersReducedMotion } from '../page/reduced-motion.ts';
import { showInColumn } from '../page/side-view.ts';
import { runWithin } from '../playback/run-within.ts';
import type { OpenOptions } from '../routing/navigation.ts';
import { session } from '../store.ts';
import { recordEditedCode } from './code-status.ts';
import { listCodeDrafts } from './drafts.ts';
import { createEditor, type ShowCode } from './editor.ts';
import { problemOf } from './own-protocol.ts';
import { type CodeReplay, replayOn, startAfresh } from './replay.ts';
import { STARTER, shortMachineSource } from './short-machine-sources.ts';
import { recallPane, rememberPane } from './tab-memory.ts';
import { markWrittenHere } from './written-here.ts';

const SLICE_MILLIS = 30;

const sourceOnStage = (): string | undefined => session.store.getState().run?.protocol.code?.source;

/** Returns the page's code pane. From the first call on, it follows the stage, also while it is closed. */
export const pageEditor = lazy(() => {
  const editor = createEditor();
  const follow = (): void => {
    const source = sourceOnStage();
    if (source !== undefined) editor.follow(source);
  };
  const remember = (): void => {
    const { ran, text } = editor.store.getState();
    recordEditedCode(text === ran ? null : ran);
    rememberPane({ ran, text, isOpen: usePageLayout.getState().occupant === 'code' });
  };
  follow();
  session.store.subscribe(follow);
  editor.store.subscribe(remember);
  usePageLayout.subscribe(remember);
  return editor;
});

/** Replays in slices, and begins again if the user moves the run meanwhile. */
const replayShownRun = async (protocol: Protocol, signal: AbortSignal): Promise<CodeReplay> => {
  session.pause();
  const shown = session.playback.theRun();
  const { eventCount, scenario } = shown;
  const steps = replayOn(protocol, shown);
  do {
    const step = runWithin(steps, SLICE_MILLIS);
    if (step.done) return step.value;
    await delay(0, { signal });
  } while (shown.eventCount === eventCount && session.playback.theRun().scenario === scenario);
  return replayShownRun(protocol, signal);
};

/** Loads code and makes its run. Nothing changes on the stage until the result is called. */
const prepare = async (
  source: string,
  makeRun: (protocol: Protocol) => CodeReplay | Promise<CodeReplay>,
  options: OpenOptions,
): Promise<ShowCode> => {
  try {
    const {
      atMicros,
      eventCount = null,
      gaps,
      run,
    } = await makeRun(markWrittenHere(await loadSource(source)));
    return () => {
      try {
        session.open(run.protocol, run.scenario, atMicros, {
          run,
          eventCount,
          play: isFreePlay(run.scenario),
          notices: gaps,
          ...(atMicros > 0 && { greeting: 'none' }),
          ...options,
        });
        return null;
      } catch (error) {
        return problemOf(error);
      }
    };
  } catch (error) {
    return () => problemOf(error);
  }
};

/**
 * Prepares to replay the user's actions on the pane's text. The result does that as a step that Undo takes back, and
 * returns whether the text runs. After a mistake, the old code stays.
 */
export const prepareRun = async (signal: AbortSignal): Promise<() => boolean> => {
  const editor = pageEditor();
  const asked = editor.store.getState();
  const replay = (protocol: Protocol) => {
    signal.throwIfAborted();
    return replayShownRun(protocol, signal);
  };
  const showCode = await prepare(asked.text, replay, { isUndoable: true });
  return () => editor.run(asked, showCode);
};

/** Prepares to open a file in the pane, with a run of its own. The result does that. */
export const prepareOpen = async (
  source: string,
  options: OpenOptions = { isUndoable: session.currentPlace() !== null },
): Promise<() => void> => {
  const editor = pageEditor();
  const showCode = await prepare(source, startAfresh, options);
  // The pane is part of a run with code, so a file with a mistake needs one to stand beside.
  const showStarter =
    sourceOnStage() === undefined ? await prepare(STARTER, startAfresh, options) : null;
  return () => {
    editor.open(source, () => {
      const problem = showCode();
      if (problem !== null) showStarter?.();
      return problem;
    });
    showInColumn('code');
  };
};

/** Returns the pane as it was before a reload, if the page is only now opening its address. */
const paneBeforeReload = () => (session.store.getState().run === null ? recallPane() : null);

/** Opens the short machine of that name, or else the newest draft or the starter, with the code beside the stage. */
export const openEditor = async (signal: AbortSignal, name?: string): Promise<void> => {
  const named = name === undefined ? undefined : shortMachineSource(name);
  const source = named ?? paneBeforeReload()?.text ?? listCodeDrafts()[0]?.source ?? STARTER;
  const open = await prepareOpen(source, {
    ...(name !== undefined &&
      named === undefined && {
        notices: [`There is no machine called “${name}”. Press Open to see those that there are.`],
      }),
    remember: false,
    isPausePressed: false,
    play: !prefersReducedMotion(),
  });
  if (!signal.aborted) open();
};

/** Brings back the pane and its edits, if a reload has just opened the code that they belong to. */
export const restorePane = (): void => {
  const pane = recallPane();
  if (pane === null || pane.ran !== sourceOnStage()) return;
  pageEditor().restore(pane.text);
  if (pane.isOpen) pageLayout.occupy('code');
};
