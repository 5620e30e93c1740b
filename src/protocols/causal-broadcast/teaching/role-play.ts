import { formatList, type RolePlay } from '../../../kit/internal.ts';
import { broadcastNode } from '../algorithm/delivery.ts';

const deliver = { label: 'Deliver it', overrides: { hold: false } };
const hold = { label: 'Hold it back', overrides: { hold: true } };

const goal = 'Deliver every message, but never before one that may have caused it.';

/** A reply that overtakes its question, a concurrent message, and a gap in one sender's messages. */
export const rolePlay: RolePlay = {
  story: `with by-hand, repairInterval 500 ms
    20 ms c1 broadcast lunch to n1
    36 ms delay broadcast from n1 to n3 by 100 ms
    70 ms c2 broadcast yes to n2
    200 ms c1 broadcast pizza to n1, c2 broadcast sushi to n3
    300 ms c1 broadcast noon to n1
    316 ms delay broadcast from n1 to n3 by 100 ms
    330 ms c1 broadcast sharp to n1`,
  decisions: [
    {
      title: 'A first message from n2',
      at: ['n3', 'broadcast', 0],
      recap:
        'Three servers run a chat. To deliver a message is to show it. Your vector clock counts the messages that you have delivered from n1, n2 and n3. A message’s timestamp is its sender’s clock, including that message.',
      goal,
      scene:
        'You are n3, and your clock is [0, 0, 0]. n2’s first message, “yes”, arrives with the timestamp [1, 1, 0].',
      variables: ['VT', 'delivered', 'holdBack'],
      options: [
        {
          ...deliver,
          feedback:
            'The first 1 in [1, 1, 0] says that n2 had delivered a message from n1, which you lack. You showed the answer “yes” before the invitation that caused it.',
        },
        hold,
      ],
      reason:
        'Its timestamp counts one message from n1, which you have not delivered. That message may have caused this one, so it must come first.',
      against: ['0 ms "n2 was answering n1’s “lunch”, which is delayed on its way to you."'],
    },
    {
      title: 'A first message from n1',
      at: ['n3', 'broadcast', 100],
      recap:
        'You are holding back n2’s “yes”, with the timestamp [1, 1, 0]. The entries count messages from n1, n2 and n3. You check your queue again whenever you deliver another server’s message.',
      goal,
      scene:
        'Your clock is still [0, 0, 0], and “yes” was here first. Now n1’s “lunch” arrives with the timestamp [1, 0, 0].',
      variables: ['VT', 'delivered', 'holdBack'],
      options: [
        deliver,
        {
          ...hold,
          feedback:
            '“lunch” had nothing to wait for, and “yes” waits for “lunch”. Every later message from n1 or n2 depends on it too, so your queue only grows.',
          cues: ['n1 broadcast', 'n3 held-back'],
        },
      ],
      reason:
        'It is n1’s next message, and depends on nothing else. Delivering it also releases “yes”, so the two appear in causal order.',
      against: ['160 ms c1 broadcast pizza to n1'],
    },
    {
      title: 'A sender that missed your message',
      at: ['n3', 'broadcast', 200],
      recap:
        'You delivered “lunch” and “yes”, and then broadcast and delivered your own “sushi”. The entries of a clock or timestamp count messages from n1, n2 and n3.',
      goal,
      scene:
        'Your clock is [1, 1, 1]. n1’s “pizza” arrives with the timestamp [2, 1, 0], so n1 had not seen your “sushi”.',
      variables: ['VT', 'delivered', 'holdBack'],
      options: [
        deliver,
        {
          ...hold,
          feedback:
            'You had delivered everything that “pizza” depends on, so no missing message will come to release it. Later messages depend on “pizza”, and queue up behind it.',
          cues: ['n1 broadcast', 'n3 held-back'],
        },
      ],
      reason:
        'It is n1’s next message, and you have delivered all that n1 had. “pizza” and “sushi” are concurrent, so servers may deliver them in different orders.',
      against: ['250 ms c1 broadcast noon to n1'],
    },
    {
      title: 'Another message from n1',
      at: ['n3', 'broadcast', 300],
      recap:
        'You have delivered “pizza”, and your queue is empty. The entries of a clock or timestamp count messages from n1, n2 and n3.',
      goal,
      scene: 'Your clock is [2, 1, 1]. n1’s “sharp” arrives with the timestamp [4, 1, 1].',
      variables: ['VT', 'delivered', 'holdBack'],
      options: [
        {
          ...deliver,
          feedback:
            'The 4 says that “sharp” is n1’s fourth message, and you had delivered only two. You showed it before the third, “noon”, without which it makes no sense.',
        },
        hold,
      ],
      reason:
        'It is n1’s fourth message, and you have delivered only two. The sender’s entry must be exactly one above yours: causal order includes FIFO order.',
      against: ['0 ms "n1 had first sent “noon”, which is delayed on its way to you."'],
    },
  ],
  describeStall(states) {
    const server = states.map(broadcastNode.of).find(({ holdBack }) => holdBack.length > 0);
    if (server === undefined) return null;
    const held = formatList(server.holdBack.map(({ value }) => `“${value}”`));
    return {
      heading: 'Held back for good',
      waiting: [server.self.id],
      text: `${server.self.id} has received ${held}, but no message is left that could release its queue.`,
    };
  },
};
