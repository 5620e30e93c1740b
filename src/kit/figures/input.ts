import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { FigureHeading } from '../../sim/protocol/figure.ts';
import type { FigureInput } from '../../sim/protocol/parts/presentation.ts';
import { isErased, withoutUnsavedSteps } from '../../sim/protocol/unsaved-steps.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { isOrdinaryRole } from './roles.ts';

/** Fewer than a long run keeps in memory, so that a figure does not force repeated replays. */
const RECENT_EVENTS = 800;

/** Returns the time of the first action after the one that has stopped time. */
const findFirstMove = (interventions: Run['interventions'], eventCount: number): Micros => {
  const past = interventions.filter(({ index }) => index < eventCount);
  const since = past.slice(
    past.findLastIndex(({ entry }) => entry.intervention.kind === 'release') + 1,
  );
  const stopMicros = since.find(({ entry }) => 'byHand' in entry.intervention)?.atMicros ?? 0;
  return since.find(({ atMicros }) => atMicros > stopMicros)?.atMicros ?? Infinity;
};

/** Returns the input for a protocol's figures at the run's current moment. Its `observe` caches nothing. */
export const figureInput = (
  { protocol, world, records, eventCount, interventions, nowMicros }: Run,
  settings: FigureInput['settings'] = {},
): FigureInput => ({
  protocol,
  nodes: world.nodeIds
    .map((id) => withoutUnsavedSteps(world.node(id)))
    .filter(({ kind, status }) => kind === 'server' && status !== 'removed'),
  records,
  eventCount,
  nowMicros,
  settings,
  firstMoveMicros: world.isByHand ? findFirstMove(interventions, eventCount) : undefined,
  observe: (create) => {
    const observer = create();
    for (const record of records.between(0, eventCount)) observer.observe(record);
    return observer;
  },
});

/** Returns the last 800 events up to the moment shown, oldest first. A step that a crash kept from the disk has no effects. */
export const recentEvents = ({
  eventCount,
  nodes,
  records,
}: FigureInput): readonly EventRecord[] => {
  const events = [...records.between(Math.max(0, eventCount - RECENT_EVENTS), eventCount)];
  return nodes.some(({ unsaved }) => unsaved)
    ? events.map((each) => (isErased(nodes, each) ? { ...each, effects: [] } : each))
    : events;
};

/** Returns a node's heading: its name, and its fault or else any special role. */
export const nodeHeading = ({ nodes, protocol }: FigureInput, id: NodeId): FigureHeading => {
  const heading = { label: id, node: id };
  const node = nodes.find((each) => each.id === id);
  if (node === undefined) return heading;
  if (node.status !== 'up')
    return { ...heading, detail: node.status, colour: 'bad', isDown: node.status === 'down' };
  if (node.behaviour !== null) return { ...heading, detail: 'Byzantine', colour: 'bad' };
  const { epoch, role, leads } = protocol.describeNode(node.state);
  if (!leads)
    return isOrdinaryRole(protocol, role) ? heading : { ...heading, detail: role.toLowerCase() };
  return { ...heading, detail: role.toLowerCase(), colour: epoch === null ? 'done' : { epoch } };
};
