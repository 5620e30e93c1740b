import { findFailure } from '../../check/changed/failure.ts';
import { formatTruncatedList } from '../../kit/presentation/words.ts';
import { changesOf } from '../../sim/changes/changes.ts';
import { isRead } from '../../sim/clients/operation.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Phases } from '../../sim/protocol/phases.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { Run } from '../../sim/run/run.ts';
import { ScenarioError } from '../../sim/scenario/errors.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { usualMessageDelayOf } from '../cluster/delay.ts';
import { describeEffectOfAlgorithmChange } from '../endings/change-claims.ts';
import { composeEndingCaption } from '../endings/ending-caption.ts';
import { narrationPhasesFor } from '../endings/factual-phases.ts';
import { clusterConditionOf, conditionListingFaults, requestFatesOf } from '../endings/fates.ts';
import { createLostWritesFinderForRun } from '../lookahead/durability.ts';
import { userCodeErrorClaimOf } from '../lookahead/halt.ts';
import { clusterViewOfLookahead, lookaheadHorizonOf } from '../lookahead/lookahead.ts';
import {
  advanceIncrementally,
  type InterruptibleTask,
  runToCompletion,
} from '../lookahead/task.ts';
import { optionsToCompareWithOriginal } from '../messages/shadow.ts';
import type { CaptionClaim, RequestFateClaim } from '../model/claim.ts';
import { harmOfClaim } from '../model/harm.ts';
import {
  type ActionEpisode,
  MESSAGE_PROGRESS_AT_STOP,
  MIN_STOP_GAP_MICROS,
  type NarrationStop,
  UNMARKED_STOP_DEFAULTS,
} from '../model/stop.ts';
import { mergeStopSubjects, subjectOfClaim } from '../model/subjects.ts';
import { OutcomeLog } from '../outcomes/outcome-log.ts';
import { hasWorkload, violationOutcomesOf } from '../outcomes/run-outcomes.ts';
import { formatAsPastSentence } from '../stops/current-stop.ts';
import type { EpisodeSource } from '../stops/narrator.ts';
import { formatChangedAlgorithmFailure } from '../text/failure.ts';
import { listNarrationClauses, type NarrationClause, stopToClause } from './account-clauses.ts';
import { findDecisiveClause, formatClauses, groupClausesIntoStops } from './fold-clauses.ts';

const MAX_NAMED_CHANGES = 3;
/** The replies to the last step are expected within this many message delays, so the final caption waits that long. */
const DELAYS_TO_SETTLE = 2;

/** Plays a copy of a run through its script and the consequences of its last action. */
function* replay(shown: Run, phases: Phases<never>) {
  const { protocol, scenario } = shown;
  const log = new OutcomeLog(protocol, scenario);
  const records: EventRecord[] = [];
  const { options, steps: pairs } = optionsToCompareWithOriginal(protocol, scenario);
  const run = Run.start(protocol, scenario, {
    ...options,
    onNewRecord(record) {
      options.onNewRecord?.(record);
      records.push(record);
      log.take(record);
    },
  });
  const lastMicros = Math.max(0, ...scenario.script.map(({ atMicros }) => atMicros));
  try {
    yield* advanceIncrementally(
      run,
      hasWorkload(run) ? scenario.untilMicros : lastMicros + lookaheadHorizonOf(phases, shown),
    );
    return { log, pairs, records, run, halt: undefined };
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return { log, pairs, records, run, halt: error.what };
  }
}

/** Returns a stop (a captioned moment) for the first violation of a safety requirement in a run, if there is one. */
const findViolation = (run: Run): NarrationStop<'outcome'> | undefined => {
  const failure = findFailure(run);
  if (failure?.kind !== 'unsafe') return undefined;
  const { atMicros } = failure;
  return {
    ...UNMARKED_STOP_DEFAULTS,
    type: 'outcome',
    kind: 'violated',
    atMicros,
    event: run.events.countUntil(atMicros) - 1,
    text: formatChangedAlgorithmFailure(failure),
    subject: mergeStopSubjects(
      violationOutcomesOf(run).find((each) => each.atMicros === atMicros)?.subject,
    ),
  };
};

const describeOpening = ({ firstEventCount, protocol, scenario }: Run): NarrationStop => {
  const changes = changesOf(protocol, scenario).map(
    ({ blank, formula }) => `“${blank.title}” is now “${formula}” instead of “${blank.original}”`,
  );
  const text = `${formatTruncatedList(changes, MAX_NAMED_CHANGES)}.`;
  return {
    ...UNMARKED_STOP_DEFAULTS,
    type: 'outcome',
    atMicros: 0,
    event: firstEventCount - 1,
    text,
  };
};

/**
 * Creates one stop from a group of clauses. Its time is slightly after the last clause, so that the messages sent are
 * visibly in flight, but that delay does not pass `limitMicros`.
 */
const toStop = (
  run: Run,
  clauses: readonly NarrationClause[],
  limitMicros: Micros,
): NarrationStop => {
  const { atMicros: lastMicros = 0, subject } = clauses.at(-1) ?? {};
  const turningPoint = findDecisiveClause(clauses);
  const flightMicros = turningPoint
    ? 0
    : Math.floor(MESSAGE_PROGRESS_AT_STOP * usualMessageDelayOf(run.scenario));
  const atMicros = Math.max(lastMicros, Math.min(lastMicros + flightMicros, limitMicros));
  return {
    ...UNMARKED_STOP_DEFAULTS,
    type: 'outcome',
    kind: turningPoint?.kind ?? 'step',
    decidingEvent: turningPoint?.decidingEvent,
    atMicros,
    event: run.events.countUntil(atMicros) - 1,
    node: subject?.nodes[0] ?? null,
    text: formatClauses(clauses),
    subject: {
      ...mergeStopSubjects(...clauses.map((each) => each.subject).reverse()),
      messages: subject?.messages ?? [],
    },
  };
};

/**
 * Marks a successful read as inconsistent if its reply is what violates a requirement, even though the read looks
 * correct by itself.
 */
const blameRead = (
  fate: RequestFateClaim,
  violation: NarrationStop | undefined,
): RequestFateClaim => {
  const { completedAtMicros, operation, outcome } = fate.request;
  const isCause =
    isRead(operation.kind) && outcome === 'ok' && completedAtMicros === violation?.atMicros;
  return isCause && harmOfClaim(fate) === null
    ? {
        ...fate,
        text: violation.text,
        result: { ...fate.result, effect: 'inconsistent', label: 'Inconsistent' },
      }
    : fate;
};

/**
 * Creates the final stop of a narrated script, at the run's current position. It reports the violation if there is one,
 * else `verdicts` if they report harm, and else the requests' results followed by `verdicts`.
 */
const describeEnding = (
  run: Run,
  phases: Phases<never>,
  violation: NarrationStop | undefined,
  verdicts: readonly CaptionClaim[],
): NarrationStop<'ending'> => {
  const { eventCount, nowMicros, operations, protocol, world } = run;
  const start = { firstActedAtMicros: 0, firstActionEvent: 0, fromMicros: 0 };
  const cluster = clusterViewOfLookahead(
    {
      ...start,
      world,
      eventsBefore: (count) => run.records.between(0, count),
      notes: [],
      history: operations,
      requests: operations,
      judgeDurability: createLostWritesFinderForRun(run),
    },
    [],
  );
  const results = [
    ...requestFatesOf(protocol, phases, cluster).map((fate) => blameRead(fate, violation)),
    clusterConditionOf(phases, cluster) ?? conditionListingFaults(protocol, cluster),
  ];
  const isFinal = violation !== undefined || verdicts.some(harmOfClaim);
  const { claims, text } = composeEndingCaption(isFinal ? verdicts : [...results, ...verdicts]);
  return {
    ...UNMARKED_STOP_DEFAULTS,
    type: 'ending',
    kind: violation ? 'violated' : 'step',
    atMicros: nowMicros,
    event: eventCount - 1,
    text: violation?.text ?? text,
    subject: violation?.subject ?? mergeStopSubjects(...claims.map(subjectOfClaim)),
    ending: {
      claims,
      allClaims: results,
      recurring: [],
      expiresAtMicros: isFinal ? run.scenario.untilMicros : nowMicros,
      ...(violation && { violation: violation.text }),
    },
  };
};

function* computeAccount(shown: Run, phases: Phases<never>): InterruptibleTask<ActionEpisode> {
  const { halt, log, pairs, records, run } = yield* replay(shown, phases);
  const { firstEventCount, interventions, operations, protocol, scenario } = run;
  // If an error halted the run, stop one microsecond earlier, since the events of that instant are incomplete.
  const limitMicros = Math.max(0, run.nowMicros - Number(halt !== undefined));
  const actedAtMicros = interventions.at(-1)?.atMicros ?? 0;
  const found = findViolation(run);
  const isLast = found !== undefined && found.atMicros >= actedAtMicros;
  const toldMicros = Math.min(limitMicros, isLast ? found.atMicros : limitMicros);
  yield;
  const failure = found
    ? { event: found.event, nodes: found.subject.nodes }
    : { stalledEvent: operations.findLast(({ outcome }) => outcome !== 'ok')?.invokedByEvent };
  const clauses = [
    stopToClause(describeOpening(run)),
    ...listNarrationClauses(
      log,
      phases,
      isLast ? records.slice(0, found.event + 1) : records,
      failure,
      pairs,
    ),
    ...(found && !isLast ? [stopToClause(found)] : []),
  ]
    .filter(({ atMicros }) => atMicros <= toldMicros)
    .sort((one, other) => one.atMicros - other.atMicros);
  const settledMicros =
    Math.max(actedAtMicros, clauses.at(-1)?.atMicros ?? 0) + DELAYS_TO_SETTLE * log.delayMicros;
  const endMicros = Math.min(
    limitMicros,
    isLast ? toldMicros + MIN_STOP_GAP_MICROS : halt ? limitMicros : settledMicros,
  );
  // Clauses are not merged across the start or the last action, because an action that the user has just taken needs a
  // caption at once.
  const breaksMicros = [0, actedAtMicros];
  const steps = groupClausesIntoStops(clauses, breaksMicros).map((group, index, all) => {
    const nextMicros = all[index + 1]?.[0]?.atMicros ?? endMicros;
    const isFixed = breaksMicros.includes(group.at(-1)?.atMicros ?? 0);
    return toStop(run, group, isFixed ? 0 : nextMicros - MIN_STOP_GAP_MICROS);
  });
  yield;
  const verdicts = found
    ? []
    : halt
      ? [userCodeErrorClaimOf(halt)]
      : describeEffectOfAlgorithmChange(protocol, {
          scenario,
          hasDecidingStep: log.hasDecidingStep,
          hasUnansweredRequest: operations.some(({ outcome }) => outcome !== 'ok'),
        });
  run.seekToMoment({ atMicros: endMicros, eventCount: run.events.countUntil(endMicros) });
  const recalled = found && {
    ...found,
    text: isLast ? found.text : formatAsPastSentence(found, found.text),
  };
  const ending = describeEnding(run, narrationPhasesFor(run, phases), recalled, verdicts);
  // If the run ends at the same instant as its last step, the two share a stop.
  const last = steps.find(({ atMicros }) => atMicros === endMicros);
  const text = `${last?.text} ${ending.text}`;
  const stops = last
    ? steps.with(-1, {
        ...ending,
        text,
        decidingEvent: last.decidingEvent,
        ending: { ...ending.ending, ...(found && { violation: text }) },
      })
    : [...steps, ending];
  return {
    firstAction: undefined,
    fromEvent: firstEventCount,
    stops,
    traffic: null,
    question: null,
  };
}

/**
 * Creates a source of accounts. An account narrates the whole script of a run with a changed algorithm as one list of
 * stops, in which a stop may cover several actions.
 */
export const createWholeScriptEpisodeSource = (phases: Phases<never>): EpisodeSource => {
  const cache = new WeakMap<Scenario, ActionEpisode>();
  function* prepareEpisode(run: Run): InterruptibleTask<ActionEpisode> {
    const { scenario } = run;
    const account = cache.get(scenario) ?? (yield* computeAccount(run, phases));
    if (!cache.has(scenario)) cache.set(scenario, account);
    return account;
  }
  return {
    prepareEpisode,
    episodeFrom: (run) => runToCompletion(prepareEpisode(run)),
    firstActionOf: () => undefined,
    hasEpisode: ({ scenario }) => cache.has(scenario),
    beginEpisode: (run, { outcomes }) => ({
      steps: prepareEpisode(run),
      preview: {
        firstAction: undefined,
        fromEvent: run.firstEventCount,
        stops: outcomes.filter(({ action }) => action).slice(-1),
        traffic: null,
        question: null,
      },
    }),
  };
};
