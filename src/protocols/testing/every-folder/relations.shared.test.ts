import { describe, expect, it } from 'vitest';
import { describeVerdict, type PropertyVerdict } from '../../../check/run/property-verdict.ts';
import { RunObserver } from '../../../check/run/run-observer.ts';
import { lazy } from '../../../kit/protocol/lazy.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { isSoak } from '../../../sim/testing/soak.ts';
import { World } from '../../../sim/world/world.ts';
import {
  drawCondition,
  extremeConditions,
  type Fault,
  slowedDown,
  withHarmlessFault,
} from './conditions.ts';
import type { SharedTests } from './shared-runs.ts';

const play = (protocol: Protocol, scenario: Scenario, properties?: readonly string[]) => {
  const observer = new RunObserver(protocol, scenario, { properties });
  const world = new World(protocol, scenario, { onRecord: observer.observe });
  world.advanceTo(scenario.untilMicros);
  const verdicts = observer.judge(world).filter(({ kind }) => kind !== 'sometimes');
  return { operations: observer.operations, verdicts };
};

/** The words that blame a fault, and the conditions in which that fault occurs. */
const BLAME: readonly (readonly [RegExp, readonly Fault[]])[] = [
  [
    /\b(is|are) down|crashed at|has crashed|no server is running/,
    ['dead from the start', 'restart', 'crash'],
  ],
  [/restarted|lost (its|their) memory/, ['restart']],
  [/disk write/, ['disk stall']],
  [
    /last (repair|action)/,
    [
      'restart',
      'crash',
      'pause',
      'brief pause',
      'brief partition',
      'disk stall',
      'all links cut',
      'dead from the start',
    ],
  ],
  [/paused|a pause/, ['pause', 'brief pause']],
  [/\b(is|are|was) cut|partition/, ['all links cut', 'brief partition']],
  [/message loss|loss of|lose messages/, ['loss']],
  [/too slow|(round trips|delays) of up to/, ['slow links', 'disk stall']],
  [
    /held back:|(is|are|turned) Byzantine|clock running|queuing|not started|no server reaches the servers/,
    [],
  ],
];

/** The words that deny a fault, and the conditions in which they would be false. */
const DENIAL: readonly (readonly [RegExp, readonly Fault[]])[] = [
  [/all (running )?servers .*connected|are connected/, ['all links cut', 'dead from the start']],
  [/stable network|network is stable/, ['loss', 'all links cut']],
];

/** Returns a verdict's reasons. What a protocol assumes is not a statement about the run. */
const reasonOf = (verdict: PropertyVerdict): string =>
  `${describeVerdict(verdict)} ${verdict.assumption ?? ''}`.replace(/ assumes [^.;]*/g, '');

const lines = (verdicts: readonly PropertyVerdict[]): readonly string[] =>
  verdicts.map((verdict) => `${verdict.id}: ${reasonOf(verdict)}`);

/** Slower timers draw other random numbers, so a race may need another seed. */
const SEEDS_FOR_A_RACE = 8;

/** Switching these rules off plants a delay that no setting scales, so the slower run has no bug to catch. */
const FIXED_DELAY_RULES = ['snapshot/marker-first'];

const FIRST_SEED = Number(process.env['QUORATE_FIRST_SEED'] ?? 1);

export const tests: SharedTests = (protocol) => {
  const liveness = protocol.monitors
    .filter(({ isAboutTime, isTimedSafety }) => isAboutTime && !isTimedSafety)
    .map(({ id }) => id);

  const drawn = Array.from({ length: isSoak ? 20 : 4 }, (_, index) =>
    drawCondition(protocol, FIRST_SEED + index),
  );

  describe.each([...extremeConditions(protocol), ...drawn])(
    '$name',
    ({ faults, name: condition, scenario }) => {
      const played = lazy(() => play(protocol, scenario));
      const has = (some: readonly Fault[]): boolean => some.some((each) => faults.includes(each));
      const having = (test: (verdict: PropertyVerdict) => boolean) =>
        lines(played().verdicts.filter(test));

      it('breaks no guarantee', () => {
        expect(having(({ promised, status }) => promised && status === 'violated')).toEqual([]);
      });

      it('gives only reasons that agree with the script', () => {
        const untrue = [
          ...BLAME.filter(([, occurs]) => !has(occurs)),
          ...DENIAL.filter(([, isFalse]) => has(isFalse)),
        ];
        expect(having((each) => untrue.some(([words]) => words.test(reasonOf(each))))).toEqual([]);
      });

      if (isSoak || scenario === drawn[0]?.scenario)
        it('gives the same verdicts after a harmless fault', () => {
          const statuses = ({ verdicts }) => verdicts.map(({ id, status }) => `${id} ${status}`);
          expect(statuses(play(protocol, withHarmlessFault(scenario, scenario.seed)))).toEqual(
            statuses(played()),
          );
        });

      if (faults.join() === 'crash')
        it('misses no quorum after one crash', () => {
          expect(having((each) => /no server reaches a quorum/.test(reasonOf(each)))).toEqual([]);
        });

      it('never says that each request was answered if one was not', () => {
        const hasTimeout = played().operations.some(({ outcome }) => outcome === 'unknown');
        const boasts = having((each) => /requests?, each answered/.test(reasonOf(each)));
        expect(hasTimeout ? boasts : []).toEqual([]);
      });

      if (!has(['crash', 'pause', 'all links cut', 'dead from the start']))
        it('is not pending for lack of servers or links', () => {
          const lack = /\b(is|are) (down|paused|cut)|timely|not all/;
          const isLacking = ({ sentence, status }: PropertyVerdict): boolean =>
            status === 'undecided' && lack.test(sentence ?? '');
          expect(having(isLacking)).toEqual([]);
        });

      if (condition === 'healthy')
        it('misses no deadline, and lists no criterion that is neither judged nor claimed', () => {
          expect(having(({ isExcused }) => isExcused === true)).toEqual([]);
          const isNoise = ({ id, isIrrelevant, kind, status }: PropertyVerdict): boolean =>
            kind === 'history' &&
            status === 'not-applicable' &&
            !isIrrelevant &&
            protocol.guarantees.every(({ verdict }) => verdict !== id);
          expect(having(isNoise)).toEqual([]);
        });

      if (condition === 'all links cut')
        it('has no liveness property, criterion or convergence that holds', () => {
          const needsMessages = ({ id, kind }: PropertyVerdict): boolean =>
            kind !== 'always' || liveness.includes(id);
          expect(having((each) => each.status === 'holds' && needsMessages(each))).toEqual([]);
        });

      if (condition === 'dead from the start')
        it('has nothing that holds', () => {
          expect(having(({ status }) => status === 'holds')).toEqual([]);
        });
    },
  );

  const coverageChecks = protocol.monitors
    .filter(({ kind }) => kind === 'sometimes')
    .map(({ id }) => id);
  const ruleScenarios = (protocol.ruleScenarios?.() ?? []).filter(
    ({ breaks, rule }) => !coverageChecks.includes(breaks) && !FIXED_DELAY_RULES.includes(rule),
  );

  it.runIf(ruleScenarios.length > 0)(
    'catches each switched-off rule when all delays and timeouts are five times as long',
    () => {
      const uncaught = ruleScenarios.filter(({ breaks, rule, scenario }) => {
        const slow = slowedDown(protocol, { ...scenario, rulesOff: [rule] }, 5);
        return Array.from({ length: SEEDS_FOR_A_RACE }, (_, index) => slow.seed + index).every(
          (seed) => play(protocol, { ...slow, seed }, [breaks]).verdicts[0]?.status !== 'violated',
        );
      });
      expect(uncaught.map(({ rule }) => rule)).toEqual([]);
    },
  );
};
