import {
  type Figures,
  formatTruncatedList,
  nodeHeading,
  recentEvents,
} from '../../../kit/internal.ts';
import { processNode } from '../algorithm/process.ts';
import { concurrentPairs, eventsAt, eventsIn, judgeCut } from '../properties/events.ts';
import { drawEvents } from './draw.ts';

/** The number of latest events shown of a script, and of an endless run of random events. */
const MAX_SCRIPTED_EVENTS = 60;
const MAX_RANDOM_EVENTS = 10;
const MAX_PAIRS = 24;

/** The events with their timestamps, and a cut that the user can move. */
export const figures: Figures = (input) => {
  const processes = input.nodes.map(({ state }) => processNode.of(state));
  const isRandom = processes.some(({ self }) => self.parameters.randomEvents);
  const events = eventsIn(
    recentEvents(input),
    processes.map(({ self }) => self.id),
    isRandom ? MAX_RANDOM_EVENTS : MAX_SCRIPTED_EVENTS,
  );
  const lifelines = processes.map(({ processName, self: { id } }) =>
    processName === null ? nodeHeading(input, id) : { label: processName, node: id },
  );
  const pairs = concurrentPairs(events);
  const controls = processes.map(({ processName, self }, index) => {
    const maximum = eventsAt(events, index).length;
    const value = Math.min(maximum, input.settings[self.id] ?? maximum);
    return { name: self.id, label: processName ?? self.id, minimum: 0, maximum, value };
  });
  const cut = controls.map(({ value }) => value);
  return [
    {
      id: 'timestamps',
      title: 'Timestamps',
      subtitle: 'Lamport above, vector below',
      diagrams: [drawEvents(lifelines, events, { hasLamport: true, hasVectors: true })],
      notes: pairs.length === 0 ? [] : [`Concurrent: ${formatTruncatedList(pairs, MAX_PAIRS)}.`],
    },
    {
      id: 'cut',
      title: 'Cut',
      subtitle: 'choose how many events of each process are inside',
      diagrams: [drawEvents(lifelines, events, { hasVectors: true, cut, marksOrphans: true })],
      notes: [judgeCut(events, cut).sentence],
      controls,
    },
  ];
};
