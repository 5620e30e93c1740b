import { ms } from '../../../kit/internal.ts';
import type { Message } from '../../../protocols/raft/algorithm/messages.ts';
import { allSucceed } from '../../grading/requirements.ts';
import type { LabCheck, LabRequirement } from '../../lab.ts';
import { idsUpTo, repeatLines } from '../story-lines.ts';
import { followsRules } from './rules.ts';

/** Figure 8 of the Raft paper, up to the point where n1 has copied its entry from term 2 to a majority. */
const FIGURE_8 = `with by-hand, figure-8-logs, clients 3
10 ms   campaign n1
60 ms   isolate n1 from n3 n4 n5
70 ms   c1 put x=a to n1
150 ms  crash n1, heal
160 ms  campaign n5
190 ms  isolate n5 from n2 n3 n4
200 ms  c2 put x=b to n5
300 ms  crash n5, heal, restart n1
350 ms  campaign n1, campaign n1
375 ms  isolate n1 from n4`;

/** The terms of seven logs, which differ in their last term, in their length, or in both. */
const LOGS = [
  [],
  Array(9).fill(1),
  Array(10).fill(1),
  Array(10).fill(1),
  [1, 1, 9],
  [1, 1, 9, 9],
  [1, 1, 10],
];

const diskOf = (terms: readonly number[]): string =>
  JSON.stringify({ currentTerm: 10, votedFor: null, log: terms.map((term) => ({ term })) });

/** Lets one server ask all the others for their votes, and loses the answers. */
const campaignInVain = (index: number): string => {
  const candidate = `n${index + 1}`;
  const links = idsUpTo('n', LOGS.length).flatMap((id) =>
    id === candidate ? [] : `${id}>${candidate}`,
  );
  return `${40 * index + 10} ms heal, campaign ${candidate}, cut ${links.join(' ')}`;
};

/**
 * The playground and the scenarios. With `by-hand`, only the script starts elections. A server skips a
 * term by campaigning twice at one instant, as wrong rules could make it the leader in between.
 */
export const stories = `
# playground: Playground (ends 60 s)
Five servers run Raft with your rules. Crash the leader or partition the network.
with seed 42, timeout 150 ms, c1 c2 put put get on x y every 350 ms to 650 ms

# majority: A healthy cluster (ends 300 ms)
with by-hand
10 ms   campaign n1
60 ms   c1 put x=1 to n1
150 ms  c1 get x to n1

# two-candidates: Two candidates in one term (ends 100 ms)
with by-hand, nodes 3
10 ms   campaign n1, campaign n3

# old-term: A candidate from an old term (ends 100 ms)
with by-hand, nodes 3, disk n2 n3 {"currentTerm": 3, "votedFor": null, "log": []}
10 ms   campaign n1

# repeated-request: A lost vote (ends 700 ms)
with by-hand, nodes 3
5 ms    crash n3
10 ms   campaign n1, drop requestVoteResponse
600 ms  c1 put x=1 to n1

# shorter-log: A candidate that missed a write (ends 350 ms)
with by-hand, nodes 3
10 ms   campaign n1
60 ms   c1 put x=1 to n1
130 ms  isolate n3
140 ms  c1 put x=2 to n1
230 ms  crash n1, heal
240 ms  campaign n3

# older-log: A long log from an old term (ends 650 ms)
with by-hand, nodes 3, clients 2
10 ms   campaign n1
60 ms   isolate n1
70 ms   c1 put x=1 to n1, c2 put x=2 to n1
140 ms  campaign n2
190 ms  c1 put x=3 to n2
280 ms  crash n1 n2, heal, restart n1
330 ms  campaign n1, campaign n1
400 ms  campaign n3
500 ms  c1 put x=4 to n3

# minority: A leader in the minority (ends 350 ms)
with by-hand
10 ms   campaign n1
60 ms   isolate n1 n2
70 ms   c1 put x=1 to n1
160 ms  campaign n3
220 ms  c1 put x=2 to n3

# figure-8: Figure 8 (ends 700 ms)
${FIGURE_8}
440 ms  isolate n1
530 ms  crash n1, heal, restart n5
580 ms  campaign n5, campaign n5

# earlier-entries: Figure 8, with a new entry (ends 600 ms)
${FIGURE_8}
450 ms  c3 put x=c to n1

# two-down: Two servers down (ends 400 ms)
with by-hand
10 ms   campaign n1
60 ms   c1 put x=1 to n1
130 ms  crash n1 n2
140 ms  campaign n3
200 ms  c1 put x=2 to n3
280 ms  c1 get x to n3

# half: A leader reaches half of the servers (ends 350 ms)
with by-hand, nodes 4
10 ms   campaign n1
60 ms   isolate n1 n2
70 ms   c1 put x=1 to n1

# all-logs: Every candidate asks every voter (ends 290 ms)
with by-hand, nodes 7, ${LOGS.map((terms, index) => `disk n${index + 1} ${diskOf(terms)}`).join(', ')}
${repeatLines(LOGS.length, campaignInVain)}

# many-entries: Followers lag by different amounts (ends 1.2 s)
with by-hand, nodes 6, batchSize 2, disk n1 n2 ${diskOf([1, 9, 9])}, disk n3 n4 n5 n6 ${diskOf([1])}, c1 c2 c3 c4 put on x every 1 ms to 20 ms from 200 ms until 800 ms
0 ms    link n1>n3 latency 20 ms, link n4>n1 latency 35 ms, link n1>n5 latency 50 ms
10 ms   campaign n1
300 ms  crash n2
500 ms  cut n1>n4 n1>n5
650 ms  heal

# unstable: Leaders change on a lossy network (ends 3 s)
with loss 0.15, duplication 0.1, reordering 0.3, timeout 60 ms, c1 c2 put on x every 10 ms to 60 ms, first random
${repeatLines(5, (index) => `${500 * index + 400} ms heal, isolate leader`)}
`;

/** Requires that a voter's last answer to a candidate, if there is one, is the expected one. */
const answers =
  (voter: string, candidate: string, isGranted: boolean, although: string): LabRequirement =>
  ({ records }) => {
    const last = [...records].findLast(
      (record) =>
        record.kind === 'deliver' &&
        record.node === voter &&
        record.message.from === candidate &&
        record.message.message.type === 'requestVote',
    );
    const isWrong = last?.effects.some((effect) => {
      const message = effect.kind === 'send' ? (effect.message as Message) : null; // Raft sends no others
      return message?.type === 'requestVoteResponse' && message.voteGranted !== isGranted;
    });
    if (last === undefined || !isWrong) return null;
    return {
      sentence: `${voter} ${isGranted ? 'denied its vote to' : 'voted for'} ${candidate}, although ${although}.`,
      atMicros: last.atMicros,
      atEvent: last.index,
    };
  };

const named: readonly LabCheck[] = [
  {
    story: 'majority',
    title: 'Elects a leader and commits with a majority',
    kind: 'scenario',
    requires: [
      answers('n2', 'n1', true, 'it had not voted in term 1 and both logs are empty'),
      allSucceed(),
    ],
  },
  { story: 'two-candidates', title: 'Votes for one candidate in a term', kind: 'scenario' },
  {
    story: 'old-term',
    title: 'Refuses a candidate from an old term',
    kind: 'scenario',
    requires: [answers('n2', 'n1', false, 'the request is from term 1 and n2 is in term 3')],
  },
  {
    story: 'repeated-request',
    title: 'Repeats its vote for the same candidate',
    kind: 'scenario',
    requires: [
      answers('n2', 'n1', true, 'n1 only repeated its request after the first answer was lost'),
      allSucceed(),
    ],
  },
  { story: 'shorter-log', title: 'Refuses a candidate that missed a write', kind: 'scenario' },
  {
    story: 'older-log',
    title: 'Prefers a newer log to a longer one',
    kind: 'scenario',
    requires: [
      answers('n1', 'n3', true, 'n3’s log ends in a later term than its own'),
      allSucceed(ms(500)),
    ],
  },
  { story: 'minority', title: 'Does not commit in a minority', kind: 'scenario' },
  { story: 'figure-8', title: 'A committed entry is never overwritten', kind: 'scenario' },
  { story: 'half', title: 'Does not commit with half of the servers', kind: 'scenario' },
  { story: 'all-logs', title: 'Compares logs by last term, and then by length', kind: 'scenario' },
  { story: 'many-entries', title: 'Commits exactly what a majority stores', kind: 'scenario' },
  { story: 'unstable', title: 'Follows both rules while leaders change', kind: 'scenario' },
  {
    story: 'earlier-entries',
    title: 'Commits new entries that follow an old one',
    kind: 'budget',
    requires: [allSucceed(ms(450))],
  },
  {
    story: 'two-down',
    title: 'Keeps serving with two of five servers down',
    kind: 'budget',
    requires: [allSucceed()],
  },
];

/** The named checks. A wrong answer is reported last, as the harm that it did explains more. */
export const checks: readonly LabCheck[] = named.map((check) => ({
  ...check,
  requires: [...(check.requires ?? []), followsRules],
}));
