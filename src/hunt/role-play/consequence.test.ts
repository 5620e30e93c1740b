import { expect, it } from 'vitest';
import { raft } from '../../protocols/raft/index.ts';
import { rolePlay } from '../../protocols/raft/teaching/role-play.ts';
import { Run } from '../../sim/run/run.ts';
import { carryOut } from './consequence.ts';
import { poseQuestion } from './question.ts';

const [, secondVote] = rolePlay.decisions;
const [voteAgain] = secondVote.options;
const VOTE_IS_LOST = '31 ms crash n3';

const voteTwice = (against, option = {}) =>
  carryOut(poseQuestion(raft, rolePlay, { ...secondVote, against }), {
    ...voteAgain,
    cues: [],
    ...option,
  });

it('says that a wrong choice did no harm if it did none', () => {
  expect(voteTwice([VOTE_IS_LOST])).toMatchObject({
    kind: 'harmless',
    heading: 'You got away with it',
  });
});

it('shows the worst of the runs, in either order', () => {
  for (const against of [
    [VOTE_IS_LOST, ''],
    ['', VOTE_IS_LOST],
  ])
    expect(voteTwice(against).text).toBe('n1 and n3 both became leader of term 1.');
});

it('does not blame a choice for a violation that follows the correct one too', () => {
  const forgetsVote = `50 ms campaign n3
    80 ms corrupt n2 votedFor=none
    81 ms crash n1
    82 ms restart n1
    83 ms campaign n1`;
  const { kind, scenario } = voteTwice([
    `31 ms drop requestVoteResponse from n2 to n3\n${forgetsVote}`,
  ]);
  const run = Run.start(raft, scenario);
  run.advanceTo(200_000);
  expect(run.broken.map(({ monitor }) => monitor.id)).toContain('raft/election-safety');
  expect(kind).toBe('harmless');
});

it('reports a violation even if the choice claims to be free', () => {
  const question = poseQuestion(raft, rolePlay, { ...secondVote, isFreeChoice: true });
  expect(carryOut(question, voteAgain).kind).toBe('violation');
});

const denyFirstVote = (changes) => {
  const [firstVote] = rolePlay.decisions;
  const option = { ...firstVote.options[1], cues: [], ...changes };
  return carryOut(poseQuestion(raft, rolePlay, firstVote), option).text;
};

it('repeats a choice only for the inputs that it names', () => {
  expect(denyFirstVote({})).toContain('has no reply');
  for (const repeatsOn of [[], ['requestVote from n3'], ['appendEntries']])
    expect(denyFirstVote({ repeatsOn })).toContain('takes 262 ms');
});

it('repeats a choice only at the user’s server', () => {
  const [firstVote] = rolePlay.decisions;
  const question = poseQuestion(raft, rolePlay, {
    ...firstVote,
    against: ['25 ms heal, crash n1\n110 ms restart n1\n160 ms campaign n1'],
  });
  const { scenario } = carryOut(question, { ...firstVote.options[1], cues: [] });
  const run = Run.start(raft, scenario);
  run.advanceTo(300_000);
  expect(run.world.node('n1').state.value).toBe('leader');
  expect(run.world.node('n2').state.context.votedFor).toBeNull();
});

it('ends a wait for a server when that server answers', () => {
  const commit = rolePlay.decisions[3];
  const { events, text } = carryOut(poseQuestion(raft, rolePlay, commit), commit.options[1]);
  expect(events.map((each) => each.text).join(' ')).toMatch(/n1 restarts.*n1 stores.*You commit/);
  expect(text).toContain('takes 191 ms');
});

it('refuses to tell an event that does not happen', () => {
  expect(() => voteTwice([VOTE_IS_LOST], { cues: ['n3 elected'] })).toThrow(
    '"n3 elected" does not happen',
  );
});
