import { inNodeOrder, type Phrase, type ServerVariables, show } from '../../../kit/internal.ts';
import { formatObject, type ReplicatedObject, typeOf } from '../algorithm/objects.ts';
import type { Replica, Update } from '../algorithm/state.ts';
import { formatTag, type Vector } from '../algorithm/vectors.ts';

/** Shows what a read sees, and then the payload, which tells concurrent states with one value apart. */
const showObject = ({ self: { parameters } }: Replica, object: ReplicatedObject): Phrase => {
  const entries = typeOf(object.family, parameters)
    .entries(object.payload)
    .map(
      ({ id, isDeleted, value }) =>
        `${id === value ? value : `${value} at ${id}`}${isDeleted ? ' deleted' : ''}`,
    );
  return [
    show.write({ key: object.key, value: formatObject(object, parameters) }, 'applied'),
    entries.length > 0 ? ` (${entries.join(', ')})` : '',
  ];
};

const showUpdate = (update: Update): Phrase => [
  show.command({ operation: update.edit }, 'held'),
  ` ${formatTag(update)}`,
];

const formatCounts = ({ self }: Replica, vector: Vector = {}): string =>
  `[${inNodeOrder([self.id, ...self.peers]).map((id) => vector[id] ?? 0)}]`;

/** Reads the variables that the pseudocode declares. */
export const variables: ServerVariables<Replica> = {
  read: (server) => ({
    objects: show.map(server.objects, (object) => showObject(server, object)),
    vector: formatCounts(server, server.vector),
    log: show.list(server.log, showUpdate),
    known: show.table(server.self.peers, (id) => formatCounts(server, server.known.get(id))),
    heldBack: show.list(server.heldBack, showUpdate),
  }),
};
