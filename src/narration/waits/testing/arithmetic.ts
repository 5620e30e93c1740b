/** The textbook's waits for a write with fixed latencies, instant disks and no faults. It shares no code with the product. */

/** The time that a message takes from one node to another, in microseconds. It need not be symmetric. */
export type LatencyBetweenNodes = (from: string, to: string) => number;

/** One write, and who takes part in it. */
export interface WriteParticipants {
  readonly latency: LatencyBetweenNodes;
  readonly client: string;
  /** The server that the client asks first. */
  readonly contact: string;
  /** The servers that store the write. A leader, primary or head is first, and a chain or preference list is in order. */
  readonly replicas: readonly string[];
}

/** A wait between client and server and among the servers, and the number of messages in a row. */
export interface ExpectedWait {
  readonly clientMicros: number;
  readonly serversMicros: number;
  readonly messageDelays: number;
}

const roundTrip = ({ latency }: WriteParticipants, one: string, other: string): number =>
  one === other ? 0 : latency(one, other) + latency(other, one);

/** Returns how long a server takes to hear from some number of replicas. Its own answer takes no time. */
const round = (write: WriteParticipants, server: string, needed: number): number =>
  write.replicas.map((replica) => roundTrip(write, server, replica)).sort((a, b) => a - b)[
    needed - 1
  ] ?? Number.NaN;

const majorityOf = ({ replicas }: WriteParticipants): number => Math.floor(replicas.length / 2) + 1;

const firstOf = ({ replicas }: WriteParticipants): string => replicas[0] ?? '';

/** Adds up the client's round trips to the servers that it asks, and the rounds among the servers. */
const total = (
  write: WriteParticipants,
  asked: readonly string[],
  rounds: readonly number[],
): ExpectedWait => ({
  clientMicros: [...new Set(asked)].reduce(
    (sum, id) => sum + roundTrip(write, write.client, id),
    0,
  ),
  serversMicros: rounds.reduce((sum, micros) => sum + micros, 0),
  messageDelays: 2 * (new Set(asked).size + rounds.filter((micros) => micros > 0).length),
});

/** Any other server redirects the client to the leader, which waits for some number of copies. */
const throughLeader = (write: WriteParticipants, copies: number): ExpectedWait =>
  total(write, [write.contact, firstOf(write)], [round(write, firstOf(write), copies)]);

/** The server that is asked runs every round itself. */
const throughContact = (write: WriteParticipants, rounds: number, needed: number): ExpectedWait =>
  total(write, [write.contact], Array(rounds).fill(round(write, write.contact, needed)));

/** The write passes from the head to the tail, which replies. */
const downChain = (write: WriteParticipants): ExpectedWait => {
  const { client, contact, latency, replicas } = write;
  const redirect = total(write, contact === firstOf(write) ? [] : [contact], []);
  return {
    clientMicros:
      redirect.clientMicros +
      latency(client, firstOf(write)) +
      latency(replicas.at(-1) ?? '', client),
    serversMicros: replicas
      .slice(1)
      .reduce((sum, id, index) => sum + latency(replicas[index] ?? '', id), 0),
    messageDelays: redirect.messageDelays + replicas.length + 1,
  };
};

/** A server without a copy forwards the write to the first replica. The coordinator waits for W = 2 copies. */
const throughCoordinator = (write: WriteParticipants): ExpectedWait => {
  const { contact, replicas } = write;
  const coordinator = replicas.includes(contact) ? contact : firstOf(write);
  return total(
    write,
    [contact],
    [roundTrip(write, contact, coordinator), round(write, coordinator, 2)],
  );
};

/** A protocol in one mode, and its formula. */
export interface DesignWithWaitFormula {
  readonly protocol: string;
  readonly parameters?: Readonly<Record<string, string | number>>;
  readonly waitOf: (write: WriteParticipants) => ExpectedWait;
}

/** The designs whose waits are known. */
export const DESIGNS_WITH_WAIT_FORMULA: readonly DesignWithWaitFormula[] = [
  { protocol: 'raft', waitOf: (write) => throughLeader(write, majorityOf(write)) },
  {
    protocol: 'primary-backup',
    parameters: { acknowledge: 'none' },
    waitOf: (write) => throughLeader(write, 1),
  },
  {
    protocol: 'primary-backup',
    parameters: { acknowledge: 'majority' },
    waitOf: (write) => throughLeader(write, majorityOf(write)),
  },
  {
    protocol: 'primary-backup',
    parameters: { acknowledge: 'all' },
    waitOf: (write) => throughLeader(write, write.replicas.length),
  },
  { protocol: 'chain-replication', waitOf: downChain },
  { protocol: 'abd', waitOf: (write) => throughContact(write, 2, majorityOf(write)) },
  { protocol: 'dynamo', parameters: { N: 3, W: 2 }, waitOf: throughCoordinator },
  {
    protocol: 'two-phase-commit',
    waitOf: (write) => throughContact(write, 1, write.replicas.length),
  },
  {
    protocol: 'three-phase-commit',
    waitOf: (write) => throughContact(write, 2, write.replicas.length),
  },
];
