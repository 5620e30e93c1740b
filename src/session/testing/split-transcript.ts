import { episodeComputedSoFar, hasHappened, loadedReplyTags } from '../../narration/index.ts';
import { clientCardOf, formatClientCard, formatRequestResultRow } from '../../narration/results.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Run } from '../../sim/run/run.ts';
import { clientCardOperations, sendFromClient } from '../actions/client-requests.ts';
import { storeTypedRequest } from '../actions/typed-request.ts';
import { partitionServers } from '../network/create-partition.ts';
import { presetPartitions } from '../network/sides.ts';
import { historyEntriesOf } from '../view/request-rows.ts';
import { FRAME_MILLIS, playFrame } from './hasty-walk.ts';
import { openFreePlay, type TestFreePlaySession } from './open-free-play.ts';

/** Longer than any caption that gives way to another. */
const REST_MILLIS = 7_000;
const HASTY_MILLIS = 4_000;
const MAX_MILLIS = 180_000;

/** Adds the caption on the screen if it is new. Returns false once Play has paused, as it does at a violation. */
const readCaption = ({ session }: TestFreePlaySession, captions: string[]): boolean => {
  const { mode, playCaption, run, stoppedAt } = session.store.getState();
  const caption = playCaption ?? (stoppedAt?.eventCount === run?.eventCount && stoppedAt?.text);
  if (caption && caption !== captions.at(-1)) captions.push(caption);
  return mode === 'playing';
};

/** Watches until the last action's ending has passed and the caption stays, or until Play pauses. Returns the captions. */
export const watchUntilCaptionSettles = (play: TestFreePlaySession): readonly string[] => {
  const captions: string[] = [];
  for (let [millis, restMillis] = [0, 0]; restMillis < REST_MILLIS; millis += FRAME_MILLIS) {
    if (millis > MAX_MILLIS) throw new Error(`Play does not rest:\n${captions.join('\n')}`);
    const { length } = captions;
    if (!readCaption(play, captions)) break;
    const last = episodeComputedSoFar(play.run())?.stops.at(-1);
    const hasEnded = last?.ending !== undefined && hasHappened(last, play.run());
    restMillis = hasEnded && captions.length === length ? restMillis + FRAME_MILLIS : 0;
    playFrame(play);
  }
  return captions;
};

/** Presses Play, and again after each violation, until the caption rests. Transcripts use `watchUntilCaptionSettles`, which presses nothing. */
export const playUntilCaptionSettles = (play: TestFreePlaySession): readonly string[] => {
  play.session.play();
  const captions = watchUntilCaptionSettles(play);
  const { ended, mode } = play.session.store.getState();
  return mode === 'paused' && !ended ? [...captions, ...playUntilCaptionSettles(play)] : captions;
};

/** Watches for a while, and returns the captions. */
const watchFor = (play: TestFreePlaySession, millis: number): readonly string[] => {
  const captions: string[] = [];
  for (let left = millis; left > 0 && readCaption(play, captions); left -= FRAME_MILLIS)
    playFrame(play);
  return captions;
};

/** Words each client's card with its tag, and the rows of What happened. */
export const describeScreen = (run: Run): readonly string[] => [
  ...run.world.nodeIds.flatMap((id) => {
    const own = run.operations.filter(({ client }) => client === id);
    const card = clientCardOf(own, run.protocol);
    const [tag] = loadedReplyTags(run, own.slice(-1)).values();
    return card ? `card ${id}: ${formatClientCard(card)}${tag ? ` [${tag.label}]` : ''}` : [];
  }),
  ...historyEntriesOf(run).map((entry) => {
    if (entry.type === 'request')
      return `row: ${formatRequestResultRow(entry.row)} [${entry.row.tone}]`;
    return `row: ${entry.type === 'fold' ? entry.text : [entry.title, entry.detail].filter(Boolean).join(', ')}`;
  }),
];

/**
 * Makes the first ready partition under Play, writes from each card, and heals. Returns what the user is told. A hasty
 * user writes last from the side that is cut off, and heals without waiting for the result.
 */
export const transcribePartitionExperiment = async (
  protocol: Protocol,
  isHasty = false,
): Promise<string> => {
  const play = await openFreePlay(protocol, undefined, {}, 1_500_000);
  const { run, session } = play;
  const lines: string[] = [];
  const [partition] = presetPartitions(run(), null);
  session.play();
  partitionServers(partition?.servers ?? [], session);
  lines.push(`# ${partition?.label}`, ...watchUntilCaptionSettles(play));
  const [{ named } = {}] = clientCardOperations(run());
  if (named === undefined) throw new Error('A card has no request.');
  const writes = Object.entries({ c1: 'tea', c2: 'milk' });
  const isCutOff = !run().world.isCut('c1', partition?.servers[0] ?? '');
  for (const [client, word] of isHasty && isCutOff ? writes.toReversed() : writes) {
    storeTypedRequest(session, named, word);
    sendFromClient(session, client, named);
    play.settle();
    lines.push(
      '',
      `# ${client} writes`,
      ...(isHasty ? watchFor(play, HASTY_MILLIS) : watchUntilCaptionSettles(play)),
    );
  }
  const screen = () => describeScreen(run()).map((line) => `  ${line}`);
  lines.push(...screen());
  session.intervene({ kind: 'heal' });
  lines.push('', '# Heal', ...watchUntilCaptionSettles(play), ...screen(), '');
  return lines.join('\n');
};
