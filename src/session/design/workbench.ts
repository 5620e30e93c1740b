import { createStore } from 'zustand';
import {
  designAddress,
  designKey,
  type LinkedProblem,
  type OwnProblem,
} from '../../course/design/address.ts';
import { type DesignAttempt, formatAttempt, parseAttempt } from '../../course/design/attempt.ts';
import { listJudged } from '../../course/design/objective.ts';
import type { DesignSolution, LearnerDesign } from '../../course/design/problem.ts';
import type { ItemWork } from '../../course/work.ts';
import type { WhatIfTrial } from '../../narration/what-if.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { loadStoredResult, recordChallengeOrDesignAttempt } from '../course/results.ts';
import { runInWorkFolder, workFolderOf } from '../course/storage.ts';
import { playWhatIfTrial } from '../free-play/play-case.ts';
import { shouldRecordAnswers } from '../lecture/slides.ts';
import { createSession, type Session } from '../store.ts';
import { LATEST_WAIT_TAB } from '../view/wait-tab.ts';
import { editProblem } from './edit-problem.ts';

/** A problem and the attempt at it: one step of the undo history. */
export interface DesignDraft extends DesignAttempt {
  readonly problem: LinkedProblem['problem'];
  /**
   * Where the design came from. Only the learner's own design, or a starting design that already solves the problem,
   * counts as their work.
   */
  readonly source: 'start' | 'link' | 'solution' | 'learner';
}

/** A run on the stage, in place of the map. */
export interface DesignRunOnStage {
  readonly session: Session;
  readonly protocol: Protocol;
  readonly trial: WhatIfTrial;
  /** The index of the requirement that the run tests, if any. */
  readonly requirement?: number | undefined;
  /** True if that requirement limits a request's time. The page then shows what the run's last request waited for. */
  readonly isTimed: boolean;
}

/** A design that solves a problem with an objective. */
export interface DesignWithLatency {
  readonly design: LearnerDesign;
  readonly timeMillis: number;
}

/** The state of the design page. */
export interface DesignWorkbenchState {
  readonly draft: DesignDraft;
  /** The earlier drafts, the latest last. */
  readonly past: readonly DesignDraft[];
  readonly watched: DesignRunOnStage | null;
  /** The learner's fastest solution. */
  readonly best: DesignWithLatency | undefined;
  /** The shortest time of any solution that has been shown, whoever made it. The hints continue from that time. */
  readonly reachedMillis: number | undefined;
  /** The versions of the problem, including edited ones, that some design has solved since the page opened. */
  readonly solved: readonly DesignDraft['problem'][];
}

const startOf = (problem: DesignDraft['problem']): DesignDraft => ({
  problem,
  design: problem.start,
  dropped: [],
  source: 'start',
});

const isOwn = ({ source }: DesignDraft, isSolved: boolean): boolean =>
  source === 'learner' || (source === 'start' && isSolved);

/** Stores an attempt as the learner's work, if it is theirs. */
const record = (
  folder: string,
  draft: DesignDraft,
  isSolved: boolean,
  timeMillis?: number,
): void => {
  if (isOwn(draft, isSolved) && shouldRecordAnswers())
    runInWorkFolder(folder, () =>
      recordChallengeOrDesignAttempt(
        designKey(draft.problem),
        [formatAttempt(draft)],
        isSolved,
        timeMillis,
      ),
    );
};

/**
 * Returns the stored work on a problem. In front of a class it returns none, so that the class does not see the
 * lecturer's solution.
 */
const loadWork = (problem: DesignDraft['problem']): ItemWork =>
  (shouldRecordAnswers() && loadStoredResult(designKey(problem))) || {};

const loadBest = (problem: DesignDraft['problem']): DesignWithLatency | undefined => {
  const { moves: [text = ''] = [], timeMillis } = loadWork(problem);
  const stored = parseAttempt(problem.requirements, text);
  return typeof stored === 'string' || timeMillis === undefined
    ? undefined
    : { design: stored.design, timeMillis };
};

const resume = ({ attempt, problem }: LinkedProblem): DesignDraft => {
  const [text] = loadWork(problem).moves ?? [];
  // After a reload, the design in the address may be the learner's own, which is recognised by comparing it with the
  // stored one.
  if (attempt)
    return { problem, ...attempt, source: formatAttempt(attempt) === text ? 'learner' : 'link' };
  const stored = parseAttempt(problem.requirements, text ?? '');
  return typeof stored === 'string' ? startOf(problem) : { problem, ...stored, source: 'learner' };
};

/** Creates the state of the design page. It opens with the link's design, or else the learner's last one. */
export const createDesignWorkbench = (
  linked: LinkedProblem,
  showAddress: (hash: string) => void,
) => {
  // Find the storage folder now. A verdict can arrive as the page closes, when the browser is already in another
  // assignment.
  const folder = workFolderOf(designKey(linked.problem));
  const stored = loadBest(linked.problem);
  const store = createStore<DesignWorkbenchState>()(() => ({
    draft: resume(linked),
    past: [],
    watched: null,
    best: stored,
    reachedMillis: stored?.timeMillis,
    solved: [],
  }));
  const { getState: get, setState: set } = store;

  const show = (draft: DesignDraft, past: readonly DesignDraft[]): void => {
    set({ draft, past, watched: null });
    showAddress(designAddress({ problem: draft.problem, attempt: draft }));
    // Store the design at once, because the learner may hand in before its verdicts arrive. Marking judges the design
    // again anyway.
    record(folder, draft, false);
  };

  const change = (changes: Partial<DesignDraft>): void => {
    const { draft, past } = get();
    const next = { ...draft, ...changes };
    if (!isSameValue({ ...next, source: draft.source }, draft)) show(next, [...past, draft]);
  };

  return {
    store,
    setDesign: (design: LearnerDesign): void => change({ design, source: 'learner' }),
    setDropped: (dropped: readonly number[]): void => change({ dropped, source: 'learner' }),
    startAgain: (): void => change(startOf(get().draft.problem)),

    /** Records that a draft meets its requirements, with its time if the problem has an objective. */
    recordSolved(draft: DesignDraft, timeMillis?: number): void {
      const { best, reachedMillis, solved } = get();
      record(folder, draft, true, timeMillis);
      set({ solved: [...new Set([...solved, draft.problem])] });
      if (timeMillis === undefined) return;
      set({ reachedMillis: Math.min(timeMillis, reachedMillis ?? timeMillis) });
      if (isOwn(draft, true) && timeMillis <= (best?.timeMillis ?? timeMillis))
        set({ best: { design: draft.design, timeMillis } });
    },

    /**
     * Records, for the lecturer, that the learner has correctly named the conflicting requirements. Undo does not
     * remove this.
     */
    nameConflict(conflict: readonly number[]): void {
      const { draft, past } = get();
      show(
        { ...draft, conflict, source: 'learner' },
        past.map((each) => (each.problem === draft.problem ? { ...each, conflict } : each)),
      );
    },

    showSolution({ design, dropped }: DesignSolution): void {
      change({ design, dropped: dropped === undefined ? [] : [dropped], source: 'solution' });
    },

    /**
     * Changes the problem, which makes it the user's own. If the requirements change, so do their conflicts, so every
     * dropped requirement is restored.
     */
    editProblem(changes: Partial<OwnProblem>): void {
      const problem = editProblem(get().draft.problem, changes);
      change({
        problem,
        source: 'link',
        ...(changes.requirements && { dropped: [], conflict: undefined }),
      });
    },

    undo(): void {
      const { past } = get();
      const last = past.at(-1);
      if (last) show(last, past.slice(0, -1));
    },

    /** Plays a run in a separate session, so that the page keeps its address and its design. */
    watch(protocol: Protocol, trial: WhatIfTrial, requirement?: number): void {
      const session = get().watched?.session ?? createSession();
      playWhatIfTrial(session, protocol, trial);
      const isTimed = listJudged(get().draft.problem)[requirement ?? -1]?.kind === 'time';
      session.store.setState({
        sideView: isTimed ? LATEST_WAIT_TAB : session.store.getInitialState().sideView,
      });
      set({ watched: { session, protocol, trial, requirement, isTimed } });
    },

    stopWatching(): void {
      const { draft, past } = get();
      // If a link opened this run, rewrite the address so that it no longer contains the run.
      if (linked.view) show(draft, past);
      else set({ watched: null });
    },
  };
};

export type DesignWorkbench = ReturnType<typeof createDesignWorkbench>;
