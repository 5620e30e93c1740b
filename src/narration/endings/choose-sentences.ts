/**
 * Shortens an ending (the last stop after an action) to a headline: its result and one reason, followed by further news
 * as long as that fits.
 */

import { isRead } from '../../sim/clients/operation.ts';
import type { CaptionClaim } from '../model/claim.ts';
import { harmOfClaim, rankClaims, reportsLastingHarm } from '../model/harm.ts';
import { MAX_HEADLINE_CHARACTERS, type NarrationStop } from '../model/stop.ts';

/**
 * The higher limit on a headline's length, in characters, that applies when it adds a new condition of the cluster,
 * such as siblings.
 */
const MAX_WITH_CONDITION = 190;
const UNLIMITED = Number.POSITIVE_INFINITY;

/**
 * A headline normally has this many sentences: one result and one cause. Only what became of the requests, a loss, or
 * the reason for a condition may add more.
 */
const MAX_SENTENCES = 2;

type Sentences = readonly string[];

/** A claim (one statement of the ending), split into sentences. */
interface Passage extends CaptionClaim {
  /** The first sentence, which states the fact. Any others elaborate. */
  readonly fact: Sentences;
  readonly whole: Sentences;
}

/** An ending's claims, sorted by the part that each plays in the headline. */
interface Outline {
  /** The highest-ranked claim. `others` has the rest, in order of rank. */
  readonly lead: Passage | undefined;
  readonly others: readonly Passage[];
  /** The highest-ranked claim about a request, which may be the same as `lead`. */
  readonly fate: Passage | undefined;
  readonly cause: Passage | undefined;
}

/**
 * Optional sentences, which are added to a headline if it then has at most `limit` characters. If `isDetail` is true,
 * they are added only while the headline stays within `MAX_SENTENCES`.
 */
interface Offer {
  readonly sentences: Sentences;
  readonly limit?: number;
  readonly isDetail?: boolean;
}

/** What an ending can say besides its claims. Each list may be empty. */
interface Extras {
  readonly violation: Sentences;
  /** The step just before the ending. `step` is its first sentence. */
  readonly lastStep: NarrationStop | undefined;
  readonly step: Sentences;
  /** A sentence about acknowledged writes that will be lost. `earlierLoss` is about a write that was lost earlier. */
  readonly comingLoss: Sentences;
  readonly earlierLoss: Sentences;
}

const factOf = (passage: Passage | undefined): Sentences => passage?.fact ?? [];
const wholeOf = (passage: Passage | undefined): Sentences => passage?.whole ?? [];

/**
 * Returns the least that must be said of a passage: its first sentence. A write at risk gets all its sentences, because
 * the first says only that it was stored.
 */
const essenceOf = (passage: Passage | undefined): Sentences =>
  passage && harmOfClaim(passage) === 'at-risk' ? passage.whole : factOf(passage);

/**
 * Whether two writes have succeeded in the same way. The headline then mentions only one, since the rows of What
 * happened show both.
 */
const isSameSuccess = (one: CaptionClaim, other: CaptionClaim): boolean =>
  one.kind === other.kind &&
  [one, other].every(
    (each) => each.result?.value === null && each.result.reply === 'ok' && !harmOfClaim(each),
  );

const isGoodRead = (claim: CaptionClaim): boolean =>
  claim.request?.outcome === 'ok' && isRead(claim.request.operation.kind) && !harmOfClaim(claim);

const listPassages = (
  claims: readonly CaptionClaim[],
  split: (text: string) => Sentences,
): readonly Passage[] =>
  rankClaims(claims)
    .filter((claim, index, all) => !all.slice(0, index).some((each) => isSameSuccess(each, claim)))
    .map((claim) => ({
      ...claim,
      fact: split(claim.text).slice(0, 1),
      whole: split(claim.brief ?? claim.text),
    }));

const outlineOf = (passages: readonly Passage[]): Outline => {
  const [lead, ...others] = passages;
  const cause =
    others.find(({ isDirect }) => isDirect) ??
    others.find(({ advice }) => advice?.kind === 'scale') ??
    others.find((each) => !each.request && (harmOfClaim(each) || each.kind === 'obstacles'));
  return { lead, others, cause, fate: passages.find(({ request }) => request) };
};

/**
 * Returns the headline's reason. In order of preference, that is a violation, the cause, a request that was served
 * despite the harm, or the step that led to a single success.
 */
const findReason = (
  { cause, fate, lead, others }: Outline,
  violation: Sentences,
  step: Sentences,
): Sentences | undefined => {
  // An obstacle makes sense only after the request that it blocks, so include that request too.
  const stuck = [fate, ...others].find((each) => each?.request && harmOfClaim(each) === 'blocked');
  const blocked = cause?.kind === 'obstacles' ? factOf(stuck ?? fate) : [];
  // A blocked request is left to its row in What happened, but a request that was served despite the harm is worth
  // saying.
  const isServed =
    lead && reportsLastingHarm(lead) && fate && fate !== lead && harmOfClaim(fate) !== 'blocked';
  return [
    violation,
    [...blocked, ...factOf(cause)],
    isServed ? essenceOf(fate) : [],
    others.length === 0 && !(lead && harmOfClaim(lead)) ? step : [],
  ].find((sentences) => sentences.length > 0);
};

/**
 * Returns the sentences that a headline always has, whatever their length: the leading claim's fact with a reason, or
 * else that claim in full.
 */
const stateResult = (outline: Outline, violation: Sentences, step: Sentences): Sentences => {
  const { fate, lead } = outline;
  if (lead?.source === 'answer') return [...violation, ...lead.whole];
  const reason = findReason(outline, violation, step);
  if (reason) return [...essenceOf(lead), ...reason];
  return fate && fate !== lead ? essenceOf(lead) : wholeOf(lead);
};

/**
 * Returns the most important optional sentences: what became of the request, a new condition of the cluster, and lost
 * writes.
 */
const offerNews = (
  { fate, lead, others }: Outline,
  comingLoss: Sentences,
  earlierLoss: Sentences,
): readonly Offer[] => [
  {
    sentences: factOf(fate),
    limit: lead?.source === 'answer' ? MAX_HEADLINE_CHARACTERS : UNLIMITED,
  },
  {
    sentences: factOf(others.find(({ isImplied, source }) => source === 'condition' && !isImplied)),
    limit: MAX_WITH_CONDITION,
  },
  { sentences: comingLoss, limit: UNLIMITED },
  { sentences: earlierLoss, limit: MAX_WITH_CONDITION },
];

/**
 * Returns the next optional sentences: the rest of the leading claim and of the cause, and then the other claims'
 * facts.
 */
const offerFacts = ({ cause, fate, lead, others }: Outline): readonly Offer[] => {
  const news = others.filter(({ isImplied }) => !isImplied);
  return [
    // A condition's later sentences are more than details, because they give its cause or say what the main button will
    // do.
    ...[lead, cause].map((each) => ({
      sentences: wholeOf(each),
      isDetail: each?.source !== 'condition' && !each?.advice,
    })),
    // A second request with the same result comes last, because the rows of What happened show it.
    ...news
      .filter((each) => !each.request || each.kind !== fate?.kind || isGoodRead(each))
      .map(({ fact, request }) => ({ sentences: fact, isDetail: !request })),
    ...news.map(({ fact }) => ({ sentences: fact, isDetail: true })),
  ];
};

/**
 * Returns the least important optional sentences: the last step, and then whatever is left. A last step that changes
 * the state of a user's machine is not a mere detail, since nothing else shows those states.
 */
const offerDetails = (
  others: readonly Passage[],
  step: Sentences,
  isTransition = false,
): readonly Offer[] => [
  { sentences: step, isDetail: !isTransition },
  ...others.map(({ whole }) => ({ sentences: whole, isDetail: true })),
];

/**
 * Adds each group of optional sentences that fits, in order. An experiment's answer is not limited to `MAX_SENTENCES`.
 */
const fill = (result: Sentences, offers: readonly Offer[], isAnswer: boolean): Sentences => {
  let chosen = result;
  for (const { isDetail, limit = MAX_HEADLINE_CHARACTERS, sentences } of offers) {
    const longer = [...new Set([...chosen, ...sentences])];
    const hasRoom = !isDetail || isAnswer || longer.length <= MAX_SENTENCES;
    if (hasRoom && longer.join(' ').length <= limit) chosen = longer;
  }
  return chosen;
};

/** Whether a claim about a request already reports everything that a step has discarded. */
const tellsDiscard = (
  { request, result }: CaptionClaim,
  step: NarrationStop | undefined,
): boolean => {
  const evidence = step?.claim?.evidence;
  return (
    result?.effect === 'discarded' &&
    evidence?.kind === 'discarded' &&
    evidence.writes.every(({ id }) => id === request?.id)
  );
};

const startOf = ({ request }: CaptionClaim): number => request?.invokedByEvent ?? 0;

/**
 * Puts successful reads in order of time, since any other order would suggest a different history. A read that came
 * before a stale read is left out, and shown only in its row.
 */
const inReadOrder = (passages: readonly Passage[]): readonly Passage[] => {
  const kept = passages.filter(
    (one) =>
      !isGoodRead(one) ||
      !passages.some((each) => each.kind === 'stale-read' && startOf(each) > startOf(one)),
  );
  const reads = kept.filter(isGoodRead).sort((one, other) => startOf(one) - startOf(other));
  return kept.map((each) => (isGoodRead(each) && reads.shift()) || each);
};

/**
 * Puts the chosen sentences in reading order. If there is harm, it comes first. Otherwise the step that led to the
 * result does.
 */
const arrange = (chosen: Sentences, passages: readonly Passage[], extras: Extras): Sentences => {
  const { comingLoss, earlierLoss, lastStep, violation } = extras;
  const isStepTold = passages.some(
    (each) => tellsDiscard(each, lastStep) && chosen.includes(each.fact[0] ?? ''),
  );
  const step = isStepTold ? [] : extras.step;
  const claims = inReadOrder(passages).flatMap(wholeOf);
  const facts = [...violation, ...claims, ...comingLoss, ...earlierLoss];
  const hasHarm = violation.length > 0 || passages.some(harmOfClaim);
  const ordered = new Set(hasHarm ? [...facts, ...step] : [...step, ...facts]);
  return [...ordered].filter((sentence) => chosen.includes(sentence));
};

/** Returns the sentences of a headline, in reading order. `split` divides a text into sentences. */
export const chooseHeadlineSentences = (
  claims: readonly CaptionClaim[],
  extras: Extras,
  split: (text: string) => Sentences,
): Sentences => {
  const { comingLoss, earlierLoss, lastStep, step, violation } = extras;
  const passages = listPassages(claims, split);
  const outline = outlineOf(passages);
  const result = stateResult(outline, violation, step);
  const offers = [
    ...offerNews(outline, comingLoss, earlierLoss),
    ...offerFacts(outline),
    ...offerDetails(outline.others, step, lastStep?.isTransition),
  ];
  return arrange(fill(result, offers, outline.lead?.source === 'answer'), passages, extras);
};
