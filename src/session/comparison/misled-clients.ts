import { judgeRun } from '../../check/run/judge-run.ts';
import { BUDGET_STEPS } from '../../hunt/safeguards/harm.ts';
import { loadedPhasesOf } from '../../narration/index.ts';
import { tagMisleadingReplies } from '../../narration/rules.ts';
import type { OperationRecord } from '../../sim/clients/operation.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { Run } from '../../sim/run/run.ts';
import { criterionLabels } from '../verdicts/criteria.ts';
import { violationCalloutOf } from './harm-step.ts';
import type { RunsWithAndWithoutRule } from './record-run.ts';

/** A request whose reply has misled its client, and the consistency criterion that this violates. */
export interface MisledClientRequest {
  readonly request: OperationRecord;
  readonly property: 'no-lost-writes' | 'linearizable';
  /** The word on the request's tag, such as `lost` or `discarded`. */
  readonly word: string;
}

/** Lists the requests that are tagged as lost, discarded or stale. */
const listMisled = (run: Run): readonly MisledClientRequest[] => {
  const phases = loadedPhasesOf(run.protocol);
  const tags = phases && tagMisleadingReplies(run, phases, run.operations);
  return run.operations.flatMap((request): MisledClientRequest | [] => {
    const { kind, label: word = '' } = tags?.get(request.id) ?? {};
    if (kind === 'stale') return { request, word, property: 'linearizable' };
    return kind === 'lost' || kind === 'discarded'
      ? { request, word, property: 'no-lost-writes' }
      : [];
  });
};

/**
 * Returns true if a request has the same result in the given run. Such a read would show no difference between the two
 * runs.
 */
const hasSameReply = ({ operations }: Run, { id, result }: OperationRecord): boolean =>
  operations.some((each) => each.id === id && isSameValue(each.result, result));

/**
 * Returns a request whose client is misled only in the run without the rule, according to both its tag and a verdict. A
 * stale read does not count if the protocol allows stale reads anyway. The protocol's narrator must be loaded.
 */
export const findMisledClient = ([real, altered]: RunsWithAndWithoutRule):
  | MisledClientRequest
  | undefined => {
  const misled = listMisled(altered);
  if (misled.length === 0 || listMisled(real).length > 0) return undefined;
  const properties = ['no-lost-writes', 'linearizable'];
  const promised = judgeRun(real, { properties, budgetSteps: BUDGET_STEPS }).filter(
    (verdict) => verdict.promised || verdict.id === 'no-lost-writes',
  );
  if (promised.some(({ status }) => status === 'violated' || status === 'undecided'))
    return undefined;
  return misled.findLast(
    ({ property, request }) =>
      promised.some(({ id }) => id === property) &&
      !(property === 'linearizable' && hasSameReply(real, request)) &&
      violationCalloutOf(altered, property)?.evidence?.at(-1)?.node === request.client,
  );
};

const tellRead = ({ client, operation, outcome, result }: OperationRecord): string => {
  if (outcome !== 'ok') return `${client} gets no answer, rather than a stale one`;
  const value = result && 'value' in result ? result.value : null;
  const key = 'key' in operation ? operation.key : 'its key';
  return `${client} reads ${value === null ? `no value for ${key}` : `${key}=${value}`}`;
};

const tellReplies = (
  { property, request, word }: MisledClientRequest,
  own: OperationRecord = { ...request, outcome: 'open' },
): readonly [string, string] => {
  const { client, operation } = request;
  const isAnswered = own.outcome === 'ok';
  if (property === 'linearizable')
    return [
      `${tellRead(own)}${isAnswered ? ', which is up to date' : ''}.`,
      `${tellRead(request)}, although a newer value had been acknowledged or read.`,
    ];
  const write = operation.kind === 'put' ? `${operation.key}=${operation.value}` : 'its write';
  return [
    isAnswered
      ? `${client} was told that ${write} was saved, and the cluster has not ${word} it.`
      : `${client} was never told that ${write} was saved, so the cluster may discard it.`,
    `${client} was told that ${write} was saved, but the cluster has ${word} it.`,
  ];
};

/** Says what a client was told in each run, and what came of it. */
export const describeMisledClient = (
  { operations }: Run,
  victim: MisledClientRequest,
): readonly [string, string] => {
  const [kept, broken] = tellReplies(
    victim,
    operations.find(({ id }) => id === victim.request.id),
  );
  const { title } = criterionLabels[victim.property];
  return [`${kept} “${title}” holds.`, `${broken} This violates “${title}”.`];
};
