import { formatTime, type Phrase, type ServerVariables, show } from '../../../kit/internal.ts';
import type { Server } from '../algorithm/replica.ts';
import { formatDot, type Item } from '../algorithm/versions.ts';
import { formatVector } from './explain.ts';

/** Shows each version with its dot, and all the dots that the item has seen. */
const showItem = (key: string, { known, versions }: Item): Phrase => [
  show.joined(
    versions.map(({ dot, value }) => [show.write({ key, value }), ` dot ${formatDot(dot)}`]),
  ),
  `, seen ${formatVector(known)}`,
];

/** Reads the variables that the pseudocode declares. */
export const variables: ServerVariables<Server> = {
  read: (server) => ({
    items: show.map(server.items, (item, key) => showItem(key, item)),
    hints: show.map(server.hints, ({ home, item, key }) => [`for ${home}: `, showItem(key, item)]),
    counter: show.counts(server.counts),
    latest: show.counts(server.taken),
    name: server.name,
    requests: show.map(server.requests, (request) => [
      show.command(request, 'held'),
      ` to ${show.set(request.asked.map((target) => target.server))}, replies ${show.set(request.answered.keys())}`,
    ]),
    silent: show.map(server.silent, (untilMicros, id) => `${id} until ${formatTime(untilMicros)}`),
  }),
};
