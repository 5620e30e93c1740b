import {
  booleanParameter,
  citing,
  defineParameters,
  defineRules,
  durationParameter,
  type ParameterValues,
} from '../../kit/internal.ts';

export const cite = citing(
  'Flavio Junqueira, Benjamin Reed and Marco Serafini, Zab: High-performance broadcast for primary-backup systems, 2011',
  {
    ZooKeeper:
      'Patrick Hunt and others, ZooKeeper: Wait-free coordination for Internet-scale systems, 2010',
  },
);

export const zabParameters = defineParameters({
  syncBeforeRead: booleanParameter({
    label: 'Sync before each read',
    explanation:
      'Each read is preceded by a sync, which makes the server catch up with its leader first.',
    default: false,
  }),
  tickTime: durationParameter({
    label: 'Tick time',
    explanation: 'The interval between the leader’s pings, and between retransmissions.',
    defaultMillis: 100,
    timing: 'interval',
    rangeMillis: [1, 60_000],
  }),
  syncLimit: durationParameter({
    label: 'Sync limit',
    explanation:
      'How long a follower waits for its leader, or a leader for a quorum, before it starts an election.',
    defaultMillis: 300,
    timing: 'timeout',
    roundTrips: 1.5,
    rangeMillis: [10, 60_000],
  }),
  finalizeWait: durationParameter({
    label: 'Wait for a better vote',
    explanation:
      'How long a server waits for a better candidate after a quorum has agreed with its vote.',
    defaultMillis: 20,
    timing: 'interval',
  }),
});
export type ZabParameters = ParameterValues<typeof zabParameters>;

/** The rules that a scenario can switch off. */
export const rules = defineRules('zab', cite, {
  majority: {
    title: 'Majority quorums',
    section: '§II',
    claim:
      'Every phase needs a majority. With smaller quorums, here a single server, both sides of a partition can establish a leader.',
  },
  'promise-epoch': {
    title: 'Never return to an earlier epoch',
    section: '§IV, discovery',
    claim:
      'A follower that acknowledges NEWEPOCH rejects all earlier epochs. Otherwise a deposed leader could regain a quorum and overwrite delivered transactions.',
  },
  'epoch-before-zxid': {
    title: 'Compare epochs before zxids',
    section: '§IV, discovery',
    claim:
      'The history that was synchronised in the latest epoch wins, and zxids only break ties. Otherwise an abandoned proposal could displace a delivered one.',
  },
  'epoch-with-history': {
    title: 'Store the epoch with its history',
    section: '§IV, synchronisation',
    claim:
      'A follower updates its current epoch and its history in one disk write. If the epoch came first, an outdated history could win the next election.',
  },
  'deliver-before-broadcast': {
    title: 'Deliver the initial history first',
    section: '§IV, broadcast',
    claim:
      'A new leader applies its whole initial history before it executes requests. Otherwise it would compute state changes from an outdated state.',
  },
  'accept-in-order': {
    title: 'Accept proposals in order',
    section: '§IV, broadcast',
    claim:
      'A follower accepts a proposal only after all earlier ones. Otherwise it could deliver a state change without the one that it depends on.',
  },
  'log-before-ack': {
    title: 'Log before acknowledging',
    section: '§IV, broadcast',
    claim:
      'A server writes a proposal to disk before it sends or acknowledges it. Otherwise crashes could erase a committed transaction.',
  },
  'check-client-zxid': {
    title: 'Refuse clients that are ahead',
    section: 'ZooKeeper §4.4',
    claim:
      'A server refuses a client that has seen a later zxid than it has delivered. Otherwise a client that changes server could read older data than before.',
  },
});
export type RuleId = (typeof rules)[number]['id'];
