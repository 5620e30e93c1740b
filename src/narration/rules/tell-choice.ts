import { formatList } from '../../kit/presentation/words.ts';
import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { Copy } from '../../sim/protocol/copies.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { copiesInMessage, storedCopiesOf } from '../cluster/copies.ts';
import {
  listDifferingFields,
  listDiskWritesAndTimers,
  listNoteSentences,
} from '../messages/contrast.ts';
import { listSentMessageLabels } from '../messages/reaction.ts';
import type { ChangedAndOriginalStep } from '../messages/shadow.ts';
import { describeStepTrigger } from '../messages/step-words.ts';
import { pendingQuorumTallies } from '../model/quorum-log.ts';
import { explainNodeWaits } from '../text/why-not.ts';

const MAX_NOTES = 2;
const MAX_COPIES = 3;

/** Says which quorum a server lacks at a run's current moment, if any. */
export const describeMissingQuorum = (
  { protocol, world }: Run,
  node: NodeId,
): string | undefined => {
  const { state, status } = world.node(node);
  const tallies = status === 'up' ? pendingQuorumTallies(protocol, state) : [];
  const tally = tallies.find(({ isBookkeeping }) => !isBookkeeping) ?? tallies[0];
  const count = tally?.counts.find(({ have, needed }) => have.length < needed);
  const noun = tally?.noun ?? (tally?.phase === 'election' ? 'votes' : 'servers');
  return count && count.needed > 1
    ? `${node} waits: it has ${count.have.length} of the ${count.needed} ${noun} that it needs.`
    : undefined;
};

/** Says what a server waits for at a run's current moment, if anything. */
export const describeServerWait = (run: Run, node: NodeId): string | undefined => {
  if (!run.world.nodeIds.includes(node) || run.world.node(node).status !== 'up') return undefined;
  const [wait] = explainNodeWaits(run, node);
  return describeMissingQuorum(run, node) ?? (wait && `${wait.question} ${wait.answer}`);
};

/** Returns what the `own` version of a step does and the `other` version does not. */
const listOwnActs = (protocol: Protocol, own: EventRecord, other: EventRecord) => {
  const subtract = (list: (record: EventRecord) => readonly string[]): readonly string[] =>
    [...new Set(list(own))].filter((each) => !list(other).includes(each));
  const notes = subtract(listNoteSentences).slice(0, MAX_NOTES);
  const [send] = subtract((record) => listSentMessageLabels(protocol, record));
  const [chore] = subtract(listDiskWritesAndTimers);
  const clause = notes.length > 0 ? notes.join('. It ') : send && `sends ${send}`;
  return { send, chore, sentence: clause && `${own.node} ${clause}.` };
};

type Captions = readonly [kept: string, broken: string];

const listHeld = (protocol: Protocol, { after }: EventRecord): readonly Copy[] =>
  after ? storedCopiesOf(protocol, after).copies : [];

const listCarried = (protocol: Protocol, { effects }: EventRecord): readonly Copy[] =>
  effects.flatMap((effect) =>
    effect.kind === 'send' ? copiesInMessage(protocol, effect.message) : [],
  );

/** Names the values that each version of a step stores or sends, if they differ and are few. */
const contrastCopies = (
  protocol: Protocol,
  { original, taken }: ChangedAndOriginalStep,
  list: typeof listHeld,
): Captions | undefined => {
  const copies = [original, taken].map((record) => list(protocol, record));
  const labelsOf = (ofVariables: boolean): readonly (readonly string[])[] =>
    copies.map((each) => [
      ...new Set(
        each.flatMap(({ isVariable = false, label }) => (isVariable === ofVariables ? label : [])),
      ),
    ]);
  // List either the data or the variables. One list of both would mix a queue with a balance: "+$100, A and $1100".
  const data = labelsOf(false);
  const labels = isSameValue(data[0], data[1]) ? labelsOf(true) : data;
  const [kept = '', broken = ''] = labels.map((each) => formatList(each) || 'no data');
  return kept === broken || labels.some(({ length }) => length > MAX_COPIES)
    ? undefined
    : [kept, broken];
};

/** Describes how a server's state differs after two versions of a step that otherwise look alike. */
const tellStates = (protocol: Protocol, pair: ChangedAndOriginalStep): Captions | undefined => {
  const held = contrastCopies(protocol, pair, listHeld);
  if (held) return [`It now holds ${held[0]}.`, `It now holds ${held[1]}.`];
  const [field] = listDifferingFields(protocol, pair);
  const skipsDisk = hasEffect(pair.original, 'persist') && !hasEffect(pair.taken, 'persist');
  if (field && !skipsDisk) return [`Its ${field.original}.`, `It ${field.taken}.`];
  const { chore } = listOwnActs(protocol, pair.original, pair.taken);
  return chore ? [`It must also ${chore}.`, `It does not ${chore}.`] : undefined;
};

const hasEffect = ({ effects }: EventRecord, kind: 'persist' | 'reply' | 'send'): boolean =>
  effects.some((effect) => effect.kind === kind);

/**
 * Whether a server silently drops a client's request. Anything that the server is then waiting for has another cause.
 */
const ignoresRequest = (record: EventRecord): boolean =>
  record.kind === 'deliver' &&
  !isServerId(record.message.from) &&
  !hasEffect(record, 'send') &&
  listNoteSentences(record).length === 0;

/**
 * Returns two contrasting captions for a step: one with the rule, and one without.
 * @param real the run with the rule, positioned just after the step
 * @param claim what the rule requires, which is quoted if the difference cannot be described
 */
export const describeStepWithAndWithoutRule = (
  real: Run,
  pair: ChangedAndOriginalStep,
  claim: string,
): Captions => {
  const { protocol } = real;
  const { original, taken } = pair;
  const { node } = taken;
  const kept = listOwnActs(protocol, original, taken);
  const broken = listOwnActs(protocol, taken, original);
  const carried =
    isSameValue(listNoteSentences(original), listNoteSentences(taken)) &&
    [original, taken].every((record) => hasEffect(record, 'send')) &&
    contrastCopies(protocol, pair, listCarried);
  if (carried)
    return [`${node}’s messages carry ${carried[0]}.`, `${node}’s messages carry ${carried[1]}.`];
  if (kept.sentence && broken.sentence) {
    const holdsReply = hasEffect(taken, 'reply') && !hasEffect(original, 'reply');
    return [`${kept.sentence}${holdsReply ? ' It does not reply yet.' : ''}`, broken.sentence];
  }
  const common = listNoteSentences(original).find((note) =>
    listNoteSentences(taken).includes(note),
  );
  const occasion = `${node} ${common ?? describeStepTrigger(protocol, taken)}.`;
  const tellOmission = (send: string | undefined): string =>
    `${occasion} It ${send ? `carries on without sending ${send}` : 'does nothing more'}.`;
  if (kept.sentence) return [kept.sentence, tellOmission(kept.send)];
  if (broken.sentence) {
    const wait =
      node === null || ignoresRequest(original) ? undefined : describeServerWait(real, node);
    const held = !wait && !broken.send && contrastCopies(protocol, pair, listHeld);
    return held
      ? [`${occasion} It holds ${held[0]}.`, `${broken.sentence} It now holds ${held[1]}.`]
      : [wait ?? tellOmission(broken.send), broken.sentence];
  }
  const [one, other] = tellStates(protocol, pair) ?? [
    `It follows the rule: ${claim}`,
    'It breaks the rule, which does not show yet.',
  ];
  return [`${occasion} ${one}`, `${occasion} ${other}`];
};
