import { commandText } from '../../kit/presentation/words.ts';
import { uncapitalised } from '../../scenario/wording.ts';
import type { Claim, FateClaim } from '../model/claim.ts';
import { harmOf } from '../model/harm.ts';
import { isSameResult } from '../model/result.ts';
import { formatInSentence, summariseFate, withReportedLabel } from './fate-summary.ts';

/** What is true at the end of a run. */
export interface EndingFacts {
  readonly allClaims: readonly Claim[];
  readonly violated: readonly { readonly id: string; readonly title: string }[];
}

const isFate = (claim: Claim): claim is FateClaim => claim.result !== undefined;

const isAnswered = ({ result: { reply } }: FateClaim): boolean =>
  reply === 'ok' || reply === 'fail';

const formatFate = (fate: FateClaim): string =>
  formatInSentence(summariseFate(withReportedLabel(fate)));

const compareFates = (before: FateClaim, after: FateClaim): string | null => {
  if (isSameResult(before.result, after.result) && isAnswered(before) === isAnswered(after))
    return null;
  if (
    [before, after].every(({ result }) => result.value !== null || result.holders === null) &&
    [before, after].every(({ result }) => result.reply === 'ok') &&
    before.result.value !== after.result.value
  )
    return `gave ${before.result.value ?? 'nothing'}, now ${after.result.value ?? 'nothing'}`;
  const [was, now] = [before, after].map(formatFate);
  return was === now && isAnswered(before) !== isAnswered(after)
    ? `still ${now}, now ${isAnswered(after) ? 'with' : 'without'} a reply`
    : `was ${was}, now ${now}`;
};

const formatCondition = (condition: Claim | undefined): string =>
  `${uncapitalised(condition?.label ?? 'unharmed')} ${condition?.decided ?? ''}`.trim();

/** Harmless conditions differ only in detail, such as which server leads. */
const signatureOf = (condition: Claim | undefined): string | null =>
  condition && harmOf(condition) ? condition.kind : null;

const listViolations = (one: EndingFacts, other: EndingFacts, when: string): readonly string[] =>
  one.violated
    .filter(({ id }) => other.violated.every((each) => each.id !== id))
    .slice(0, 1)
    .map(({ title }) => `“${title}” is ${when} violated`);

/** Compares the results of two runs of the same actions. `changes` are phrases such as `was committed, now aborted`. */
export const compareEndings = (
  before: EndingFacts,
  after: EndingFacts,
): { readonly changes: readonly string[]; readonly unchanged: string } => {
  const earlier = before.allClaims.filter(isFate);
  const fates = after.allClaims.filter(isFate);
  const [was, now] = [before, after].map(({ allClaims }) =>
    allClaims.findLast(({ result, source }) => !result && source !== 'recovery'),
  );
  const changes = [
    ...earlier.flatMap((old) => {
      const fate = fates.find(({ request }) => request.id === old.request.id);
      const change = fate ? compareFates(old, fate) : `was ${formatFate(old)}, now not sent`;
      if (change === null) return [];
      return earlier.length > 1 ? `${commandText(old.request.operation)} ${change}` : change;
    }),
    ...listViolations(after, before, 'now'),
    ...listViolations(before, after, 'no longer'),
    ...(signatureOf(was) === signatureOf(now)
      ? []
      : [`the cluster goes from “${formatCondition(was)}” to “${formatCondition(now)}”`]),
  ];
  const [only, second] = fates;
  if (second) return { changes, unchanged: 'every request has the same result' };
  if (only && !now?.overridesFate) return { changes, unchanged: `still ${formatFate(only)}` };
  return {
    changes,
    unchanged: now?.label ? `still ${formatCondition(now)}` : 'the result is the same',
  };
};
