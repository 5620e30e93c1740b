import { isRead } from '../../sim/clients/operation.ts';
import type { Run } from '../../sim/run/run.ts';
import { updatesOneKey } from '../cluster/updates.ts';
import { claimsInCaptionOf, headlineOf } from '../endings/headline.ts';
import type { CaptionClaim } from '../model/claim.ts';
import { harmOfClaim, harmSeverityOf } from '../model/harm.ts';
import { isRequestLostOrDiscarded, judgeRequestResult } from '../model/result.ts';
import type { NarrationStop } from '../model/stop.ts';
import { type CaptionTopic, captionTopicOf, type PlayCaption } from '../model/topics.ts';
import { stopsAroundPosition } from '../stops/current-stop.ts';
import { episodeComputedSoFar } from '../stops/narrator.ts';
import { conflictsCoveredByDamageReport, findReplicaConflicts } from './conflicts.ts';
import { gravestClaimOf } from './gravest-claim.ts';

/** The kinds of claim (a caption's statement) that say only that replicas differ. */
const DIFFERENCES: readonly string[] = ['differ', 'diverged', 'forked', 'in-conflict'];

const topicsOfClaim = (claim: CaptionClaim, run: Run): readonly CaptionTopic[] => {
  const { kind, request, value } = claim;
  const conflicts = DIFFERENCES.includes(kind) ? findReplicaConflicts(run) : [];
  return [
    ...conflicts.flatMap(({ position, topic }) =>
      kind !== 'differ' || position?.name === value ? topic : [],
    ),
    ...(harmOfClaim(claim) === 'damage' ? conflictsCoveredByDamageReport(run) : []),
    ...(kind === 'siblings' ? [captionTopicOf.siblings(String(value))] : []),
    ...(kind === 'split-brain' ? [captionTopicOf.splitBrain] : []),
    ...(request && request.outcome !== 'open' ? [captionTopicOf.reply(request)] : []),
  ];
};

/** Whether a claim about what became of a request says no more than the reply to its client did. */
const repeatsReply = (claim: CaptionClaim): boolean => {
  const { request, result, source } = claim;
  if (!request || !result) return false;
  // The caption of a read's reply already says what the clients' history shows, such as that the read is stale.
  if (isRead(request.operation.kind)) return !harmOfClaim(claim) || source === 'plain';
  if (result.reply === 'fail') return result.effect === 'refused';
  if (result.reply !== 'ok' || harmOfClaim(claim)) return false;
  // A protocol's own sentence says how far an update has spread, which the reply does not.
  if (updatesOneKey(request))
    return source === 'plain' && result.effect === 'done' && !result.isIncomplete;
  // If a proposal has lost, its reply carries another value without saying why, so the claim adds something.
  return source === 'plain' ? result.effect !== 'refused' : request.result?.kind === 'value';
};

const isLoss = ({ result }: CaptionClaim): boolean =>
  result !== undefined && isRequestLostOrDiscarded(result);

/**
 * Returns an ending (the last stop after an action) as the Result button shows it, with any violation and last step.
 * The last step is removed if Play has just shown it.
 */
const asShown = (stop: NarrationStop<'ending'>, run: Run): NarrationStop<'ending'> => {
  const shown = stopsAroundPosition(run).find(({ ending, event }) => ending && event >= stop.event);
  if (shown?.type !== 'ending') return stop;
  const { lastStep, ...alone } = shown;
  const isTold =
    lastStep?.type === 'outcome' ||
    episodeComputedSoFar(run)?.play?.steps.some((step) => step.stop.text === lastStep?.text);
  return isTold ? alone : shown;
};

/**
 * Returns the caption that Play shows at an ending, and keeps showing. It describes the state, even if that repeats
 * earlier captions.
 */
export const toEndingPlayCaption = (stop: NarrationStop<'ending'>, run: Run): PlayCaption => {
  const shown = asShown(stop, run);
  const { allClaims, claims, messageFault, recap, violation } = shown.ending;
  const { gravity } = gravestClaimOf(stop);
  const told = claimsInCaptionOf(shown);
  const [lead, other] = told;
  const hasComingLoss = allClaims.some(
    ({ result }) => judgeRequestResult(result).anomaly === 'will-be-lost',
  );
  const playCaption = {
    stop,
    text: headlineOf(shown),
    claim: lead,
    gravity,
    request: told.find(({ request }) => request)?.request,
    implies: told.flatMap((each) => topicsOfClaim(each, run)),
    hasLastWord: gravity > 0 || claims.some(isLoss) || recap !== undefined || hasComingLoss,
  };
  // A run from the table of failures always finishes on that table's sentence about it, even after a violation.
  if (claims[0]?.kind === 'claim')
    return { ...playCaption, gravity: harmSeverityOf('damage'), hasLastWord: true };
  const saysMore =
    other || stop.question || stop.turn || recap || messageFault || violation || hasComingLoss;
  return lead?.request && !saysMore && repeatsReply(lead)
    ? { ...playCaption, echoes: captionTopicOf.reply(lead.request) }
    : playCaption;
};
