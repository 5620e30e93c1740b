import {
  type EmittedNote,
  formatTruncatedList,
  type PhaseStep,
  seconds,
  type TypedPhases,
} from '../../../kit/internal.ts';
import { formatWrite } from '../../families/causal/store.ts';
import { formatVector } from '../../families/causal/vectors.ts';
import { writeSubject } from '../../families/causal/write-chart.ts';
import type { Server } from '../algorithm/state.ts';
import { condition, fate } from './endings.ts';
import type { Accepted, Behind, Read, Received } from './notes.ts';

type Step<Data> = PhaseStep<Server, Data>;

/** The steps of a session, and the anti-entropy that it may wait for. */
export const phases: TypedPhases<Server> = {
  charts: [],
  fate,
  condition,
  horizonMicros: seconds(6),
  commonStops: [],
  play: { accept: 'whole', behind: 'whole' },
  stops: {
    accept: {
      subject: writeSubject,
      text: ({ data, node }: Step<Accepted>) =>
        `${node} accepts ${formatWrite(data.write)} on its own, so its vector is ${formatVector(data.vector)}. The client adds it to its session’s write vector, which can reveal a server that lacks it.`,
    },
    behind: {
      subject: ({ operation }) => operation ?? '',
      text: ({ data, node, server }: Step<Behind>) =>
        `${node} has ${formatVector(data.vector)}, but the session needs ${formatVector(data.needed)}. To guarantee ${data.name}, it ${server.self.parameters.whenBehind === 'refuse' ? 'refuses the request' : 'delays the request and sends PULL'}.`,
    },
    pull: {
      notes: ['synchronised'],
      subject: ({ data }: EmittedNote<Server, Received>) =>
        data.writes.map(formatWrite).at(-1) ?? '',
      text: ({ data, node }: Step<Received>) =>
        `Anti-entropy: ${data.from} answers a PULL with ${formatTruncatedList(data.writes.map(formatWrite), 3)}, which ${node} lacked. The vector of ${node} is now ${formatVector(data.vector)}.`,
    },
    read: {
      subject: ({ operation }) => operation ?? '',
      text: ({ data, node, server }: Step<Read>) =>
        `${node} returns ${data.value === undefined ? 'nothing' : `${data.key}=${data.value}`} to ${data.client}, because its vector ${formatVector(server.vector)} passes the checks for that client’s session.`,
    },
  },
  skippedNotes: ['caught-up'],
};
