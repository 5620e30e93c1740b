// Links name a decision by its number, so a role play keeps its decisions in their order.
import { expect, it } from 'vitest';
import { loadItem } from '../../course/load-course.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { readRolePlayLink } from '../../scenario/links/role-play-link.ts';
import { loadPresetLink } from '../../session/free-play/preset.ts';

/** The server and the input of each released decision. Append to a list, and never edit it. */
const DECISIONS = {
  raft: 'n2 requestVote, n2 requestVote, n2 requestVote, n2 appendEntriesResponse, n2 appendEntriesResponse, n2 requestVote, n2 appendEntries, n2 appendEntries, n2 appendEntries',
  paxos: 'n2 prepare, n2 accept, n2 prepare, n2 promise, n1 accept, n2 accepted',
  'two-phase-commit':
    'n2 prepare, n2 uncertain, n2 prepare, n2 yesVote, n2 voteTimeout, n2 yesVote, n2 inquiry, n2 restart, n2 restart',
  'primary-backup': 'n2 request, n2 stand, n2 replicate, n2 request, n2 request, n2 acknowledge',
  abd: 'n2 record, n2 record, n2 queryReply, n2 recordAck, n2 queryReply, n2 record',
  dynamo: 'n2 request, n2 write, n2 write, n2 answersDue, n2 writeAck, n2 readReply, n2 request',
  'mutual-exclusion':
    'n2 lockRequest, n2 lockRequest, n2 lockRequest, n2 lockRequest, n2 lockRequest',
  'causal-broadcast': 'n3 broadcast, n3 broadcast, n3 broadcast, n3 broadcast',
  'leader-election': 'n2 election, n2 answer, n2 restart, n2 candidate, n2 candidate',
  snapshot: 'n2 marker, n2 transfer, n2 transfer, n2 marker',
};

/** The experiments of the same protocols in 1.6.0, before a role play joined them in Try this. */
const EXPERIMENTS = {
  raft: 'crash-the-leader write-on-both-sides-of-a-partition crash-three-of-the-five split-the-vote nominate-a-server-with-an-old-log fail-over-around-the-world lose-one-of-two-regions lose-one-of-three-regions lose-some-heartbeats',
  paxos: 'propose-two-values-at-once crash-a-proposer-halfway propose-on-both-sides-of-a-partition',
  'two-phase-commit':
    'crash-the-coordinator-after-the-votes crash-a-participant-before-it-votes crash-a-participant-after-it-votes',
  'primary-backup':
    'crash-the-primary crash-the-primary-before-it-replicates write-on-both-sides-of-a-partition wait-for-none-a-majority-or-all',
  abd: 'crash-two-of-the-five read-on-the-minority-side',
  dynamo: 'write-while-two-replicas-are-down write-on-both-sides-of-a-partition',
  'mutual-exclusion': 'request-the-lock-twice-at-once crash-a-server-that-does-not-want-the-lock',
  'causal-broadcast':
    'let-an-answer-overtake-its-question crash-a-sender-in-the-middle-of-a-broadcast',
};

it.each(Object.entries(DECISIONS))('opens each decision of %s by its number', async (id, pins) => {
  for (const [position, pin] of pins.split(', ').entries()) {
    const { index, notices, rolePlay } = await readRolePlayLink(
      `#/${id}/be-a-server?decision=${position + 1}`,
      loadProtocol,
    );
    expect([rolePlay.decisions[index].at.slice(0, 2).join(' '), notices]).toEqual([pin, []]);
  }
});

it.each(Object.keys(DECISIONS))(
  'gives no points for the role play of %s in a course',
  async (id) => {
    const link = `#/${id}/be-a-server`;
    expect(await loadItem({ link, title: '' })).toMatchObject({
      kind: 'role-play',
      address: link,
      questions: [],
    });
  },
);

it.each(Object.entries(EXPERIMENTS))('opens every released experiment of %s', async (id, names) => {
  for (const name of names.split(' '))
    expect(await loadPresetLink(`#/${id}/free-play?try=${name}`, loadProtocol), name).toMatchObject(
      {
        isExperiment: true,
      },
    );
});
