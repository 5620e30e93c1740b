import { formatList } from '../../../../kit/presentation/words.ts';
import { type Generator, numeric } from '../../generator.ts';
import {
  drawQuorum,
  drawReplicas,
  entriesMissingFrom,
  onlyMostRecent,
  type ReconfigurationLogEntry,
  SERVERS,
} from './histories.ts';

const formatZxids = (log: readonly ReconfigurationLogEntry[]): string =>
  log.map(({ counter, epoch }) => `⟨${epoch},${counter}⟩`).join(' ');

/** Asks for the result of Zab's discovery and synchronisation. Choosing the longest history gives a wrong answer. */
export const zabRecovery: Generator = async (random) => {
  const middle = random.integer(2, 4);
  const latest = middle + random.integer(1, 3);
  const replicas = drawReplicas(
    random,
    [1, middle, latest].map((epoch) => [epoch, random.pick(SERVERS)]),
  );
  const quorum = drawQuorum(random, replicas, random.pick(SERVERS));
  const chosen = onlyMostRecent(quorum);
  if (chosen === undefined || quorum.every(({ log }) => log.length <= chosen.log.length))
    return null;
  // A prospective leader may have collected some promises and then crashed.
  const promisers = random.shuffle(SERVERS).slice(0, random.integer(0, 2));
  const promises = new Map(
    replicas.map(({ epoch, id }) => [id, promisers.includes(id) ? latest + 1 : epoch]),
  );
  const promised = Math.max(...quorum.map(({ id }) => promises.get(id) ?? 0));
  const names = formatList(quorum.map(({ id }) => id));
  const losses = quorum.map((replica) => entriesMissingFrom(chosen, replica));
  return {
    prompt: `Of five Zab servers, only ${names} are running. They go through discovery and synchronisation, with the lowest epoch that discovery allows. A server’s synced epoch is the last one in which it synchronised.`,
    tables: [
      {
        caption: 'The servers’ disks',
        rows: [
          ['Server', 'Promised epoch', 'Synced epoch', 'History'],
          ...replicas.map(({ epoch, id, log }) => [
            id,
            `${promises.get(id)}`,
            `${epoch}`,
            formatZxids(log),
          ]),
        ],
      },
    ],
    fields: [
      {
        label: 'Whose history is selected?',
        options: SERVERS,
        answer: chosen.id,
        explanation: `The highest epoch in which a running server has synchronised is ${chosen.epoch}, and ${chosen.id} has the highest zxid among the running servers that did.`,
      },
      {
        label: `How many changes do ${names} truncate? Give one number for each.`,
        quantities: quorum.map(({ id }) => id),
        ...numeric(...losses.map(({ length }) => length)),
        explanation: `Each keeps only what is in ${chosen.id}’s history. So ${formatList(quorum.map(({ id }, index) => `${id} truncates ${formatZxids(losses[index] ?? []) || 'nothing'}`))}.`,
      },
      {
        label: 'What is the zxid of the next write? Give its epoch and its counter.',
        ...numeric(promised + 1, 1),
        explanation: `The highest epoch that a running server has promised is ${promised}, so the new one is ${promised + 1}. The counter restarts in each epoch, and its first change has the number 1.`,
      },
    ],
  };
};
