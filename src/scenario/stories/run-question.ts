import { judgeRun } from '../../check/run/judge-run.ts';
import { isViolated } from '../../check/run/property-verdict.ts';
import { resultText } from '../../kit/presentation/words.ts';
import { titleFromId } from '../../kit/protocol/defaults.ts';
import type { OperationRecord } from '../../sim/clients/operation.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { Micros } from '../../sim/data/time.ts';
import { COMMON_PROPERTIES } from '../../sim/protocol/criteria.ts';
import type { NodeDescription } from '../../sim/protocol/descriptions.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { NodeState } from '../../sim/run/record.ts';
import { Run, type RunOptions } from '../../sim/run/run.ts';
import { InvariantError } from '../../sim/scenario/errors.ts';
import type { Prediction, RunQuestion, Scenario } from '../../sim/scenario/scenario.ts';
import { findName } from '../../story/names.ts';
import { foldAnswer, hasSameValue } from './same-answer.ts';

const yesOrNo = (is: boolean): string => (is ? 'yes' : 'no');

/** Formats how an operation ended: the one value read, `nothing`, `ok`, `fail` or `no answer`. */
export const outcomeOf = (operation: OperationRecord | undefined): string => {
  if (operation?.outcome === 'fail') return 'fail';
  if (operation?.outcome !== 'ok') return 'no answer';
  return operation.result?.kind === 'value' ? (operation.result.value ?? 'nothing') : 'ok';
};

/** Like `outcomeOf`, but also gives several values, `1, 2`, and whether a compare-and-set `swapped`. */
const resultOf = (operation: OperationRecord | undefined): string =>
  operation?.outcome === 'ok' && operation.result !== null && operation.result.kind !== 'done'
    ? resultText(operation.result)
    : outcomeOf(operation);

/** Describes the servers at the run's current position. */
const serversOf = ({ world, protocol }: Run) =>
  world.nodeIds
    .map((id) => world.node(id))
    .filter(({ kind, status }) => kind === 'server' && status !== 'removed')
    .map((node) => ({ node, description: protocol.describeNode(node.state) }));

/**
 * Whether a server has committed the entry at an index. A description has only the end of a long
 * log.
 */
const countsCommitted = (
  { log, logLength, committedLength }: NodeDescription,
  index: number,
): boolean => {
  const cell = log.find((each) => each.index === index);
  const [first] = log;
  if (cell !== undefined || first === undefined || index > first.index) {
    return cell?.committed === true;
  }
  const place = logLength - log.length - (first.index - index);
  return place >= 0 && place < committedLength;
};

const areAllSame = (values: readonly unknown[]): boolean =>
  values.every((value) => isSameValue(value, values[0]));

/** Whether the running replicas store the same data. In a sharded store, each key is compared among its own replicas. */
const doReplicasAgree = (run: Run): boolean => {
  const running = serversOf(run).filter(({ node }) => node.status !== 'down');
  const { replicasOfKey } = run.protocol;
  const replicas = running.flatMap(({ description: { replica } }) =>
    replica === undefined ? [] : [replica],
  );
  if (replicasOfKey === undefined && replicas.length > 0) return areAllSame(replicas);
  const stores = running.map(({ description, node }) => ({
    node,
    values: new Map(Object.entries(description.stores ?? {})),
  }));
  return stores.every(({ node: { state }, values }) =>
    [...values.keys()].every((key) => {
      const owners = replicasOfKey?.(state, key);
      const copies = stores.filter(
        (each) => owners?.includes(each.node.id) ?? each.values.has(key),
      );
      return areAllSame(copies.map((each) => each.values.get(key)));
    }),
  );
};

/** Whether a property is never violated or, for a coverage check, whether its event happens. */
const doesPropertyHold = (run: Run, id: string): boolean => {
  const monitor = run.protocol.monitors.find((each) => each.id === id);
  if (monitor === undefined && COMMON_PROPERTIES.some((each) => each === id))
    return !judgeRun(run, { properties: [id] }).some(isViolated);
  return monitor?.kind === 'sometimes'
    ? run.seen.some((each) => each.monitor.id === id)
    : run.broken.every((each) => each.monitor.id !== id);
};

const firstLeaderOf = (run: Run, epoch: number): NodeId | null => {
  run.advanceTo(run.scenario.untilMicros);
  for (const { node, before, after } of run.records) {
    if (node === null || after === null || after === before) continue;
    if (run.world.node(node).kind !== 'server') continue;
    const description = run.protocol.describeNode(after);
    if (description.leads && description.epoch === epoch) return node;
  }
  return null;
};

/** Returns the operation that an `outcome` question asks about. */
const operationOf = (
  run: Run,
  question: Extract<RunQuestion, { readonly kind: 'outcome' }>,
): OperationRecord | undefined =>
  run.operations.filter(({ client }) => client === question.client)[question.operation - 1];

/** Returns the role that questions and goals test. In a user's `leader.beating` it is the innermost state, although the stage says Leader. */
export const roleOf = (protocol: Protocol, state: NodeState): string =>
  protocol.listsVariables ? titleFromId(state.value) : protocol.describeNode(state).role;

const computeAnswer = (run: Run, question: RunQuestion): string => {
  const { protocol, scenario } = run;
  const described = (id: NodeId, atMicros: Micros): NodeDescription => {
    run.seekTo(atMicros);
    return protocol.describeNode(run.world.node(id).state);
  };
  switch (question.kind) {
    case 'leader':
      return firstLeaderOf(run, question.epoch) ?? 'nobody';
    case 'committed':
      run.seekTo(question.atMicros);
      return yesOrNo(
        serversOf(run).some(({ description }) => countsCommitted(description, question.index)),
      );
    case 'outcome':
      run.seekTo(scenario.untilMicros);
      return resultOf(operationOf(run, question));
    case 'value':
      return described(question.node, question.atMicros).value;
    case 'role':
      run.seekTo(question.atMicros);
      return roleOf(protocol, run.world.node(question.node).state);
    case 'epoch': {
      const { epoch } = described(question.node, question.atMicros);
      return epoch === null ? 'none' : String(epoch);
    }
    case 'field': {
      const { fields } = described(question.node, question.atMicros);
      const name = findName(
        question.field,
        fields.map((field) => field.name),
      );
      return fields.find((field) => field.name === name)?.value ?? 'none';
    }
    case 'agree':
      run.seekTo(question.atMicros);
      return yesOrNo(doReplicasAgree(run));
    case 'holds':
      run.seekTo(scenario.untilMicros);
      return yesOrNo(doesPropertyHold(run, question.monitor));
  }
};

/** A computed answer, and the index of the first candidate that states it, or null. */
interface Match {
  readonly answer: string;
  readonly index: number | null;
}

/**
 * Answers a question in a word or two (see the table in src/docs/story-reference.md) by running a scenario from its
 * start as far as needed, and finds the answer among some candidates. Errors from the run propagate.
 */
export const matchAnswer = (
  protocol: Protocol,
  scenario: Scenario,
  question: RunQuestion,
  candidates: readonly string[],
  options: RunOptions = {},
): Match => {
  const run = Run.start(protocol, scenario, { ...options, monitors: question.kind === 'holds' });
  const answer = computeAnswer(run, question);
  // Stored stories say `ok` for an operation that returns several values.
  const accepted =
    question.kind === 'outcome' ? [answer, outcomeOf(operationOf(run, question))] : [answer];
  // Other answers may themselves start with "not", and so may a question's option.
  const [, excluded] =
    (candidates.length === 1 &&
      ['role', 'leader', 'epoch'].includes(question.kind) &&
      /^not (.+)/.exec(`${candidates[0]}`)) ||
    [];
  if (excluded !== undefined && !answer.startsWith('not ')) {
    const isExcluded = accepted.some(
      (each) => foldAnswer(each) === foldAnswer(excluded) || hasSameValue(excluded, each),
    );
    return { answer, index: isExcluded ? null : 0 };
  }
  // The same text comes first, so that options such as 1.1 and 1.10 stay distinct.
  const index = [
    ...accepted.map((each) => candidates.map(foldAnswer).indexOf(foldAnswer(each))),
    candidates.findIndex((each) => hasSameValue(each, answer)),
  ].find((each) => each >= 0);
  return { answer, index: index ?? null };
};

/** The run's answer and the index of the correct option, which is null if no option matches. */
export interface RunQuestionSolution {
  readonly option: number | null;
  /** The correct option's text, or else the run's own answer. */
  readonly answer: string;
}

/**
 * Finds the correct option of a prediction by running the scenario. Errors from the run propagate.
 */
export const solutionOf = (
  protocol: Protocol,
  scenario: Scenario,
  { options, answer }: Prediction,
  runOptions: RunOptions = {},
): RunQuestionSolution => {
  const text = (place: number): string => {
    const option = options[place];
    if (option === undefined) throw new InvariantError(`There is no option ${place + 1}.`);
    return option.text;
  };
  if (answer.kind === 'option') {
    return { option: answer.option - 1, answer: text(answer.option - 1) };
  }
  const candidates = options.map(({ text: words, value = words }) => value);
  const { answer: computed, index } = matchAnswer(
    protocol,
    scenario,
    answer,
    candidates,
    runOptions,
  );
  return { option: index, answer: index === null ? computed : text(index) };
};
