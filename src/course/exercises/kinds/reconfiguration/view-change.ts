import { formatList } from '../../../../kit/presentation/words.ts';
import type { AnswerProof } from '../../exercise.ts';
import { type Generator, numeric, upTo } from '../../generator.ts';
import {
  drawQuorum,
  drawReplicas,
  entriesMissingFrom,
  onlyMostRecent,
  type ReconfigurationLogEntry,
  type ReconfigurationReplica,
  SERVERS,
} from './histories.ts';

const primaryOf = (view: number): string => SERVERS[view % SERVERS.length] ?? '';

const formatLog = (log: readonly ReconfigurationLogEntry[]): string =>
  log.map(({ letter }) => letter).join(' ');

const namesOf = (replicas: readonly ReconfigurationReplica[]): string =>
  formatList(replicas.map(({ id }) => id));

/** Starts every replica in the view change, and lets only the quorum communicate. */
const proofOf = (
  replicas: readonly ReconfigurationReplica[],
  quorum: readonly ReconfigurationReplica[],
  view: number,
): AnswerProof => {
  const disks = replicas.map(({ epoch, id, log }) => {
    const entries = log.map((entry) => `${entry.epoch} x=${entry.letter}`);
    return `with disk ${id} ${JSON.stringify({ view, lastNormalView: epoch, log: entries })}`;
  });
  return {
    atMillis: 300,
    story: `on viewstamped-replication
      with scripted, nodes 5
      ${disks.join('\n')}
      0 ms partition ${quorum.map(({ id }) => id).join(' ')}`,
  };
};

/** Asks for the log with which a view starts. Choosing the longest gives a wrong answer for the first quorum. */
export const viewChange: Generator = async (random) => {
  const earlier = random
    .shuffle(upTo(6))
    .slice(0, 2)
    .sort((a, b) => a - b);
  const view = Math.max(...earlier) + random.integer(1, 2);
  const primary = primaryOf(view);
  const replicas = drawReplicas(
    random,
    [0, ...earlier].map((each) => [each, primaryOf(each)]),
  );
  const first = drawQuorum(random, replicas, primary);
  const second = drawQuorum(random, replicas, primary);
  const [chosen, alternative] = [first, second].map(onlyMostRecent);
  if (chosen === undefined || alternative === undefined || chosen === alternative) return null;
  if (first.every(({ log }) => log.length <= chosen.log.length)) return null;
  const choiceField = (
    label: string,
    quorum: readonly ReconfigurationReplica[],
    { epoch, id, log }: ReconfigurationReplica,
  ) => ({
    label,
    options: SERVERS,
    answer: id,
    explanation: `The highest last normal view among ${namesOf(quorum)} is ${epoch}, and ${id} has their longest log from that view. View ${view} starts with ${formatLog(log)}.`,
    proof: proofOf(replicas, quorum, view),
  });
  const losses = first.map((replica) => entriesMissingFrom(chosen, replica));
  return {
    prompt: `Five replicas of Viewstamped Replication are changing to view ${view}, whose primary is ${primary}. Each letter is one operation.`,
    tables: [
      {
        caption: 'The replicas before the view change',
        rows: [
          ['Replica', 'Last normal view', 'Log'],
          ...replicas.map(({ epoch, id, log }) => [id, `${epoch}`, formatLog(log)]),
        ],
      },
    ],
    fields: [
      choiceField(
        `The primary has DOVIEWCHANGE messages from ${namesOf(first)}. Whose log does it choose?`,
        first,
        chosen,
      ),
      {
        label: `How many operations do ${namesOf(first)} then discard? Give one number for each.`,
        quantities: first.map(({ id }) => id),
        ...numeric(...losses.map(({ length }) => length)),
        explanation: `Each replaces its log with ${formatLog(chosen.log)}. So ${formatList(first.map(({ id }, index) => `${id} discards ${formatLog(losses[index] ?? []) || 'nothing'}`))}.`,
        proof: proofOf(replicas, first, view),
      },
      choiceField(
        `Whose log would it choose if the messages came from ${namesOf(second)} instead?`,
        second,
        alternative,
      ),
    ],
  };
};
