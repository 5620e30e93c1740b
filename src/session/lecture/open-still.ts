import { readClock } from '../../runtime/clock.ts';
import type { View } from '../../scenario/links/view.ts';
import { runOptions } from '../../scenario/run-options.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { BranchTree } from '../branches/branches.ts';
import { seekWithinBudget } from '../playback/seek.ts';
import type { RunMoment } from '../state.ts';
import { createSession, type Session } from '../store.ts';
import type { LectureItemMoment } from './enter-item.ts';

const SLICE_MILLIS = 32;

/**
 * The number of event records cached by a run that several still pictures share. Each picture reads the events before
 * it, and an uncached event would be simulated again for every picture.
 */
const SHARED_RECORDS = 50_000;

/**
 * The moment of a still picture. `tree` is set for an indistinguishable run (“For all n3 knows…”), which needs its
 * branches to be drawn as on the page.
 */
type StillEntry = LectureItemMoment & { readonly tree?: BranchTree };

const seekInSlices = async (run: Run, moment: RunMoment, signal: AbortSignal): Promise<void> => {
  do {
    await new Promise((resolve) => setTimeout(resolve));
    signal.throwIfAborted();
  } while (!seekWithinBudget(run, moment, readClock, SLICE_MILLIS));
};

const openSession = (
  protocol: Protocol,
  run: Run,
  { atMicros, eventCount, scenario, tree }: StillEntry,
  view: View,
): Session => {
  const still = createSession();
  still.open(protocol, scenario, atMicros, {
    run,
    eventCount,
    view,
    ...(tree && { tree }),
    remember: false,
    isPausePressed: false,
  });
  return still;
};

/** Opens a session that is paused at a moment. The page stays responsive meanwhile. */
export const openPausedSession = async (
  protocol: Protocol,
  entry: StillEntry,
  view: View,
  signal: AbortSignal,
): Promise<Session> => {
  const run = Run.start(protocol, entry.scenario, runOptions);
  await seekInSlices(run, entry, signal);
  return openSession(protocol, run, entry, view);
};

/**
 * Returns each step with a session that is paused at it. Steps of the same scenario share one simulation, so these
 * sessions must not be played further.
 */
export const openPausedSessions = async <Step extends LectureItemMoment>(
  protocol: Protocol,
  steps: readonly Step[],
  view: View,
  signal: AbortSignal,
): Promise<readonly (Step & { readonly view: Session })[]> => {
  const runs = new Map<Scenario, Run>();
  const simulate = async (scenario: Scenario): Promise<Run> => {
    const run = Run.start(protocol, scenario, { ...runOptions, mostRecords: SHARED_RECORDS });
    const times = steps.flatMap((step) => (step.scenario === scenario ? step.atMicros : []));
    await seekInSlices(run, { atMicros: Math.max(...times), eventCount: null }, signal);
    runs.set(scenario, run);
    return run;
  };
  const stills: (Step & { readonly view: Session })[] = [];
  for (const step of steps) {
    const run = runs.get(step.scenario) ?? (await simulate(step.scenario));
    await seekInSlices(run, step, signal);
    stills.push({ ...step, view: openSession(protocol, run.share(), step, view) });
  }
  return stills;
};
