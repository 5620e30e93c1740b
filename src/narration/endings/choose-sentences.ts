/** Shortens an ending to its result and one reason, and adds further news while that fits. */

import { isRead } from '../../sim/clients/operation.ts';
import type { Claim } from '../model/claim.ts';
import { harmOf, isLasting, rankClaims } from '../model/harm.ts';
import { HEADLINE_CHARACTERS, type Stop } from '../model/stop.ts';

/** A headline may grow a little further for a condition that is news, such as siblings. */
const MAX_WITH_CONDITION = 190;
const UNLIMITED = Number.POSITIVE_INFINITY;

/** A headline has one result and one cause. Only the requests' fates, a loss or a condition's reason adds to them. */
const MAX_SENTENCES = 2;

type Sentences = readonly string[];

/** A claim, split into sentences. */
interface Passage extends Claim {
  /** The first sentence, which states the fact. Any others elaborate. */
  readonly fact: Sentences;
  readonly whole: Sentences;
}

/** An ending's claims, by their parts in its headline. */
interface Outline {
  /** The gravest claim, and the others in order of rank. */
  readonly lead: Passage | undefined;
  readonly others: readonly Passage[];
  /** The gravest fate, which may be the lead. */
  readonly fate: Passage | undefined;
  readonly cause: Passage | undefined;
}

/** Sentences that join a headline if it then has at most `limit` characters. A detail joins only one that lacks its result or cause. */
interface Offer {
  readonly sentences: Sentences;
  readonly limit?: number;
  readonly isDetail?: boolean;
}

/** What an ending can say besides its claims. Each list may be empty. */
interface Extras {
  readonly violation: Sentences;
  /** The step just before the ending, and its first sentence. */
  readonly lastStep: Stop | undefined;
  readonly step: Sentences;
  /** Acknowledged writes that will be lost, and one that was lost earlier. */
  readonly comingLoss: Sentences;
  readonly earlierLoss: Sentences;
}

const factOf = (passage: Passage | undefined): Sentences => passage?.fact ?? [];
const wholeOf = (passage: Passage | undefined): Sentences => passage?.whole ?? [];

/** The first sentence about a write at risk says only that it was stored. */
const essenceOf = (passage: Passage | undefined): Sentences =>
  passage && harmOf(passage) === 'at-risk' ? passage.whole : factOf(passage);

/** Whether two writes have ended equally well, which their rows show. */
const isSameSuccess = (one: Claim, other: Claim): boolean =>
  one.kind === other.kind &&
  [one, other].every(
    (each) => each.result?.value === null && each.result.reply === 'ok' && !harmOf(each),
  );

const isGoodRead = (claim: Claim): boolean =>
  claim.request?.outcome === 'ok' && isRead(claim.request.operation.kind) && !harmOf(claim);

const listPassages = (
  claims: readonly Claim[],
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
    others.find((each) => !each.request && (harmOf(each) || each.kind === 'obstacles'));
  return { lead, others, cause, fate: passages.find(({ request }) => request) };
};

/** Returns the first of: a violation, the cause, a request that was served despite the harm, and the step to a lone success. */
const findReason = (
  { cause, fate, lead, others }: Outline,
  violation: Sentences,
  step: Sentences,
): Sentences | undefined => {
  // An obstacle makes sense only after the request that it blocks.
  const stuck = [fate, ...others].find((each) => each?.request && harmOf(each) === 'blocked');
  const blocked = cause?.kind === 'obstacles' ? factOf(stuck ?? fate) : [];
  // The row shows that a request is blocked, but one that was served despite the harm is news.
  const isServed = lead && isLasting(lead) && fate && fate !== lead && harmOf(fate) !== 'blocked';
  return [
    violation,
    [...blocked, ...factOf(cause)],
    isServed ? essenceOf(fate) : [],
    others.length === 0 && !(lead && harmOf(lead)) ? step : [],
  ].find((sentences) => sentences.length > 0);
};

/** Returns what a headline says at any length: the lead, with a reason or else in full. */
const stateResult = (outline: Outline, violation: Sentences, step: Sentences): Sentences => {
  const { fate, lead } = outline;
  if (lead?.source === 'answer') return [...violation, ...lead.whole];
  const reason = findReason(outline, violation, step);
  if (reason) return [...essenceOf(lead), ...reason];
  return fate && fate !== lead ? essenceOf(lead) : wholeOf(lead);
};

/** Offers what must not be missed: the request's fate, a new condition and lost writes. */
const offerNews = (
  { fate, lead, others }: Outline,
  comingLoss: Sentences,
  earlierLoss: Sentences,
): readonly Offer[] => [
  { sentences: factOf(fate), limit: lead?.source === 'answer' ? HEADLINE_CHARACTERS : UNLIMITED },
  {
    sentences: factOf(others.find(({ isImplied, source }) => source === 'condition' && !isImplied)),
    limit: MAX_WITH_CONDITION,
  },
  { sentences: comingLoss, limit: UNLIMITED },
  { sentences: earlierLoss, limit: MAX_WITH_CONDITION },
];

/** Offers the rest of the lead and the cause, and then the other claims' facts. */
const offerFacts = ({ cause, fate, lead, others }: Outline): readonly Offer[] => {
  const news = others.filter(({ isImplied }) => !isImplied);
  return [
    // A condition's later sentences give its cause, or say what the main button will do.
    ...[lead, cause].map((each) => ({
      sentences: wholeOf(each),
      isDetail: each?.source !== 'condition' && !each?.advice,
    })),
    // The rows show a second request with the same fate, so anything new comes before it.
    ...news
      .filter((each) => !each.request || each.kind !== fate?.kind || isGoodRead(each))
      .map(({ fact, request }) => ({ sentences: fact, isDetail: !request })),
    ...news.map(({ fact }) => ({ sentences: fact, isDetail: true })),
  ];
};

/** Offers the last step, which is all that shows a machine's states, and then whatever is left. */
const offerDetails = (
  others: readonly Passage[],
  step: Sentences,
  isTransition = false,
): readonly Offer[] => [
  { sentences: step, isDetail: !isTransition },
  ...others.map(({ whole }) => ({ sentences: whole, isDetail: true })),
];

/** Takes each offer that fits, in order. An experiment's answer has room for any number of details. */
const fill = (result: Sentences, offers: readonly Offer[], isAnswer: boolean): Sentences => {
  let chosen = result;
  for (const { isDetail, limit = HEADLINE_CHARACTERS, sentences } of offers) {
    const longer = [...new Set([...chosen, ...sentences])];
    const hasRoom = !isDetail || isAnswer || longer.length <= MAX_SENTENCES;
    if (hasRoom && longer.join(' ').length <= limit) chosen = longer;
  }
  return chosen;
};

/** Whether a request's fate already says all that a step has discarded. */
const tellsDiscard = ({ request, result }: Claim, step: Stop | undefined): boolean => {
  const evidence = step?.claim?.evidence;
  return (
    result?.effect === 'discarded' &&
    evidence?.kind === 'discarded' &&
    evidence.writes.every(({ id }) => id === request?.id)
  );
};

const startOf = ({ request }: Claim): number => request?.invokedByEvent ?? 0;

/** Puts reads in the order of time, since any other would suggest another history. One before a stale read is left to the rows. */
const inReadOrder = (passages: readonly Passage[]): readonly Passage[] => {
  const kept = passages.filter(
    (one) =>
      !isGoodRead(one) ||
      !passages.some((each) => each.kind === 'stale-read' && startOf(each) > startOf(one)),
  );
  const reads = kept.filter(isGoodRead).sort((one, other) => startOf(one) - startOf(other));
  return kept.map((each) => (isGoodRead(each) && reads.shift()) || each);
};

/** Orders the chosen sentences. Harm comes first, and otherwise the step that leads to the result. */
const arrange = (chosen: Sentences, passages: readonly Passage[], extras: Extras): Sentences => {
  const { comingLoss, earlierLoss, lastStep, violation } = extras;
  const isStepTold = passages.some(
    (each) => tellsDiscard(each, lastStep) && chosen.includes(each.fact[0] ?? ''),
  );
  const step = isStepTold ? [] : extras.step;
  const claims = inReadOrder(passages).flatMap(wholeOf);
  const facts = [...violation, ...claims, ...comingLoss, ...earlierLoss];
  const hasHarm = violation.length > 0 || passages.some(harmOf);
  const ordered = new Set(hasHarm ? [...facts, ...step] : [...step, ...facts]);
  return [...ordered].filter((sentence) => chosen.includes(sentence));
};

/** Returns the sentences of a headline, in reading order. `split` divides a text into sentences. */
export const chooseSentences = (
  claims: readonly Claim[],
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
