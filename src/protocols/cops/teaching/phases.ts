import {
  type EmittedNote,
  formatAtOnce,
  formatList,
  formatServers,
  formatTruncatedList,
  type PhaseStep,
  type TypedPhases,
} from '../../../kit/internal.ts';
import { formatCentre, formatVersion } from '../../families/causal/data-centres.ts';
import { explainWinner } from '../../families/causal/endings.ts';
import { formatWrite, type WriteVersion } from '../../families/causal/store.ts';
import { writeSubject } from '../../families/causal/write-chart.ts';
import { storeHorizonMicros } from '../../families/stores/fates.ts';
import { ownCentre, type Server } from '../algorithm/state.ts';
import { charts } from './charts.ts';
import { condition, fate } from './endings.ts';
import {
  type Committed,
  type Conflict,
  type Forwarded,
  formatStamp,
  type Held,
  type Missed,
} from './notes.ts';

type Step<Data> = PhaseStep<Server, Data>;

const formatVersions = (versions: readonly WriteVersion[]): string =>
  formatTruncatedList(versions.map(formatVersion), 2);

/** The phases of a write's replication, and of a get transaction. */
export const phases: TypedPhases<Server> = {
  decisions: ['hold', 'check-blocked', 'conflict'],
  charts,
  fate,
  condition,
  horizonMicros: storeHorizonMicros,
  commonStops: [],
  play: { 'commit-local': 'brief', 'commit-remote': 'brief', hold: 'whole', reread: 'whole' },
  stops: {
    forward: {
      text: ({ data, node }: Step<Forwarded>) =>
        `${node} forwards the request to ${formatCentre(data.home)}, the only data centre known to have everything that ${data.client} has seen.`,
    },
    'commit-local': {
      subject: writeSubject,
      text: ({ cluster, data: { centre, write }, node }: Step<Committed>) =>
        `${node} commits ${formatWrite(write)} in ${formatCentre(centre)} as version ${formatStamp(write)}, and replies ${formatAtOnce({ cluster, node })}. PUT_AFTER replicates it with ${write.nearest.length === 0 ? 'no dependencies' : `its dependency on ${formatVersions(write.nearest)}`}.`,
    },
    hold: {
      notes: ['waited'],
      subject: writeSubject,
      text: ({ data, node }: Step<Held>) =>
        `${node} receives ${formatWrite(data.write)} but hides it from readers, until a dependency check finds ${formatVersions(data.unmet)} in its own data centre.`,
    },
    'check-blocked': {
      text: ({ data, node }: Step<{ version: WriteVersion }>) =>
        `${node} does not have ${formatVersion(data.version)} yet, so the dependency check blocks until that version arrives.`,
    },
    'commit-remote': {
      subject: writeSubject,
      when: ({ data }: EmittedNote<Server, Committed>) => data.winner.id === data.write.id,
      text({ data: { write }, nodes, server }: Step<Committed>) {
        const commits = `${formatServers(nodes, 'commits', 'commit')} ${formatWrite(write)} from ${write.origin} and ${nodes.length > 1 ? 'make' : 'makes'} it visible`;
        if (write.nearest.length === 0)
          return `${commits}, because it depends on no earlier write that must be visible first.`;
        return server.self.rules['cops/dependency-check'] === false
          ? `${commits}, without checking its dependencies.`
          : `${commits}, because the check for ${formatVersions(write.nearest)} has passed.`;
      },
    },
    conflict: {
      subject: ({ data }: EmittedNote<Server, Conflict>) => formatWrite(data.loser),
      text: ({ data: { loser, winner }, nodes }: Step<Conflict>) =>
        `${formatServers(nodes, 'receives', 'receive')} ${formatWrite(loser)}, which loses: ${explainWinner(winner, loser)}, so ${formatStamp(winner)} > ${formatStamp(loser)}.`,
    },
    read: {
      subject: ({ operation }) => operation ?? '',
      text: ({ nodes, notes, server }: Step<{ key: string }>) =>
        `${formatServers(nodes, 'reads', 'read')} ${formatList([...new Set(notes.map(({ data }) => data.key))])} in ${formatCentre(ownCentre(server))}. A read never waits for replication from another data centre.`,
    },
    reread: {
      text: ({ data, node }: Step<Missed>) =>
        `One result depends on ${formatVersions(data.missed)}, which the first round missed, so ${node} fetches exactly that version in a second round.`,
    },
  },
  skippedNotes: ['check-overdue'],
};
