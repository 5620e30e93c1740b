import { formatList, type RolePlay } from '../../../kit/internal.ts';
import { mutexNode } from '../algorithm/node.ts';

const reply = { label: 'Reply now', overrides: { defer: false } };
const defer = { label: 'Defer the reply', overrides: { defer: true } };

const goal = 'One server holds the lock at a time, and every request gets its turn.';

/** Ricart–Agrawala: requests that find a server idle, holding the lock, and waiting for it. */
export const rolePlay: RolePlay = {
  story: `with textbook, algorithm ricart-agrawala, clients 2, holdTime 100 ms, timeout 5 s
    0 ms c1 lock to n1
    150 ms c2 lock to n2
    200 ms c1 lock to n3
    290 ms c2 lock to n2
    320 ms c1 lock to n1
    650 ms c2 lock to n2
    655 ms c1 lock to n3
    950 ms c1 lock to n1
    1100 ms c1 lock to n1
    1250 ms c2 lock to n2, c1 lock to n3`,
  decisions: [
    {
      title: 'You do not want the lock',
      at: ['n2', 'lockRequest', 0],
      recap:
        'Three servers share a lock, whose holder is in the critical section. A server asks both others, and takes the lock once both reply. You can reply at once, or defer your reply until you next release the lock.',
      goal,
      scene:
        'You are n2, and do not want the lock now, although you may need it soon. n1 asks for it.',
      variables: ['own', 'deferred', 'replies'],
      options: [
        reply,
        {
          ...defer,
          feedback:
            'You send a deferred reply only when you release the lock. But to get the lock you need n1’s reply, which n1 defers because it asked first.',
          cues: ['n2 request', 'n1 defer'],
        },
      ],
      reason:
        'You neither hold nor want the lock, so you have no reason to delay n1. Your reply speaks only for you: n1 needs one from n3 too.',
      against: ['40 ms c2 lock to n2'],
    },
    {
      title: 'You hold the lock',
      at: ['n2', 'lockRequest', 200],
      recap:
        'You replied to n1. Later you asked for the lock yourself, and both n1 and n3 replied. A server takes the lock once both others have replied.',
      goal,
      scene: 'You are in the critical section when n3 asks for the lock.',
      variables: ['own', 'deferred', 'replies'],
      options: [
        {
          ...reply,
          feedback:
            'A reply is a permission to enter. n1 did not want the lock and replied too, so n3 had both replies while you still held it.',
          cues: ['n3 enter', 'c1 complete'],
        },
        defer,
      ],
      reason:
        'Your missing reply is all that keeps n3 out. You queue its request, and reply when you release the lock.',
    },
    {
      title: 'A higher timestamp',
      at: ['n2', 'lockRequest', 320],
      recap:
        'You released the lock and sent n3 its reply. Now you have asked again: n1 has replied, but n3 has not. Every request carries a timestamp from its sender’s logical clock.',
      goal,
      scene:
        'You are waiting for the lock, with timestamp 12. Now n1 asks for it too, with timestamp 15.',
      variables: ['own', 'deferred', 'replies'],
      options: [
        {
          ...reply,
          feedback:
            'Your 12 comes before 15, but you gave way. n1 had already replied to you, so you both waited only for n3. When n3 released the lock, it replied to both of you.',
          cues: ['n3 send-deferred', 'n2 enter', 'n1 enter'],
        },
        defer,
      ],
      reason:
        'Your request has the lower timestamp, so it goes first. Of two competing servers, exactly one must defer its reply.',
      against: ['0 ms "n3 still holds the lock."'],
    },
    {
      title: 'A lower timestamp',
      at: ['n2', 'lockRequest', 650],
      recap:
        'You had your turn, and sent n1 its reply. Now you have asked for the lock again, and nobody has replied yet. You sent your request before you heard of any other.',
      goal,
      scene:
        'You are waiting for the lock, with timestamp 20. Then n3’s request arrives, with timestamp 18.',
      variables: ['own', 'deferred', 'replies'],
      options: [
        reply,
        {
          ...defer,
          feedback:
            'n3 compared the same two timestamps, found its own lower, and deferred its reply to you. You deferred too, so neither of you can enter.',
        },
      ],
      reason:
        'n3’s timestamp is lower, so it goes first. Each of you saw its own request first, and only the timestamps give you both the same order.',
      against: ['0 ms "n3 had received your request, and deferred its reply."'],
    },
    {
      title: 'Equal timestamps',
      at: ['n2', 'lockRequest', 1250],
      recap:
        'n3 went first, then you had your turn, and then you replied to two requests from n1. Now you have asked again. Requests are ordered as pairs: (timestamp, server ID).',
      goal,
      scene:
        'You are n2, and are waiting for the lock with timestamp 36. n3’s request arrives with the same timestamp.',
      variables: ['own', 'deferred', 'replies'],
      options: [
        {
          ...reply,
          feedback:
            'n3 broke the tie in favour of your lower ID, and replied to you. You gave way as well, so both of you had every reply.',
          cues: ['n2 enter', 'n3 enter'],
        },
        defer,
      ],
      reason:
        'The lower ID wins a tie, so you go first. Without a common rule, both servers could reply and enter together, or both defer and deadlock.',
      against: ['0 ms "n3 had received your request, and replied."'],
    },
  ],
  describeStall(states) {
    const servers = states.map(mutexNode.of);
    const waiting = servers.filter(({ role }) => role === 'wanted');
    const waits = waiting.map(({ permissions, self: { id, peers } }) => {
      const missing = peers.filter((peer) => !permissions.includes(peer));
      return `${id} waits for a reply from ${formatList(missing)}`;
    });
    if (waits.length === 0) return null;
    return {
      heading: waits.length > 1 ? 'Deadlock' : 'Starvation',
      waiting: waiting.map(({ self }) => self.id),
      text: `The lock is free, but ${waits.join(', and ')}.`,
    };
  },
};
