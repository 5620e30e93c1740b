import type { RolePlay } from '../../../kit/internal.ts';

const goal = 'Elect the highest running server, and no other.';

/** Three steps of the bully algorithm, and two of the ring algorithm. */
export const rolePlay: RolePlay = {
  story: `with even, nodes 4
    20 ms crash n3 n4
    50 ms fire suspicion of n1`,
  decisions: [
    {
      title: 'Bully: ELECTION from a lower ID',
      at: ['n2', 'election', 0],
      recap:
        'Four servers run the bully algorithm, and n4 has been the leader. A candidate sends ELECTION to all higher IDs, and waits 50 ms for an ANSWER.',
      goal,
      scene:
        'You are n2, and n1 sends you ELECTION. You outrank n1, so you start your own election, whose winner will tell n1. Do you also reply to n1?',
      options: [
        {
          label: 'Ignore n1',
          overrides: { answers: false },
          feedback:
            'n1 heard from no higher server, so it concluded that all had crashed. Its timer started before yours, and ran out before anyone had announced a result.',
          cues: ['n1 won'],
        },
        { label: 'Answer n1' },
      ],
      reason:
        'An ANSWER is no vote. It tells n1 that a higher server is running and takes over the election, so n1 must not declare itself leader.',
      against: ['0 ms "n3 and n4 had crashed."'],
    },
    {
      title: 'Bully: one of two answers',
      story: `with even, nodes 4
        20 ms crash n4
        50 ms fire suspicion of n2`,
      at: ['n2', 'answer', 0],
      recap:
        'This is a new run of the bully algorithm. You, n2, have sent ELECTION to n3 and n4. A candidate whose timer runs out announces itself as leader with COORDINATOR.',
      goal,
      scene: 'n3 sends you ANSWER, but no COORDINATOR. The highest server, n4, is silent.',
      options: [
        { label: 'Withdraw' },
        {
          label: 'Stay a candidate',
          ruleOff: 'leader-election/defer-to-higher',
          repeatsOn: ['answer'],
          feedback:
            'n3 was still waiting for n4, and its timer had started after yours. Yours ran out first, so you announced yourself although you knew that n3 was running.',
          cues: ['n2 won'],
        },
      ],
      reason:
        'One ANSWER shows that you are not the highest running server. You wait for a COORDINATOR message, and start again if none comes.',
      against: ['0 ms "n4 had crashed, and n3 had started its own election."'],
    },
    {
      title: 'Bully: a former leader restarts',
      story: `with even, nodes 4
        20 ms crash n3 n4
        50 ms fire suspicion of n2
        150 ms crash n2
        170 ms restart n3
        300 ms restart n2`,
      at: ['n2', 'restart', 0],
      recap:
        'This is a new run of the bully algorithm. n3 and n4 did not answer, so you, n2, became the leader. Then you crashed.',
      goal,
      scene: 'You restart, and have heard from nobody yet. Which message do you send?',
      options: [
        {
          label: 'Send COORDINATOR',
          overrides: { 'is-highest': true },
          shows: 'leader-election/highest-wins',
          feedback:
            'n3 had restarted and won while you were down. Only the server with the highest ID of all may announce itself without asking.',
        },
        { label: 'Send ELECTION' },
      ],
      reason:
        'A higher server may have recovered while you were down, so you ask n3 and n4. If neither answers, you take over, even from a working leader.',
      against: ['0 ms "n3 had restarted, and become the leader."'],
    },
    {
      title: 'Ring: a lower ID arrives',
      story: `with even, nodes 3, algorithm ring
        20 ms crash n3
        50 ms fire suspicion of n1`,
      at: ['n2', 'candidate', 0],
      recap:
        'Three servers form the ring n1, n2, n3, and run the Chang–Roberts algorithm. Each sends to the next running server, and a server wins when its own ID comes back.',
      goal,
      scene:
        'You are n2, and have not taken part in this election. ELECTION arrives with the ID n1. Which ID do you send on?',
      options: [
        {
          label: 'Send the ID n1',
          ruleOff: 'leader-election/keep-higher-id',
          feedback:
            'You were the only running server above n1, so nobody else could stop its ID. It completed the ring, which n1 took as proof that it is the highest.',
          cues: ['n2 bypassed', 'n1 won'],
        },
        { label: 'Send the ID n2' },
      ],
      reason:
        'You replace a lower ID with your own. Only the highest running server’s ID can then travel the whole ring.',
      against: ['0 ms "The leader n3 had crashed."'],
    },
    {
      title: 'Ring: two elections at once',
      story: `with even, nodes 3, algorithm ring, coldStart on
        600 ms c1 query to n1`,
      at: ['n2', 'candidate', 15],
      recap:
        'The ring n1, n2, n3 has no leader. You are n2, and have sent your own ID to n3, so you are a participant. You have since discarded the ID n1.',
      goal,
      scene: 'Another ELECTION arrives, with the ID n3. Your own ID has not come back yet.',
      options: [
        { label: 'Forward it' },
        {
          label: 'Discard it',
          overrides: { forwards: false },
          repeatsOn: ['candidate'],
          feedback:
            'n3 had discarded your lower ID, and you discarded n3’s each time it came. No ID completed the ring, so n1 could name no leader to c1.',
          cues: ['n3 no-winner', 'n2 again', 'c1 complete'],
        },
      ],
      reason:
        'A participant discards only lower IDs. It forwards every higher one, so of several concurrent elections, exactly the highest survives.',
      against: ['600 ms c1 query to n1'],
    },
  ],
};
