import { formatCount } from '../../../kit/presentation/words.ts';
import { ascending, distinctIntegers, type Generator, numeric, tableOf } from '../generator.ts';
import { writeWait } from './write-wait.ts';

const formatBackups = (count: number): string => (count === 1 ? 'one backup' : `${count} backups`);

/** Asks what a failover among five servers loses and keeps. */
export const lostWrites: Generator = async (random) => {
  const written = random.integer(20, 60);
  const lengths = distinctIntegers(random, 4, written - 16, written - 1);
  const ranked = ascending(lengths).reverse();
  const kept = random.pick(lengths);
  const successor = `n${lengths.indexOf(kept) + 2}`;
  const awaited = random.integer(1, 3);
  const acknowledged = ranked[awaited - 1] ?? 0;
  const rank = ranked.indexOf(kept) + 1;
  const policy = `waits for any ${formatBackups(awaited)}`;
  if (rank === awaited) return null;
  return {
    prompt: `The primary, n1, ships its log in order to four backups, and has every acknowledgement that they have sent. It crashes with no messages in flight, and ${successor} takes over with its own log.`,
    tables: [
      tableOf(
        'The logs at the time of the crash',
        ['Server', 'Writes stored'],
        [written, ...lengths].map((length, index) => [`n${index + 1}`, length]),
      ),
    ],
    fields: [
      {
        label: 'How many acknowledged writes are lost if replication is asynchronous?',
        ...numeric(written - kept),
        explanation: `n1 has acknowledged all ${written} writes, and ${successor} has ${kept}.`,
      },
      {
        label: `If n1 ${policy}, how many writes has it acknowledged, and how many of those are lost?`,
        quantities: ['Acknowledged', 'Lost'],
        ...numeric(acknowledged, Math.max(0, acknowledged - kept)),
        explanation: `Write ${acknowledged} is the last that has reached ${formatBackups(awaited)}, and ${successor} has the writes up to number ${kept}.`,
      },
      {
        label: 'If n1 waits for every backup, how many unacknowledged writes survive?',
        ...numeric(kept - Math.min(...lengths)),
        explanation: `n1 has acknowledged only the ${Math.min(...lengths)} writes that every backup has, and ${successor} keeps ${kept}. An unacknowledged write may take effect.`,
      },
    ],
  };
};

/** Asks what each replication policy costs in latency and in availability. */
export const replicationLatency: Generator = async (random) => {
  const trips = distinctIntegers(random, random.integer(4, 6), 2, 90);
  const sorted = ascending(trips);
  const local = random.integer(1, 9);
  const awaited = random.integer(1, trips.length - 2);
  const [usual = 0, degraded = 0] = sorted.slice(awaited - 1);
  const down = `n${trips.indexOf(random.pick(sorted.slice(0, awaited))) + 2}`;
  const policy = `any ${formatBackups(awaited)}`;
  return {
    prompt: `The primary, n1, takes ${local} ms to store a write, and then sends it to all its backups at once. A round trip includes the backup’s own disk write. Give times in milliseconds, from when n1 receives a write until it replies.`,
    tables: [
      tableOf(
        'The backups',
        ['Backup', 'Round trip (ms)'],
        trips.map((trip, index) => [`n${index + 2}`, trip]),
      ),
    ],
    fields: [
      {
        label:
          'How long does a write take with asynchronous replication, and how long with synchronous replication?',
        quantities: ['Asynchronous', 'Synchronous'],
        ...numeric(local, local + Math.max(...trips)),
        explanation: `An asynchronous primary replies after its own ${local} ms. A synchronous one also waits ${Math.max(...trips)} ms for the slowest backup.`,
        wait: writeWait(local, trips, trips.length),
      },
      {
        label: `How long does a write take if n1 waits for ${policy}?`,
        ...numeric(local + usual),
        explanation: `The round trips run in parallel, and acknowledgement number ${awaited} arrives after ${local} + ${usual} ms.`,
        wait: writeWait(local, trips, awaited),
      },
      {
        label: `How long does it take if n1 waits for ${policy} and ${down} is down?`,
        ...numeric(local + degraded),
        explanation: `The next fastest backup takes the place of ${down}: ${local} + ${degraded} ms. A synchronous primary would block.`,
        wait: writeWait(local, trips, awaited, down),
      },
      {
        label: `At most how many backups can be down while n1 still gets ${formatCount(awaited, 'acknowledgement')}?`,
        ...numeric(trips.length - awaited),
        explanation: `There are ${trips.length}, and n1 needs ${formatBackups(awaited)} to be running.`,
      },
    ],
  };
};

/** Asks what the servers of a chain would return while writes are on their way. */
export const chainReads: Generator = async (random) => {
  const values = distinctIntegers(random, 9, 10, 99);
  const lengths = ascending(distinctIntegers(random, 4, 1, values.length)).reverse();
  const [, second = 0, third = 0, committed = 0] = lengths;
  const asked = random.integer(1, 3);
  const held = lengths[asked - 1] ?? 0;
  const valueAt = (length: number): number => values[length - 1] ?? 0;
  return {
    prompt:
      'Four servers form a chain from the head, n1, to the tail, n4. Clients have written several values to x. Each question starts from this state, and no write moves along the chain unless the question says so.',
    tables: [
      tableOf(
        'The values of x in each history, oldest first',
        ['Server', 'History'],
        lengths.map((length, index) => [`n${index + 1}`, values.slice(0, length).join(', ')]),
      ),
    ],
    fields: [
      {
        label: 'What does a read of x return?',
        ...numeric(valueAt(committed)),
        explanation: 'The tail serves reads. It has every committed write and no other.',
      },
      {
        label: `If n${asked} answered reads from its own history, what would it return, and how many of its writes are uncommitted?`,
        quantities: ['Value', 'Uncommitted writes'],
        ...numeric(valueAt(held), held - committed),
        explanation: `n${asked} has ${held} writes, and the tail has ${committed}. A later read at the tail would return ${valueAt(committed)}, so x would appear to go back in time.`,
      },
      {
        label: 'The tail crashes, and the chain is repaired. What does a read return?',
        ...numeric(valueAt(third)),
        explanation:
          'n3 becomes the tail and commits everything that it holds, which includes all that the old tail had.',
      },
      {
        label:
          'The head crashes, and the other servers forward all that they hold. What does a read return if no client retries?',
        ...numeric(valueAt(second)),
        explanation:
          'n2 becomes the head, and its history reaches the tail. The writes that only n1 had vanish, but no client had read them or had them acknowledged.',
      },
    ],
  };
};
