import { formatList } from '../../../kit/presentation/words.ts';
import { sum } from '../../../sim/data/arithmetic.ts';
import {
  ascending,
  distinctIntegers,
  type Generator,
  numeric,
  tableOf,
  upTo,
} from '../generator.ts';

/** Asks how a timeout trades false suspicions against detection time. */
export const heartbeatTimeouts: Generator = async (random) => {
  const gaps = upTo(8).map(() => 10 * random.integer(5, 26));
  const arrivals = upTo(9).map((count) => sum(gaps.slice(0, count - 1)));
  const last = sum(gaps);
  const crash = last + 10 * random.integer(1, 6);
  const timeout = 10 * random.integer(7, 20) + 5;
  const exceeded = gaps.filter((gap) => gap > timeout);
  const longest = Math.max(...gaps);
  if (exceeded.length === 0) return null;
  return {
    prompt: `n1 suspects n2 whenever it has had no heartbeat for longer than its timeout, and withdraws the suspicion when one arrives. n2 runs until it crashes at ${crash} ms. Give times in milliseconds.`,
    tables: [
      tableOf(
        'All the heartbeats that reach n1',
        ['Heartbeat', 'Arrival (ms)'],
        arrivals.map((time, index) => [index + 1, time]),
      ),
    ],
    fields: [
      {
        label: `With a timeout of ${timeout} ms, how many times does n1 suspect n2 falsely?`,
        ...numeric(exceeded.length),
        explanation: `The gaps between arrivals are ${formatList(gaps.map(String))} ms. Each gap above ${timeout} ms causes one false suspicion.`,
      },
      {
        label: `With a timeout of ${timeout} ms, how long after the crash does n1 detect it?`,
        ...numeric(last + timeout - crash),
        explanation: `The timeout runs from the last arrival, so it expires at ${last} + ${timeout} = ${last + timeout} ms. The crash was at ${crash} ms.`,
      },
      {
        label: 'What is the shortest timeout that causes no false suspicion in this run?',
        ...numeric(longest),
        explanation: `It must cover the longest gap, ${longest} ms. The price is that the crash is detected ${longest - timeout} ms later.`,
      },
    ],
  };
};

/** Asks which requests storage rejects. A late write from a former holder would win without the tokens. */
export const fencingTokens: Generator = async (random) => {
  const base = random.integer(11, 60);
  const drawn = distinctIntegers(random, 8, 1, 99).map((value, index) => ({
    value,
    number: index + 1,
    token: base + Math.max(0, Math.floor(index / 2) + random.integer(-2, 1)),
    isWrite: random.integer(0, 2) > 0,
  }));
  const requests = drawn.map((request, index) => ({
    ...request,
    isRejected: drawn.slice(0, index).some(({ token }) => token > request.token),
  }));
  const rejected = requests.filter(({ isRejected }) => isRejected);
  const unfenced = requests.findLast(({ isWrite }) => isWrite);
  const fenced = requests.findLast(({ isRejected, isWrite }) => isWrite && !isRejected);
  const [firstRejected] = rejected;
  if (!unfenced?.isRejected || !fenced || !firstRejected) return null;
  const fence = ascending(drawn.slice(0, firstRejected.number).map(({ token }) => token)).at(-1);
  return {
    prompt:
      'Workers take turns to hold a lease, and each grant has a fencing token. Some workers pause, so their requests reach storage late. Storage checks and records the token of every read and write.',
    tables: [
      tableOf(
        'The requests, in order of arrival',
        ['Request', 'Token', 'Operation'],
        requests.map(({ isWrite, number, token, value }) => [
          number,
          token,
          isWrite ? `write x = ${value}` : 'read x',
        ]),
      ),
    ],
    fields: [
      {
        label: 'What is the number of the first request that storage rejects?',
        ...numeric(firstRejected.number),
        explanation: `It has token ${firstRejected.token}, and storage has already seen ${fence}. An equal token would be accepted.`,
      },
      {
        label: 'How many requests does storage reject?',
        ...numeric(rejected.length),
        explanation: `It rejects each request that follows one with a higher token: ${formatList(rejected.map(({ number }) => `request ${number}`))}.`,
      },
      {
        label: 'What is x in the end?',
        ...numeric(fenced.value),
        explanation: `The last write that storage accepts is request ${fenced.number}.`,
      },
      {
        label: 'What would x be if storage ignored the tokens and relied on the leases?',
        ...numeric(unfenced.value),
        explanation: `Request ${unfenced.number} would take effect, although a later holder had already used storage. A lease cannot stop a request that was delayed after its sender checked the time.`,
      },
    ],
  };
};
