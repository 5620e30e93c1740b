import { guarantorOf } from '../../check/run/guarantees.ts';
import { readClock } from '../../runtime/clock.ts';
import { isChanged } from '../../sim/changes/changes.ts';
import { choiceOf } from '../../sim/changes/choice.ts';
import { brokenAssumption } from '../../sim/protocol/assumptions.ts';
import { Run } from '../../sim/run/run.ts';
import { ScenarioError } from '../../sim/scenario/errors.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { parametersOf } from '../../sim/world/nodes.ts';
import { advanceWithinBudget, EVENT_READ_BUDGET_MILLIS } from '../playback/advance.ts';
import { isStory } from '../story/story-state.ts';

/**
 * The minimum virtual time by which the copy of the run stays ahead. Each extension restarts the stage's animations, so
 * the copy advances twice this far at a time.
 */
const LEAD_MICROS = 250_000;
/** The longest run, in events, that is replayed just to keep its animation accurate. */
const MAX_REPLAYED_EVENTS = 20_000;

/**
 * Returns true if a monitor's violation could pause Play. In free play, that requires a changed algorithm or a broken
 * assumption.
 */
const mayPause = ({ protocol, scenario }: Run): boolean => {
  const isModified = scenario.rulesOff?.length || isChanged(scenario) || choiceOf(scenario);
  if (isModified || isStory(scenario)) return true;
  const parameters = parametersOf(protocol, scenario);
  const soFar = { parameters, scenario, script: scenario.script, unreachable: null };
  return protocol.monitors.some(({ id, isAboutTime, kind }) => {
    const guarantor = kind === 'always' && !isAboutTime && guarantorOf(protocol, id, parameters);
    return guarantor && brokenAssumption(protocol, soFar, guarantor, scenario.untilMicros) !== null;
  });
};

/**
 * Returns the time of the next violation that the monitors of `known` have found, or else the time up to which they
 * have found none.
 */
const knownClearMicros = (known: Run, { eventCount }: Run): number =>
  known.broken.find(({ atEvent }) => atEvent >= eventCount)?.atMicros ??
  (known.isMonitoringBehind ? 0 : known.knownUntilMicros);

/**
 * Simulates a copy of a run, with its monitors, ahead of the run. It stops the stage's animations from passing a
 * violation at which Play will pause.
 */
export class ViolationPredictor {
  #watched: { readonly scenario: Scenario; readonly mayPause: boolean } | null = null;
  #copy: Run | null = null;
  #goalMicros = 0;
  #clearMicros = 0;

  /** Call in every frame of Play. Returns a time before which the run has no further violation. */
  clearUntilMicros(run: Run, mayCopy: boolean): number {
    const { scenario } = run;
    if (this.#watched?.scenario !== scenario) {
      this.#watched = { scenario, mayPause: !mayCopy || mayPause(run) };
      [this.#copy, this.#goalMicros, this.#clearMicros] = [null, 0, 0];
    }
    if (!this.#watched.mayPause) return Number.POSITIVE_INFINITY;
    if (!mayCopy || run.eventCount > MAX_REPLAYED_EVENTS) return knownClearMicros(run, run);
    this.#copy ??= Run.start(run.protocol, scenario);
    this.#lookAhead(this.#copy, run.nowMicros);
    return Math.min(this.#clearMicros, knownClearMicros(this.#copy, run));
  }

  #lookAhead(copy: Run, nowMicros: number): void {
    if (this.#goalMicros < nowMicros + LEAD_MICROS) this.#goalMicros = nowMicros + 2 * LEAD_MICROS;
    if (this.#clearMicros >= this.#goalMicros) return;
    try {
      if (advanceWithinBudget(copy, this.#goalMicros, readClock, EVENT_READ_BUDGET_MILLIS))
        this.#clearMicros = this.#goalMicros;
    } catch (error) {
      // The run itself reports the error when it gets there, and stops.
      if (!(error instanceof ScenarioError)) throw error;
      this.#clearMicros = Number.POSITIVE_INFINITY;
    }
  }
}
