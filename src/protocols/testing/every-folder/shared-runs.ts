import { judgeRun } from '../../../check/run/judge-run.ts';
import type { PropertyVerdict } from '../../../check/run/property-verdict.ts';
import { type Micros, seconds } from '../../../sim/data/time.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import { Run } from '../../../sim/run/run.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';

/** Declares tests for one protocol. A `*.shared.test.ts` file exports one as `tests`. */
export type SharedTests = (protocol: Protocol, runs: SharedRuns) => void | Promise<void>;

/** A playground lasts up to an hour, so only its beginning is played. */
const PLAYGROUND_MICROS = seconds(6);

interface Played {
  readonly run: Run;
  readonly endMicros: Micros;
  verdicts?: readonly PropertyVerdict[];
}

const keyOf = (scenario: Scenario): string =>
  JSON.stringify(
    Object.entries({ rulesOff: [], ...scenario }).toSorted(([a], [b]) => (a < b ? -1 : 1)),
  );

/** Plays each scenario of a protocol when a test first asks for it, and gives the same run to all later tests. */
export class SharedRuns {
  readonly #protocol: Protocol;
  readonly #played = new Map<string, Played>();

  constructor(protocol: Protocol) {
    this.#protocol = protocol;
  }

  /** Returns a scenario's run at its end. A test may seek in it, but not intervene in it or extend it. */
  of(scenario: Scenario): Run {
    const { run, endMicros } = this.#play(scenario);
    run.seekTo(endMicros);
    return run;
  }

  /** Returns the verdicts of `judgeRun` at the end of a scenario's run. */
  verdictsOf(scenario: Scenario): readonly PropertyVerdict[] {
    const played = this.#play(scenario);
    played.verdicts ??= judgeRun(this.of(scenario));
    return played.verdicts;
  }

  /** Releases all runs. */
  clear(): void {
    this.#played.clear();
  }

  #play(scenario: Scenario): Played {
    const key = keyOf(scenario);
    const known = this.#played.get(key);
    if (known !== undefined) {
      const { run, endMicros } = known;
      if (keyOf(run.scenario) !== key || run.knownUntilMicros !== endMicros)
        throw new Error(`An earlier test changed the shared run of “${scenario.title}”.`);
      return known;
    }
    const isPlayground = this.#protocol.scenarios.some(
      (entry) => entry.id === 'playground' && entry.scenario === scenario,
    );
    const endMicros = Math.min(scenario.untilMicros, isPlayground ? PLAYGROUND_MICROS : Infinity);
    const run = Run.start(this.#protocol, scenario, { mostRecords: Infinity });
    run.advanceTo(endMicros);
    const played = { run, endMicros };
    this.#played.set(key, played);
    return played;
  }
}
