import {
  commandText,
  type FreePlayExperiment,
  hasOnlyLostMessages,
  inNodeOrder,
  say,
} from '../../../kit/internal.ts';
import { unlessRuleOff } from '../../families/agreement/narration.ts';
import type { Server } from '../algorithm/state.ts';
import { electionExperiments } from './election-experiments.ts';
import { condition, fate, notesIn } from './endings.ts';
import { worldExperiments } from './world.ts';

/** The experiments that free play offers. */
export const experiments: readonly FreePlayExperiment<Server>[] = [
  {
    id: 'crash-the-leader',
    title: 'Crash the leader',
    question: 'Who takes over, and when?',
    scene:
      'The leader n3 has crashed, so its heartbeats stop. The ring around each follower is its election timeout, which now runs down.',
    setup: ['crash n3'],
    answer(cluster) {
      const now = condition(cluster);
      const [won, ...later] = notesIn(cluster, 'elected');
      if (
        now?.kind !== 'leader' ||
        won === undefined ||
        later.length > 0 ||
        cluster.requests.length > 0
      )
        return null;
      const waitMillis = Math.round((won.atMicros - cluster.firstActedAtMicros) / 1_000);
      const sentence = say`${{ leader: won.node }} takes over, ${{ waitMillis }} ms after the crash. It waited for its election timeout, and wins term ${{ term: won.data.term }} with votes from ${{ voters: won.data.voters }}.${won.server.self.parameters.noOpOnElection ? ' It starts the term with an empty entry, a no-op.' : ''}`;
      return { ...now, kind: 'takes-over', ...sentence };
    },
    expects: {
      stops: ['campaign', 'vote'],
      answer: 'takes-over',
      notes: ['start-election', 'elected'],
    },
  },
  {
    id: 'write-on-both-sides-of-a-partition',
    title: 'Write on both sides of a partition',
    question: 'Which write survives?',
    prediction: {
      question: 'Each side gets a write, and then the network heals. Which survives?',
      options: [
        'The write to the old leader',
        'The write to the new leader',
        'Both, in the order of their arrival',
      ],
      correctIndex: 1,
    },
    scene: 'The leader n3 is cut off with n4, and the other three have elected a new leader.',
    setup: ['partition n3 n4 c2 | n1 n2 n5 c1', { note: 'elected' }, { waitMillis: 100 }],
    turns: [
      { prompt: 'Write on the side of n3.', action: 'c2 put x=1 to n3' },
      { prompt: 'Write on the other side.', action: 'c1 put x=2 to leader' },
      { prompt: 'Heal the network.', action: 'heal' },
    ],
    answer(cluster) {
      const [kept, gone] = ['committed', 'discarded'].map((kind) =>
        cluster.requests.find((each) => fate(each, cluster)?.kind === kind),
      );
      if (kept === undefined || gone === undefined || cluster.requests.length > 2) return null;
      const sentence = say`${{ kept: commandText(kept.operation) }} survives, because its leader reached a quorum and committed it. ${{ dropped: commandText(gone.operation) }} was never committed or acknowledged, so the new leader’s log has replaced it.`;
      return { ...fate(kept, cluster), kind: 'survives', ...sentence };
    },
    expects: {
      stops: ['append', 'commit'],
      answer: 'survives',
      notes: ['step-down'],
      replies: ['unknown', 'ok'],
      copies: { 'x=1': 0, 'x=2': 5 },
    },
  },
  {
    id: 'crash-three-of-the-five',
    title: 'Crash three of the five',
    isFolded: true,
    needs: ['nodes'],
    question: 'Can the other two commit a write?',
    scene: 'n1, n2 and n5 have crashed, which leaves the leader with one follower.',
    setup: ['crash n1 n2 n5'],
    turns: [
      { prompt: 'Write a value.', action: 'c2 put x=1 to n3' },
      { prompt: 'Restart n5.', action: 'restart n5' },
    ],
    answer(cluster) {
      const [request, ...others] = cluster.requests;
      const result = request && fate(request, cluster);
      const agreed = notesIn(cluster, 'commit')[0]?.data.agreed ?? [];
      if (result?.kind !== 'committed' || agreed.length < 3 || others.length > 0) return null;
      const sentence = say`No: a majority of five is three. The write committed only when ${{ holders: inNodeOrder(agreed) }} all stored it.`;
      return { ...result, kind: 'needs-majority', ...sentence };
    },
    expects: {
      stops: ['store', 'commit'],
      answer: 'needs-majority',
      notes: ['commit'],
      replies: ['unknown'],
      copies: { 'x=1': 3 },
    },
  },
  ...electionExperiments,
  ...worldExperiments,
  {
    id: 'lose-some-heartbeats',
    title: 'Lose some heartbeats',
    isFolded: true,
    needs: ['preVote'],
    question: 'Can a healthy leader be deposed?',
    scene: 'Every server is running, but 30% of the messages between them are now lost at random.',
    setup: ['link servers loss 30%'],
    answer: unlessRuleOff<Server>((cluster) => {
      const [won] = notesIn(cluster, 'elected');
      if (!won || !hasOnlyLostMessages(cluster)) return null;
      const sentence = say`Yes. No server failed, yet a follower missed its heartbeats, and ${{ leader: won.node }} won term ${{ term: won.data.term }}. A needless election interrupts service, but does not affect safety.`;
      return { kind: 'needless-election', nodes: [won.node], ...sentence };
    }),
    expects: { stops: ['campaign', 'elected'], answer: 'needless-election', notes: ['step-down'] },
  },
];
