import { hasHappened, loadedTags, shownEpisode } from '../../narration/index.ts';
import { clientCardOf, formatCard, formatRow } from '../../narration/results.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Run } from '../../sim/run/run.ts';
import { cardOperations, sendFrom } from '../actions/client-requests.ts';
import { typeRequest } from '../actions/typed-request.ts';
import { partitionServers } from '../network/create-partition.ts';
import { readyPartitions } from '../network/sides.ts';
import { historyEntriesOf } from '../view/request-rows.ts';
import { FRAME_MILLIS, playFrame } from './hasty-walk.ts';
import { type FreePlay, openFreePlay } from './open-free-play.ts';

/** Longer than any caption that gives way to another. */
const REST_MILLIS = 5_500;
const HASTY_MILLIS = 4_000;
const MAX_MILLIS = 180_000;

/** Plays until the last action's ending has passed and the caption stays. Returns the captions. */
export const playToRest = (play: FreePlay): readonly string[] => {
  const captions: string[] = [];
  for (let [millis, restMillis] = [0, 0]; restMillis < REST_MILLIS; millis += FRAME_MILLIS) {
    if (millis > MAX_MILLIS) throw new Error(`Play does not rest:\n${captions.join('\n')}`);
    if (play.session.store.getState().mode === 'paused') play.session.play();
    const caption = play.session.store.getState().playCaption;
    const last = shownEpisode(play.run())?.stops.at(-1);
    const hasEnded = last?.ending !== undefined && hasHappened(last, play.run());
    restMillis = hasEnded && caption === captions.at(-1) ? restMillis + FRAME_MILLIS : 0;
    if (caption !== null && caption !== captions.at(-1)) captions.push(caption);
    playFrame(play);
  }
  return captions;
};

/** Plays for a while, and returns the captions. */
const playFor = (play: FreePlay, millis: number): readonly string[] => {
  const captions: string[] = [];
  for (let left = millis; left > 0; left -= FRAME_MILLIS) {
    if (play.session.store.getState().mode === 'paused') play.session.play();
    const caption = play.session.store.getState().playCaption;
    if (caption !== null && caption !== captions.at(-1)) captions.push(caption);
    playFrame(play);
  }
  return captions;
};

/** Words each client's card with its tag, and the rows of What happened. */
export const describeScreen = (run: Run): readonly string[] => [
  ...run.world.nodeIds.flatMap((id) => {
    const own = run.operations.filter(({ client }) => client === id);
    const card = clientCardOf(own, run.protocol);
    const [tag] = loadedTags(run, own.slice(-1)).values();
    return card ? `card ${id}: ${formatCard(card)}${tag ? ` [${tag.label}]` : ''}` : [];
  }),
  ...historyEntriesOf(run).map((entry) => {
    if (entry.type === 'request') return `row: ${formatRow(entry.row)} [${entry.row.tone}]`;
    return `row: ${entry.type === 'fold' ? entry.text : [entry.title, entry.detail].filter(Boolean).join(', ')}`;
  }),
];

/**
 * Makes the first ready partition under Play, writes from each card, and heals. Returns what the user is told. A hasty
 * user writes last from the side that is cut off, and heals without waiting for the result.
 */
export const transcribeSplit = async (protocol: Protocol, isHasty = false): Promise<string> => {
  const play = await openFreePlay(protocol, undefined, {}, 1_500_000);
  const { run, session } = play;
  const lines: string[] = [];
  const [partition] = readyPartitions(run(), null);
  session.play();
  partitionServers(partition?.servers ?? [], session);
  lines.push(`# ${partition?.label}`, ...playToRest(play));
  const [{ named } = {}] = cardOperations(run());
  if (named === undefined) throw new Error('A card has no request.');
  const writes = Object.entries({ c1: 'tea', c2: 'milk' });
  const isCutOff = !run().world.isCut('c1', partition?.servers[0] ?? '');
  for (const [client, word] of isHasty && isCutOff ? writes.toReversed() : writes) {
    typeRequest(session, named, word);
    sendFrom(session, client, named);
    play.settle();
    lines.push(
      '',
      `# ${client} writes`,
      ...(isHasty ? playFor(play, HASTY_MILLIS) : playToRest(play)),
    );
  }
  const screen = () => describeScreen(run()).map((line) => `  ${line}`);
  lines.push(...screen());
  session.intervene({ kind: 'heal' });
  lines.push('', '# Heal', ...playToRest(play), ...screen(), '');
  return lines.join('\n');
};
