import { commandText, formatList } from '../../kit/presentation/words.ts';
import { uncapitalised } from '../../scenario/wording.ts';
import { isRead, keysOf, type OperationRecord } from '../../sim/clients/operation.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { CaptionClaim, RequestFateClaim } from '../model/claim.ts';
import { harmOfClaim, harmSeverityOf } from '../model/harm.ts';
import { formatResultPredicate, resultWordOf } from '../model/report.ts';
import { isSameResult, judgeRequestResult } from '../model/result.ts';
import { formatOperationInProtocolWords } from '../text/operations.ts';

/** What is true at the end of a run. */
export interface EndingFacts {
  readonly allClaims: readonly CaptionClaim[];
  readonly violated: readonly { readonly id: string; readonly title: string }[];
}

/** One way in which a replay ends differently from the original run. */
export interface EndingDifference {
  /** A clause about the replay: `c1’s write x=1 is now aborted`. */
  readonly now: string;
  /** A clause about the original run: `it was committed`. Absent if `now` implies it. */
  readonly before?: string;
}

interface RankedDifference extends EndingDifference {
  readonly gravity: number;
}

/** Names a request with its client: `c1’s write x=1`, `c2’s read of x`, `c1’s request to acquire the lock`. */
export const nameRequest = (protocol: Protocol, { client, operation }: OperationRecord): string => {
  const isData = protocol.readsReturn !== 'beliefs';
  if (isData && isRead(operation.kind))
    return `${client}’s read of ${formatList(keysOf(operation))}`;
  if (isData && operation.kind === 'put') return `${client}’s write ${commandText(operation)}`;
  return `${client}’s request to ${formatOperationInProtocolWords(protocol, operation)}`;
};

const isFate = (claim: CaptionClaim): claim is RequestFateClaim => claim.result !== undefined;

const isAnswered = ({ result: { reply } }: RequestFateClaim): boolean =>
  reply === 'ok' || reply === 'fail';

/**
 * Returns two predicates for what has become of a request: one in the present tense, to follow the request's name, and
 * one in the past tense, to follow “it”.
 */
const describeFate = (
  fate: RequestFateClaim,
): { readonly present: string; readonly past: string } => {
  const { request, result } = fate;
  if (result.reply === 'ok' && (result.value !== null || isRead(request.operation.kind))) {
    const value = result.value ?? 'no value';
    return { present: `returns ${value}`, past: `returned ${value}` };
  }
  if (!isAnswered(fate) && (result.holders === null || isRead(request.operation.kind)))
    return { present: 'has no reply', past: 'had no reply' };
  if (judgeRequestResult(result).status === 'will-be-lost')
    return { present: formatResultPredicate(fate), past: `was about to be ${result.effect}` };
  return { present: formatResultPredicate(fate), past: `was ${resultWordOf(fate)}` };
};

const compareFates = (
  name: string,
  old: RequestFateClaim,
  fresh: RequestFateClaim,
): EndingDifference | null => {
  const [{ past, present: same }, { present }] = [describeFate(old), describeFate(fresh)];
  const staleness =
    old.result.isStale !== fresh.result.isStale &&
    fresh.result.reply === 'ok' &&
    `is ${fresh.result.isStale ? 'now' : 'no longer'} stale`;
  if (same === present) {
    if (staleness) return { now: `${name} ${staleness}` };
    return isAnswered(old) === isAnswered(fresh)
      ? null
      : { now: `${name} ${isAnswered(fresh) ? 'now gets a' : 'no longer gets a'} reply` };
  }
  // Different words alone are no difference, since two modes of a protocol may name one result differently.
  if (isSameResult(old.result, fresh.result) && isAnswered(old) === isAnswered(fresh)) return null;
  return { now: `${name} ${staleness ? `${staleness} and ` : ''}${present}`, before: `it ${past}` };
};

const listRequestDifferences = (
  protocol: Protocol,
  before: EndingFacts,
  after: EndingFacts,
): readonly RankedDifference[] =>
  before.allClaims
    .filter(isFate)
    .toReversed()
    .flatMap((old) => {
      const name = nameRequest(protocol, old.request);
      const fresh = after.allClaims
        .filter(isFate)
        .find(({ request }) => request.id === old.request.id);
      const difference = fresh
        ? compareFates(name, old, fresh)
        : { now: `${name} is not sent`, before: `it ${describeFate(old).past}` };
      const gravity = Math.max(
        ...[old, fresh ?? old].map((each) => harmSeverityOf(harmOfClaim(each))),
      );
      return difference ? { ...difference, gravity } : [];
    });

const listViolations = (
  one: EndingFacts,
  other: EndingFacts,
  when: string,
): readonly RankedDifference[] =>
  one.violated
    .filter(({ id }) => other.violated.every((each) => each.id !== id))
    .slice(0, 1)
    .map(({ title }) => ({
      now: `“${title}” is ${when} violated`,
      gravity: harmSeverityOf('damage'),
    }));

const conditionOf = ({ allClaims }: EndingFacts): CaptionClaim | undefined =>
  allClaims.findLast(({ result, source }) => !result && source !== 'recovery');

const quoteCondition = (condition: CaptionClaim | undefined): string =>
  `“${`${uncapitalised(condition?.label ?? 'unharmed')} ${condition?.decided ?? ''}`.trim()}”`;

/**
 * Returns a key for comparing the cluster's conditions. Harmless conditions count as equal unless they have decided
 * different values, since they otherwise differ only in details such as which server leads.
 */
const signatureOf = (condition: CaptionClaim | undefined): string | undefined =>
  condition && harmOfClaim(condition) ? condition.kind : condition?.decided;

const compareConditions = (
  before: EndingFacts,
  after: EndingFacts,
): readonly RankedDifference[] => {
  const [old, fresh] = [conditionOf(before), conditionOf(after)];
  if (signatureOf(old) === signatureOf(fresh)) return [];
  const [was, is] = [quoteCondition(old), quoteCondition(fresh)];
  const gravity = Math.max(...[old, fresh].map((each) => harmSeverityOf(harmOfClaim(each ?? {}))));
  return was === is
    ? []
    : [{ now: `the cluster’s state is ${is}`, before: `it was ${was}`, gravity }];
};

/** Lists the ways in which a replay ends differently from its original, the most serious first. */
export const compareEndings = (
  protocol: Protocol,
  before: EndingFacts,
  after: EndingFacts,
): readonly EndingDifference[] =>
  [
    ...listRequestDifferences(protocol, before, after),
    ...listViolations(after, before, 'now'),
    ...listViolations(before, after, 'no longer'),
    ...compareConditions(before, after),
  ].sort((one, other) => other.gravity - one.gravity);

/** Says in a clause that a replay ends as its original did. */
export const describeSameEnding = (protocol: Protocol, { allClaims }: EndingFacts): string => {
  const [only, second] = allClaims.filter(isFate);
  if (second) return 'every request has the same result';
  const detail = only && `: ${nameRequest(protocol, only.request)} ${describeFate(only).present}`;
  return `the result is the same${detail ?? ''}`;
};
