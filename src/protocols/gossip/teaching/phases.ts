import {
  formatAtOnce,
  formatTruncatedList,
  inNodeOrder,
  type NoteOf,
  phaseBuilder,
  type Sentence,
  type StepOf,
  say,
  seconds,
  type TypedPhases,
} from '../../../kit/internal.ts';
import { formatEntry, formatShortEntry, hadSeen, isSameUpdate } from '../algorithm/database.ts';
import type { Site } from '../algorithm/site.ts';
import { condition, cycleSince, fate, holdersOf, notesIn } from './endings.ts';
import type { note } from './notes.ts';

type Receipt = NoteOf<Site, typeof note, 'receive-rumour' | 'receive-by-anti-entropy'>;

const phase = phaseBuilder<Site, typeof note>();

const once = { gapMicros: 0, maxStops: 1 };

const describeSpread = (step: StepOf<Receipt>): Sentence | null => {
  const { cluster, data, notes } = step;
  const [entry] = data.entries;
  if (entry === undefined) return null;
  const infected = inNodeOrder([
    ...new Set(
      notes
        .filter((each) => each.data.entries.some((other) => isSameUpdate(other, entry)))
        .map(({ node }) => node),
    ),
  ]);
  const write = notesIn(cluster, 'write', 'write-certificate').find((each) =>
    isSameUpdate(each.data.entry, entry),
  );
  const [count, total] = [holdersOf(cluster, entry).length, cluster.running.length];
  const reason =
    2 * count > total ? 'Most contacts are now redundant.' : 'Each new site spreads it too.';
  return say`${write ? say`Cycle ${{ cycle: cycleSince(write.atMicros, step) }}: ` : ''}RUMOUR ${{ update: formatShortEntry(entry) }} infects ${infected.length > 3 ? say`${{ added: infected.length }} more sites` : { infected }}, so ${{ count }} of ${{ total }} have that update. ${reason}`;
};

/** Names the updates that a site has received, and the entries that they replace. */
const describeUpdates = ({ before, data: { entries } }: Receipt): Sentence => {
  const replaced = formatTruncatedList(
    entries.flatMap(({ key }) => before.database.entries.get(key) ?? []).map(formatEntry),
    2,
  );
  return say`${{ updates: formatTruncatedList(entries.map(formatEntry), 2) }}${replaced && say` in place of ${{ replaced }}`}`;
};

/** The life of a rumour. The node machine is already the paper's chart. */
export const phases: TypedPhases<Site> = {
  decisions: ['lose-interest', 'overwrite'],
  fate,
  condition,
  commonStops: [],
  horizonMicros: seconds(9),
  play: { spread: 'rounds', 'lose-interest': 'brief' },
  stops: {
    write: phase(['write', 'write-certificate'], {
      subject: ({ data }) => data.entry.timestamp,
      sentence: ({ cluster, data, node }) =>
        say`${{ node }} stores ${{ update: formatEntry(data.entry) }} with a timestamp and replies ${formatAtOnce({ cluster, node })}. It is now infective: it will pass the update to the partners that it meets.`,
    }),
    'catch-up': phase(['receive-rumour', 'receive-by-anti-entropy'], {
      when: ({ before }) => before.self.incarnation > 0 && before.changes.length === 0,
      subject: ({ node }) => node,
      maxStops: 2,
      sentence: (step) =>
        say`The restarted ${{ node: step.node }} gets ${describeUpdates(step)} from ${{ from: step.data.from ?? '' }}, ${step.id === 'receive-rumour' ? 'as a rumour that is still hot' : 'by anti-entropy'}. ${step.server.self.parameters.antiEntropy === 'none' ? 'Without anti-entropy, it never gets the rumours that died out while it was down' : 'Anti-entropy brings a site up to date, so there is no recovery protocol'}.`,
    }),
    spread: phase(['receive-rumour'], {
      subject: (each) => cycleSince(each.data.entries[0]?.timestamp ?? 0, each),
      gapMicros: seconds(1),
      maxStops: 5,
      sentence: describeSpread,
    }),
    'anti-entropy': phase(['receive-by-anti-entropy'], {
      ...once,
      sentence: (step) =>
        say`Anti-entropy: ${{ node: step.node }} compares its database with ${{ from: step.data.from ?? '' }}’s, and a SYNC gives it ${describeUpdates(step)}. ${step.server.self.parameters.rumours === 'none' ? 'Without rumours, this is how every update spreads' : 'This repairs whatever rumours miss'}.`,
    }),
    overwrite: phase(['overwrite-concurrent', 'overwrite-tied'], {
      ...once,
      sentence({ data, node, server }) {
        const [loser, winner] = [formatEntry(data.loser), formatEntry(data.winner)];
        return say`${{ node }} has ${{ loser }} and receives ${hadSeen(data.loser, data.winner) ? 'the older' : 'the concurrent'} ${{ winner }}. ${server.self.rules['gossip/last-writer-wins'] === false ? 'It ignores the timestamps' : data.winner.timestamp === data.loser.timestamp ? 'The timestamps are equal, and the higher site ID counts as the last writer' : 'The last writer, by timestamp, wins'}, so ${{ loser }} is discarded.`;
      },
    }),
    'lose-interest': phase(['lose-interest'], {
      ...once,
      when: ({ data, node }) => node === data.entry.site,
      sentence: ({ data, node }) =>
        say`${{ node }} stops spreading ${{ update: formatEntry(data.entry) }}${data.isBlind ? '' : ', because its partners already had it or a newer update'}. Losing interest limits the traffic, but a rumour may miss some sites.`,
    }),
  },
};
