import { formatList, type RolePlay } from '../../../kit/internal.ts';
import { snapshotNode } from '../algorithm/snapshot.ts';

const goal = 'The snapshot completes, and counts each of the bank’s $300 exactly once.';
const variables = ['balance', 'recordings'];

/** A branch that receives a first marker, a transfer on each channel, and the last marker. */
export const rolePlay: RolePlay = {
  story: `with latency 10 ms, jitter 0 ms, disks 0 ms, nodes 3, clients 3, transferInterval 0 ms, resendAfter 500 ms, timeout 5 s
    0 ms c1 snapshot to n1
    5 ms c3 transfer n2=20 to n3
    12 ms delay marker from n1 to n3 by 40 ms
    20 ms c2 transfer n2=10 to n1
    22 ms delay marker from n2 to n3 by 40 ms`,
  decisions: [
    {
      title: 'The first marker',
      at: ['n2', 'marker', 0],
      recap:
        'Three branches of a bank start with $100 each, and transfer money over FIFO channels. n1 has started a Chandy–Lamport snapshot by recording its balance and sending markers.',
      goal,
      scene:
        'You are n2. n1’s marker arrives, and you record your balance of $100. n1 has already recorded its own. Where do you send the marker?',
      variables,
      options: [
        {
          label: 'Pass it on to n3',
          formerLabel: 'Mark only n3’s channel',
          overrides: { 'marker-recipients': ['n3'] },
          feedback:
            'n1 knows of the snapshot, but it records your channel until your marker ends that recording. Without one, n1 can never finish.',
          cues: ['n3 close-channel'],
        },
        { label: 'Send it to n1 and n3', formerLabel: 'Mark both channels' },
      ],
      reason:
        'You send a marker on every outgoing channel, before any other message. It separates what you sent before your recording from what you send after it.',
    },
    {
      title: 'A transfer from n3',
      at: ['n2', 'transfer', 0],
      recap:
        'You are n2, and have recorded your balance of $100 on receiving n1’s marker. No marker has come from n3. Channels are FIFO.',
      goal,
      scene:
        '$20 arrives from n3, and you add it to your balance. Does it belong in your part of the snapshot?',
      variables,
      options: [
        { label: 'Record the $20' },
        {
          label: 'Leave the $20 out',
          ruleOff: 'snapshot/record-channels',
          feedback:
            'n3 sent the $20 before it recorded its balance, and you received it after recording yours. It is in neither balance, so only the channel’s state could hold it.',
          cues: ['n3 recorded', 'c1 complete'],
        },
      ],
      reason:
        'It arrived ahead of n3’s marker, so n3 sent it before recording. It was in transit at the cut, and you record it as the state of n3’s channel.',
    },
    {
      title: 'A transfer from n1',
      at: ['n2', 'transfer', 30],
      recap:
        'You are n2, and have recorded your balance of $100 on receiving n1’s marker. You still wait for n3’s marker, and have recorded $20 on its channel.',
      goal,
      scene:
        '$10 arrives from n1, and you add it to your balance. Does it belong in your part of the snapshot?',
      variables,
      options: [
        {
          label: 'Record the $10',
          ruleOff: 'snapshot/stop-at-marker',
          feedback:
            'n1 sent the $10 after its marker, so its recorded balance still includes that money. You counted it a second time.',
          cues: ['c1 complete'],
        },
        { label: 'Leave the $10 out' },
      ],
      reason:
        'It arrived behind n1’s marker on a FIFO channel, so n1 sent it after recording. The first marker’s channel is always recorded as empty.',
    },
    {
      title: 'The last marker',
      at: ['n2', 'marker', 30],
      recap:
        'You are n2. At n1’s marker your balance was $100. Since then you have received $10 from n1 and $20 from n3, which you recorded on its channel.',
      goal,
      scene:
        'n3’s marker arrives, so your part is complete. Besides the channels’ states, which balance do you report?',
      variables,
      options: [
        { label: 'Report $100' },
        {
          label: 'Report $130',
          overrides: { 'recorded-balance': 130 },
          feedback:
            'Your present balance includes the $20 that is also in n3’s channel, and the $10 that is also in n1’s recorded balance. Both were counted twice.',
          cues: ['c1 complete'],
        },
      ],
      reason:
        'A process records its state once, at the first marker. A later marker only ends the recording of the channel on which it arrives.',
    },
  ],
  describeStall(states) {
    const servers = states.map(snapshotNode.of);
    const initiator = servers.find(({ collecting }) => collecting !== null);
    if (initiator === undefined) return null;
    const { id, peers } = initiator.self;
    const closed = initiator.recordings.get(id)?.closed ?? [];
    const missing = formatList(peers.filter((peer) => !closed.includes(peer)));
    return {
      heading: 'The snapshot never ends',
      waiting: [id],
      text: `${id} waits for a marker from ${missing}, but no message is left.`,
    };
  },
};
