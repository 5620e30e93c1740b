import {
  type EmittedNote,
  formatAtOnce,
  formatServers,
  type NodeId,
  operationIdOf,
  type PhaseStep,
  type TypedPhases,
} from '../../../kit/internal.ts';
import { formatWrite } from '../../families/causal/store.ts';
import { dominates } from '../../families/causal/vectors.ts';
import { writeSubject } from '../../families/causal/write-chart.ts';
import { storeHorizonMicros } from '../../families/stores/fates.ts';
import { replicasOf, type Server } from '../algorithm/state.ts';
import { charts } from './charts.ts';
import { condition, fate } from './endings.ts';
import type { Accepted, Read, Update } from './notes.ts';

type Step<Data> = PhaseStep<Server, Data>;
type Missing = { readonly awaited: readonly NodeId[] };

const byRead = ({ data }: EmittedNote<Server, Read>): string => operationIdOf(data.read.request);

/** The phases of a write and of a remote read. */
export const phases: TypedPhases<Server> = {
  decisions: ['read-held'],
  charts,
  fate,
  condition,
  horizonMicros: storeHorizonMicros,
  commonStops: [],
  play: { accept: 'whole', 'update-held': 'whole' },
  stops: {
    accept: {
      subject: writeSubject,
      text: ({ cluster, data: { replicas, write }, node }: Step<Accepted>) =>
        `${node} accepts ${formatWrite(write)} and replies ${formatAtOnce({ cluster, node })}. Only ${formatServers(replicas, 'stores', 'store')} ${write.key}, so UPDATE goes to no other site. It carries a matrix clock.`,
    },
    'update-held': {
      subject: writeSubject,
      text: ({ data, node }: Step<Update & Missing>) =>
        `${node} holds ${formatWrite(data.write)} back: the matrix clock shows an earlier update from ${formatServers(data.awaited)} to this site that it has not applied.`,
    },
    apply: {
      notes: ['apply', 'apply-held'],
      subject: writeSubject,
      when: ({ data, id, node }: EmittedNote<Server, Update>) =>
        id === 'apply-held' || data.write.origin !== node,
      text: ({ data, nodes, server }: Step<Update>) =>
        `${formatServers(nodes, 'applies', 'apply')} ${formatWrite(data.write)}${server.self.rules['partial-replication/wait-for-column'] === false ? ' without checking for earlier updates' : ', because the matrix clock shows that no earlier update is missing there'}.`,
    },
    fetch: {
      notes: ['remote-read'],
      when: ({ data, node, server }: EmittedNote<Server, { key: string }>) =>
        !replicasOf(server.self, data.key).includes(node),
      text: ({ data, node }: Step<{ key: string; replica: NodeId }>) =>
        `${node} does not store ${data.key}, so it sends FETCH to ${data.replica}, with counts of the updates that the client depends on.`,
    },
    'read-held': {
      subject: byRead,
      maxStops: 1,
      text: ({ data: { awaited, read }, node }: Step<Read & Missing>) =>
        `${node} delays the read of ${read.key}, because ${read.request.client} depends on an update from ${formatServers(awaited)} that it has not applied.`,
    },
    serve: {
      notes: ['serve-read', 'serve-held-read'],
      subject: byRead,
      maxStops: 1,
      text: ({ data: { applied, read }, node }: Step<Read>) =>
        `${node} serves the read of ${read.key} from its copy, ${dominates(applied, read.needs) ? 'because it has every' : 'although it lacks an'} update that the matrix clock of ${read.request.client} requires.`,
    },
  },
};
