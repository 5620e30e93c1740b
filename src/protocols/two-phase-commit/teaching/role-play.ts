import type { RolePlay } from '../../../kit/internal.ts';

const PARTICIPANT = ['log', 'store', 'locks'];
const ATOMICITY = 'Commit on all servers or on none. Avoid delay.';

/** A participant that is left in doubt, and then coordinates two transactions itself. An inquiry and two restarts follow. */
export const rolePlay: RolePlay = {
  story: `with by-hand, nodes 3, voteTimeout 100 ms
    20 ms c1 transaction a=1 b=1 c=1 to n1
    47 ms cut n1>n2 n1>n3
    160 ms crash n1
    165 ms heal
    280 ms c2 transaction b=2 to n3
    330 ms restart n1
    400 ms c2 transaction a=3 b=3 c=3 to n2
    415 ms crash n3
    560 ms restart n3
    600 ms c2 transaction a=3 b=3 c=3 to n2
    625 ms delay yesVote from n3 to n2 by 60 ms`,
  decisions: [
    {
      title: 'A request to prepare',
      at: ['n2', 'prepare', 0],
      recap:
        'n1 stores the key a, n2 stores b, and n3 stores c. A transaction writes several keys. A coordinator collects the votes of their servers, the participants, and then decides.',
      goal: ATOMICITY,
      scene:
        'You are n2, and no other transaction is using b. The coordinator n1 asks whether you can commit b=1.',
      variables: PARTICIPANT,
      options: [
        { label: 'Vote YES' },
        {
          label: 'Vote NO',
          overrides: { refuses: true },
          feedback:
            'A participant is free to vote NO. But a single NO aborts the transaction on every server, and nothing stood in the way of this one.',
          cues: ['n1 abort-on-no', 'n3 learn-abort'],
        },
      ],
      isFreeChoice: true,
      reason:
        'Nothing prevents the write. You lock b and log your vote on disk. You are now prepared, and have given up the right to abort on your own.',
    },
    {
      title: 'No decision arrives',
      at: ['n2', 'uncertain', 0],
      recap:
        'You voted YES to the transaction c1#1, which writes b=1, and locked b. No decision came from the coordinator n1, so you asked both other servers, n1 and n3. n1 has not replied.',
      goal: ATOMICITY,
      scene:
        'n3 replies that it also voted YES, and has heard no decision either. What do you do with the transaction?',
      variables: PARTICIPANT,
      options: [
        {
          label: 'Commit',
          changes: { 'peer-in-doubt': 'commit' },
          feedback:
            'Both participants voted YES, but n1 did not receive both votes, so it aborted. You committed b=1 without a=1. Aborting would also have been a guess.',
          cues: ['c2 complete'],
        },
        {
          label: 'Abort',
          changes: { 'peer-in-doubt': 'abort' },
          feedback:
            'Your YES allowed n1 to commit, and it did, but its COMMIT messages were lost. You discarded b=1, although a=1 is permanent. Committing would also have been a guess.',
          cues: ['c2 complete'],
        },
        { label: 'Keep waiting' },
      ],
      reason:
        'n1 may have committed, or missed a vote and aborted. Both look the same to you, so you must wait. This is why two-phase commit is a blocking protocol.',
      against: [
        '270 ms c2 get b to n2 "n1 had committed and told c1, and then crashed."',
        `47 ms drop yesVote from n3 to n1 "n3’s vote was lost, so n1 had timed out and aborted, and then crashed."
        270 ms c2 get b to n2`,
      ],
    },
    {
      title: 'A second transaction',
      at: ['n2', 'prepare', 280],
      recap:
        'You voted YES to n1’s transaction c1#1, which writes b=1. You keep asking for the decision, but n1 is still silent.',
      goal: 'Never lose the write of a committed transaction.',
      scene:
        'n3 coordinates a second transaction, which does not involve n1. It asks whether you can commit b=2.',
      variables: PARTICIPANT,
      options: [
        {
          label: 'Vote YES',
          changes: { 'participant-objects': 'false' },
          feedback:
            'b was locked for the first transaction, and you gave it to a second one too. You committed b=2. Then n1’s late COMMIT arrived, and the older b=1 overwrote it.',
          cues: ['n2 learn-commit', 'n2 learn-commit'],
        },
        { label: 'Vote NO' },
      ],
      reason:
        'b is locked for the first transaction, which may still commit. You cannot vote YES until that is decided, so one silent coordinator holds up other transactions too.',
      against: ['330 ms restart n1 "n1 had committed the first transaction before it crashed."'],
    },
    {
      title: 'Two of three votes',
      at: ['n2', 'yesVote', 400],
      recap:
        'You voted NO to b=2. At last n1 sent COMMIT, so you stored b=1 and unlocked b. Now c2 has asked you to coordinate the transaction c2#2 on a, b and c, and you have asked n1 and n3 to vote.',
      goal: ATOMICITY,
      scene:
        'You are the coordinator. n1 votes YES, so with you, two of the three servers are ready. n3 has not replied yet.',
      variables: ['locks', 'yes'],
      options: [
        {
          label: 'Commit',
          changes: { 'enough-yes': 'true' },
          feedback:
            'A majority is not enough, because each server stores a different key. n3 never prepared c=3, so you committed a transaction that it cannot complete.',
          cues: ['c2 complete'],
        },
        { label: 'Keep waiting' },
      ],
      reason:
        'A commit needs a YES from every participant, not from a majority. Only n3 can write c, and it may still vote NO.',
      against: ['0 ms "n3 had crashed before your PREPARE arrived."'],
    },
    {
      title: 'The vote timeout',
      at: ['n2', 'voteTimeout', 400],
      recap:
        'You coordinate the transaction c2#2 on a, b and c. You are ready and n1 has voted YES, so a and b are locked while you wait for n3.',
      goal: ATOMICITY,
      scene:
        'Your timer runs out, and no vote has arrived from n3. What do you do with the transaction?',
      variables: ['locks', 'yes'],
      options: [
        {
          label: 'Commit',
          changes: { 'vote-timeout': 'commit' },
          feedback:
            'You took silence for a YES. n3 never prepared c=3, so you committed a transaction that it cannot complete.',
          cues: ['c2 complete'],
        },
        { label: 'Abort' },
        {
          label: 'Keep waiting',
          changes: { 'vote-timeout': 'wait' },
          repeatsOn: ['voteTimeout'],
          feedback:
            'Waiting longer is safe, but a and b stayed locked for a vote that never came. Unlike a prepared participant, a coordinator that has not decided is free to abort.',
          cues: ['n2 again', 'n1 block'],
        },
      ],
      reason:
        'No server can commit before you decide. So unlike a prepared participant, you can safely abort on a timeout, which releases the locks.',
      against: ['0 ms "n3 had crashed before your PREPARE arrived."'],
    },
    {
      title: 'An old vote',
      at: ['n2', 'yesVote', 650],
      recap:
        'You aborted c2’s transaction, and c2 has submitted it again, as c2#3. You are the coordinator, and are ready to commit. n1 voted YES at once, and has sent nothing since.',
      goal: ATOMICITY,
      scene:
        'This time n3 votes YES too. But n1’s vote is 60 ms old, and n1 may have crashed since then.',
      variables: ['locks', 'yes'],
      options: [
        { label: 'Commit' },
        {
          label: 'Keep waiting',
          changes: { 'enough-yes': 'false' },
          feedback:
            'That is safe, but every vote was in, and a YES stays valid after a crash. Your timer ran out, and aborted a transaction that could have committed.',
          cues: ['n2 abort-on-timeout', 'n1 learn-abort'],
          reversedAt: 'n2 abort-on-timeout',
        },
      ],
      reason:
        'Every vote is YES. n1 logged its vote and its write on disk before replying, so even after a crash it can learn your decision and commit.',
    },
    {
      title: 'A question before you voted',
      story: `with by-hand, nodes 3, voteTimeout 100 ms
        20 ms c1 transaction a=1 b=1 c=1 to n1
        35 ms drop prepare from n1 to n2
        45 ms crash n1`,
      at: ['n2', 'inquiry', 0],
      recap:
        'This is a new run, and you are n2. A participant that has voted YES and hears no decision asks the others. They reply COMMIT, ABORT or IN DOUBT.',
      goal: ATOMICITY,
      scene:
        'n3 asks for the decision on n1’s transaction c1#1. You are a participant, but have received no PREPARE and no decision.',
      variables: PARTICIPANT,
      options: [
        {
          label: 'Reply IN DOUBT',
          changes: { 'write-early-abort': 'skip', 'reply-before-voting': 'in doubt' },
          repeatsOn: ['inquiry'],
          feedback:
            'Only a participant that has voted YES is in doubt. You could have ended the transaction, but left n3 blocked, with c locked for as long as n1 is down.',
          cues: ['c2 invoke', 'n3 block', 'n2 again'],
        },
        { label: 'Reply ABORT' },
      ],
      reason:
        'n1 cannot commit without your YES. You log an abort, so that you will never vote YES, and n3 can release its lock. This is cooperative termination.',
      against: ['260 ms c2 get c to n3 "n1 had crashed, and its PREPARE to you was lost."'],
    },
    {
      title: 'A participant restarts',
      story: `with by-hand, nodes 3, voteTimeout 100 ms
        20 ms c1 transaction a=1 b=1 c=1 to n1
        47 ms crash n2
        200 ms restart n2`,
      at: ['n2', 'restart', 0],
      recap:
        'This is a new run, and you are n2. You have crashed, and rebuilt your state from the log on your disk. n1 coordinates the transaction c1#1.',
      goal: ATOMICITY,
      scene:
        'You restart. Your log has a prepare record for c1#1, which writes b=1, and nothing after it. What do you do with the transaction?',
      variables: PARTICIPANT,
      options: [
        {
          label: 'Undo it',
          changes: { 'restart-in-doubt': 'abort' },
          feedback:
            'The prepare record means that you may have voted YES, and n1 had committed with that vote. A crash does not give you back the right to abort.',
          cues: ['c2 complete'],
        },
        { label: 'Keep b locked', formerLabel: 'Ask the others' },
        {
          label: 'Redo it',
          changes: { 'restart-in-doubt': 'commit' },
          feedback:
            'The prepare record holds your vote, not the decision. n1 had aborted for want of another vote, so you committed b=1 without a=1 and c=1.',
          cues: ['c2 complete'],
        },
      ],
      reason:
        'A prepare record without a decision means that you are still in doubt. You lock b again, and ask the coordinator and the other participants.',
      against: [
        '220 ms c2 get b to n2 "n1 had committed and told c1."',
        `47 ms drop yesVote from n3 to n1 "n3’s vote was lost, so n1 had aborted."
        220 ms c2 get b to n2`,
      ],
    },
    {
      title: 'The coordinator restarts',
      story: `with by-hand, nodes 3, voteTimeout 100 ms, timeout 2 s
        20 ms c1 transaction a=1 b=1 c=1 to n2
        56 ms drop commit from n2 to n3, crash n2
        100 ms restart n2`,
      at: ['n2', 'restart', 0],
      recap:
        'This is a new run. You are n2, the coordinator of c1#1, and have crashed and lost your memory. You write an end record once every participant has acknowledged a commit.',
      goal: ATOMICITY,
      scene:
        'You restart. Your log has a commit record for c1#1, but no end record. You cannot tell whether you sent any COMMIT.',
      variables: PARTICIPANT,
      options: [
        { label: 'Send COMMIT' },
        {
          label: 'Send ABORT',
          changes: { 'restart-committed': 'abort' },
          feedback:
            'The transaction committed when its record reached your disk. n1 and c1 had already been told, and your ABORT made n3 discard c=1.',
          cues: ['n3 learn-abort', 'c2 complete'],
        },
        {
          label: 'Send nothing',
          changes: { 'restart-committed': 'forget' },
          feedback:
            'You forgot the transaction although n3 had not acknowledged it. When n3 asked, you found no record, and presumed that it had aborted.',
          cues: ['n3 learn-abort', 'c2 complete'],
        },
      ],
      reason:
        'The commit record is the commit point, and a decision is final. You resend COMMIT until all have acknowledged it. Without that record, you would presume abort.',
      against: ['130 ms c2 get c to n3 "Your COMMIT had reached n1, but not n3."'],
    },
  ],
};
