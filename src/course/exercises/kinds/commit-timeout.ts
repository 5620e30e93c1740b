import { formatList } from '../../../kit/presentation/words.ts';
import type { Run } from '../../../sim/run/run.ts';
import { type Generator, serverNames } from '../generator.ts';
import { runProof } from '../proof.ts';

const PARTICIPANTS = serverNames(6).slice(1);

const OUTCOMES = {
  Commit: 'One of them received COMMIT, so all of them commit.',
  Abort:
    'One of them received ABORT or never voted YES. The decision cannot be COMMIT, so all of them abort.',
  Wait: 'All of them voted YES and none knows the decision. It could be either, so they block.',
} as const;

const outcomeAt = (run: Run, id: string): keyof typeof OUTCOMES => {
  const { state } = run.world.node(id);
  if (state.value === 'blocked') return 'Wait';
  return Object.keys(run.protocol.describeNode(state).stores ?? {}).length > 0 ? 'Commit' : 'Abort';
};

/** Asks for the result of cooperative termination on each side of a partition. */
export const commitTimeout: Generator = async (random, variant) => {
  const order = random.shuffle(PARTICIPANTS);
  const size = random.integer(2, 3);
  const sides = [order.slice(0, size).sort(), order.slice(size).sort()];
  const refuser = variant % 4 === 0 ? random.pick(PARTICIPANTS) : null;
  const unasked = variant % 4 === 1 ? random.pick(PARTICIPANTS) : null;
  const informed = random.shuffle(PARTICIPANTS).slice(0, unasked ? 0 : random.integer(0, 2));
  const uninformed = PARTICIPANTS.filter((id) => !informed.includes(id));
  const proof = {
    atMillis: 520,
    story: `on two-phase-commit
      with nodes 6, latency 10 ms, disks 0 ms, attempts 1, timeout 5 s, refuses ${refuser ?? 'nobody'}
      10 ms c1 transaction b=1 c=1 d=1 e=1 f=1 to n1
      ${unasked ? `25 ms drop prepare from n1 to ${unasked}` : ''}
      35 ms cut ${uninformed.map((id) => `n1>${id}`).join(' ')}
      55 ms crash n1, partition ${sides.map((side) => side.join(' ')).join(' | ')}`,
  };
  const run = await runProof(proof);
  const rowOf = (id: string): readonly string[] => {
    if (id === unasked) return [id, 'not asked yet', 'none'];
    if (id === refuser) return [id, 'NO', 'none'];
    return [id, 'YES', informed.includes(id) ? (refuser ? 'ABORT' : 'COMMIT') : 'none'];
  };
  return {
    prompt:
      'The coordinator of a two-phase commit has crashed, and a partition splits its five participants into two groups. A participant that times out asks those it can reach (cooperative termination).',
    tables: [
      {
        caption: 'The participants at the time of the crash',
        rows: [['Participant', 'Vote', 'Decision received'], ...PARTICIPANTS.map(rowOf)],
      },
    ],
    fields: sides.map((side) => {
      const answer = outcomeAt(run, random.pick(side));
      return {
        label: `${formatList(side)} can reach only each other. What do they do?`,
        options: Object.keys(OUTCOMES),
        answer,
        explanation: `${formatList(side)} compare what they know. ${OUTCOMES[answer]}`,
        proof: { ...proof, highlight: side.join(', ') },
      };
    }),
  };
};
