import type { RolePlay } from '../../../kit/internal.ts';

const accept = (value: string) => ({
  label: `Accept ${value}`,
  changes: { 'low-accept': 'false' },
});
const reject = (value: string) => ({ label: `Reject ${value}`, changes: { 'low-accept': 'true' } });
const rejectBallot = (ballot: number, proposer: string) => ({
  label: `Reject ballot ${ballot}`,
  changes: { 'low-prepare': 'true' },
  repeatsOn: [`prepare from ${proposer}`],
});

const ACCEPTOR = ['promised', 'accepted'];

const goal = 'Never choose two values. Avoid delay.';

/** The acceptor in which two majorities meet, which then proposes, an acceptor that must change its value, and a learner. */
export const rolePlay: RolePlay = {
  story: `with even, nodes 3, timeout 5 s, answerTimeout 300 ms, backOffMinimum 100 ms, backOffMaximum 100 ms
    0 ms cut n1<>n3, c1 propose x to n1
    10 ms c2 propose y to n3
    50 ms drop accepted from n3 to n2
    70 ms crash n3
    100 ms heal
    171 ms drop promise from n2 to n1, c3 propose z to n2`,
  decisions: [
    {
      title: 'A higher ballot',
      at: ['n2', 'prepare', 25],
      recap:
        'Three servers must choose one value. A proposer numbers its attempt, called a ballot, and asks for promises to accept no lower ballot. With two promises, including its own, it asks the servers to accept a value.',
      goal,
      scene:
        'You are n2, and have just promised n1’s ballot 1. Now n3 asks you to promise ballot 3.',
      variables: ACCEPTOR,
      options: [
        { label: 'Promise ballot 3' },
        {
          ...rejectBallot(3, 'n3'),
          feedback:
            'Refusing is safe, but you held out for n1, which crashed. n3 needed your promise for each of its ballots, so no value was chosen.',
          cues: ['n3 preempted', 'n3 retry', 'n2 again'],
        },
      ],
      reason:
        'Your promise to n1 rules out only lower ballots. A higher ballot must be able to take over, because n1 may have crashed.',
      against: ['32 ms crash n1'],
    },
    {
      title: 'A proposal in an earlier ballot',
      at: ['n2', 'accept', 0],
      recap:
        'You promised n1’s ballot 1 and then n3’s ballot 3, and told both that you had accepted nothing. A value is chosen once two of the three servers accept it in one ballot.',
      goal,
      scene: 'n1 has its majority of promises, and asks you to accept the value x in ballot 1.',
      variables: ACCEPTOR,
      options: [
        {
          ...accept('x'),
          showsQuorums: true,
          feedback:
            'You broke your promise to n3, and x was chosen by you and n1. n3 relied on your report of no value and proposed y, which you also accepted, because its ballot is higher.',
          cues: ['n2 learn', 'n2 accept', 'c1 complete', 'c2 complete'],
        },
        reject('x'),
      ],
      reason:
        'You have since promised ballot 3, which rules out ballot 1. n3 relies on your report that you had accepted nothing, and may propose another value.',
      against: ['0 ms "n1 had accepted x. n3, which cannot reach n1, had proposed y."'],
    },
    {
      title: 'A new ballot after you accepted',
      at: ['n2', 'prepare', 100],
      recap:
        'You rejected x in ballot 1, and accepted n3’s value y in ballot 3. Then n3 went silent, and you have not learned whether y was chosen.',
      goal,
      scene:
        'n1 tries again, and asks you to promise ballot 4. A promise carries a report. What do you reply?',
      variables: [...ACCEPTOR, 'chosen'],
      options: [
        {
          label: 'Report no chosen value',
          showsQuorums: true,
          changes: { 'reported-proposal': 'none' },
          feedback:
            'y was chosen without your knowledge, and in n1’s majority only you had accepted it. Without a report of y, n1 proposed x again, and x was chosen too.',
          cues: ['n1 adopt-value', 'n2 learn', 'c1 complete'],
        },
        { label: 'Report the value y' },
        {
          ...rejectBallot(4, 'n1'),
          feedback:
            'Refusing is safe, but y does not need that protection: your report would make n1 propose y itself. You rejected every ballot, so n1 never learned the value.',
          cues: ['n1 preempted', 'n1 retry', 'n2 again'],
        },
      ],
      reason:
        'You can promise a higher ballot even after accepting, but must report what you last accepted. That is how a new proposer finds a value that may be chosen.',
      against: ['0 ms "n3 had learned that y was chosen, and then crashed."'],
    },
    {
      title: 'The value to propose',
      at: ['n2', 'promise', 180],
      recap:
        'You promised n1’s ballot 4, but no proposal followed. Then the client c3 asked you to propose z, so you started ballot 5. Your own promise and one more make a majority.',
      goal,
      scene:
        'n1 promises, and reports that it accepted x in ballot 1. You accepted y in ballot 3, and your client wants z. What do you propose?',
      variables: ['accepted', 'ownValue', 'ballot', 'promises'],
      options: [
        {
          label: 'Propose x',
          showsQuorums: true,
          changes: { 'better-report': 'r.ballot < best.ballot' },
          feedback:
            'x came first, but only n1 had accepted it, whereas y was chosen in the higher ballot 3. Acceptors check only the ballot, so your ballot 5 chose a second value.',
          cues: ['n1 learn', 'c3 complete'],
        },
        { label: 'Propose y' },
        {
          label: 'Propose z',
          showsQuorums: true,
          changes: { 'adopt-report': 'false' },
          feedback:
            'y was already chosen. Acceptors check only the ballot, so your ballot 5 chose z as well. You may propose your client’s value only if no promise reports one.',
          cues: ['n1 learn', 'c3 complete'],
        },
      ],
      reason:
        'y has the highest ballot among your majority’s reports, so it is the only value that may have been chosen. A proposer must adopt it in place of its own.',
      against: ['0 ms "n3 had learned that y was chosen, and then crashed."'],
    },
    {
      title: 'A different value',
      at: ['n1', 'accept', 180],
      recap:
        'For this decision you change places, and are n1. You accepted your own value x in ballot 1, but n2 rejected it. Your ballot 4 got no reply, and you have since promised n2’s ballot 5.',
      goal,
      scene:
        'You are now n1, and have already accepted x. n2 asks you to accept a different value, y, in ballot 5.',
      variables: [...ACCEPTOR, 'chosen'],
      options: [
        accept('y'),
        {
          label: 'Reject y',
          changes: { 'low-accept': 'n < promised or v ≠ accepted.value' },
          // As a proposer, n1 asks its own acceptor when the last promise arrives.
          repeatsOn: ['accept', 'promise'],
          feedback:
            'An acceptor does not keep its first value. Every later ballot must propose y, which has the higher ballot, so by holding on to x you left y without a majority for good.',
          cues: ['n2 preempted', 'n2 retry', 'n1 again'],
        },
      ],
      reason:
        'An acceptor accepts unless it has promised a higher ballot. An accepted value is not final: if x had been chosen, n2 would have found it and proposed x.',
      against: ['0 ms "n3 had crashed, so n2 needed you for a majority."'],
    },
    {
      title: 'One value in two ballots',
      story: `with even, nodes 3, timeout 5 s, answerTimeout 300 ms, backOffMinimum 100 ms, backOffMaximum 100 ms
        0 ms cut n1<>n3, c1 propose x to n1
        25 ms drop accept from n1 to n2, delay accepted from n1 to n2 by 150 ms
        50 ms c2 propose y to n3
        75 ms drop accept from n3 to n2, drop accepted from n3 to n2
        120 ms c3 propose z to n2
        125 ms drop prepare from n2 to n3
        145 ms drop accept from n2 to n1, drop accept from n2 to n3, drop accepted from n2 to n1, drop accepted from n2 to n3`,
      at: ['n2', 'accepted', 160],
      recap:
        'This is a new run, and you are n2. You promised ballots 1 and 3, but received no proposal. In your own ballot 5, n1 reported x, so you proposed and accepted x. Nobody has replied.',
      goal,
      scene:
        'A late message says that n1 accepted x in ballot 1. So two of the three servers have accepted x. Is x chosen?',
      variables: ['accepted', 'acceptedBy', 'chosen'],
      options: [
        {
          label: 'Declare x chosen',
          changes: { 'enough-acceptances': '|acceptedBy[v]| ≥ majority' },
          feedback:
            'No single ballot had a majority for x. The next ballot heard of x in ballot 1 and y in ballot 3, so it had to propose y, and y was chosen.',
          cues: ['c3 complete', 'n1 adopt-value', 'c1 complete'],
        },
        { label: 'Keep waiting' },
      ],
      reason:
        'A value is chosen only when a majority accepts it in the same ballot. n3 may have accepted another value in ballot 3, which would outrank n1’s x.',
      against: ['210 ms partition n2 c3 | n1 n3 c1 c2 "n3 had accepted y in ballot 3."'],
    },
  ],
};
