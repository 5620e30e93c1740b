import { nodeDescriptionOf, storedCopiesOf } from '../../narration/cluster.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import { behaviourNames } from '../../sim/protocol/parts/byzantine.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { EventRecord, NodeState } from '../../sim/run/record.ts';
import { Run } from '../../sim/run/run.ts';
import { ScenarioError } from '../../sim/scenario/errors.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { LegendMarkKind } from './drawn-marks.ts';

/**
 * The number of events sampled from each story. That is enough to show its kinds of state and message, and takes a few
 * milliseconds.
 */
const SAMPLED_EVENTS = 300;

const when = (
  condition: unknown,
  ...kinds: readonly LegendMarkKind[]
): readonly LegendMarkKind[] => (condition ? kinds : []);

/**
 * Lists the marks (symbols on the stage) that any run can have, and those that follow from what a protocol declares.
 */
export const listLegendMarksOfProtocol = (protocol: Protocol): readonly LegendMarkKind[] => [
  'crashed',
  'paused',
  'slowDisk',
  'selected',
  'label',
  'group',
  'waiting',
  'stale',
  'stopwatch',
  'loss',
  'link',
  'faultyLink',
  'cut',
  'partition',
  'harm',
  ...when(protocol.operations.length > 0, 'client', 'clientLink', 'request'),
  ...when(behaviourNames(protocol).length > 0, 'byzantine'),
  ...when(protocol.settledBy, 'settled'),
  ...when(protocol.structure, 'structure'),
  ...when(protocol.carriedCopies, 'carrier'),
  ...when(protocol.replicaData, 'behind', 'conflict', 'unequal'),
  ...when(protocol.quorumPairing, 'gathering', 'quorum', 'overlap'),
];

const marksOfState = (protocol: Protocol, state: NodeState): readonly LegendMarkKind[] => {
  const { leads, quorums, standing = 'voter', suspects, tone } = nodeDescriptionOf(protocol, state);
  const { copies, instrument, logs = [] } = storedCopiesOf(protocol, state);
  const shown = [
    ...copies,
    ...logs.flatMap(({ copyAt, length }) => (length > 0 && copyAt(length)) || []),
  ];
  return [
    ...when(leads, 'leader'),
    ...when(tone, 'tinted'),
    ...when(suspects?.length, 'suspect'),
    ...when(standing !== 'voter', 'nonVoter'),
    ...when(quorums.length, 'gathering', 'quorum', 'tally'),
    ...when(instrument?.kind === 'clock', 'clock'),
    ...when(instrument?.kind === 'lock', 'lock', 'lockWait'),
    ...when(
      shown.some(({ isVariable }) => !isVariable),
      'colour',
      'empty',
      'discarded',
      'folded',
      'gap',
    ),
    ...shown.map((copy) => (copy.isNoOp ? 'noOp' : copy.isVariable ? 'variable' : copy.state)),
  ];
};

const marksOfEvent = (protocol: Protocol, record: EventRecord): readonly LegendMarkKind[] => {
  const family =
    record.kind === 'deliver' && protocol.describeMessage(record.message.message).family;
  return [
    ...(family && family !== 'client' ? [family] : []),
    ...(record.after && isServerId(record.node ?? '') ? marksOfState(protocol, record.after) : []),
  ];
};

/**
 * Plays the start of a story, and lists the kinds of mark that its states and messages would draw. Returns none if the
 * run throws a `ScenarioError`.
 */
export const sampleLegendMarksFromStory = (
  protocol: Protocol,
  scenario: Scenario,
): readonly LegendMarkKind[] => {
  try {
    const run = Run.start(protocol, scenario, { monitors: false });
    run.advanceSome(scenario.untilMicros, SAMPLED_EVENTS);
    return [...new Set([...run.records].flatMap((record) => marksOfEvent(protocol, record)))];
  } catch (error) {
    if (error instanceof ScenarioError) return [];
    throw error;
  }
};
