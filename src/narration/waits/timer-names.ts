import { wordsOf } from '../../kit/presentation/words.ts';
import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';

const CLIENT_TIMERS: Readonly<Record<string, string>> = {
  requestTimeout: 'timeout',
  retryDue: 'back-off',
};

/** The textbook's words for the timers whose names in the code do not say what they are for. */
const SERVER_TIMERS: Readonly<Record<string, readonly string[]>> = {
  'anti-entropy timer': ['antiEntropyDue', 'exchangeDue', 'syncDue'],
  'batching delay': ['shipDue', 'dawdle'],
  'commit wait': ['commitWait'],
  'failure check': ['checkDue'],
  'gossip timer': ['cycleDue', 'round'],
  'heartbeat timer': ['aliveDue', 'pingDue', 'sessionDue', 'statusDue'],
  'lease expiry': ['expiry', 'leaseEnds'],
  'mining time': ['mined'],
  'periodic check': ['period', 'tick'],
  'polling timer': ['pullDue'],
  'reply timeout': ['answersDue', 'deadline'],
  'retransmission timer': ['probeDue', 'readDue', 'resend', 'resendDue', 'retry', 'voteRetry'],
  'stabilisation timer': ['stabilize'],
  'start-up delay': ['begin', 'boot', 'recovery'],
  timeout: ['silence', 'suspicion', 'syncTimeout'],
  'wait for a better vote': ['finalize'],
  'wait for dawn': ['dawn'],
  'wait for the battle': ['battleOver'],
  'work time': ['thinkDone', 'workDone', 'processed'],
};

/**
 * Turns a timer's identifier into words. An XState `after` without a named delay, such as `after80`, becomes `80 ms`.
 */
export const timerNameInWords = (timer: string): string =>
  wordsOf(timer).replace(/\bafter(\d+)$/, '$1 ms');

/** Names a node's timer for a learner: `election timeout`, `retransmission timer`. */
export const timerName = ({
  node,
  timer,
}: {
  readonly node: NodeId;
  readonly timer: string;
}): string => {
  const known = isServerId(node)
    ? Object.entries(SERVER_TIMERS).find(([, timers]) => timers.includes(timer))?.[0]
    : CLIENT_TIMERS[timer];
  const words = timerNameInWords(timer).replace(/ due$/, '');
  return known ?? (/\btime(out|r)\b/.test(words) ? words : `${words} timer`);
};
