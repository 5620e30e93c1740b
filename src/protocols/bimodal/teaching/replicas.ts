import {
  type Copy,
  type CopyState,
  defineCopies,
  defineReplica,
  deliveryData,
  deliveryHoldings,
  formatCount,
  lastItems,
  slotPlace,
  thresholdGroup,
  valueCopy,
  variableCopy,
} from '../../../kit/internal.ts';
import { type Buffered, formatId } from '../algorithm/member.ts';
import { bimodalNode } from '../algorithm/node.ts';

/** Members are compared by the messages that they have delivered. A gap counts as missing. */
export const replicaData = defineReplica(bimodalNode, ({ outputs }) =>
  deliveryData([...outputs].map(({ id, value }) => [`message ${formatId(id)}`, value])),
);

const multicastCopy = ({ id, value }: Pick<Buffered, 'id' | 'value'>, state: CopyState): Copy =>
  valueCopy(value, state, { place: slotPlace(formatId(id)) });

/** A member shows what it has delivered, what waits behind a missing message, and the gaps that it has given up on. */
export const copyPresentation = defineCopies(bimodalNode, {
  structure: ({ self }, servers) => ({
    groups: [
      thresholdGroup(
        'Multicasts unreliably',
        1,
        servers,
        `then gossips with ${formatCount(Math.min(self.parameters.fanout, self.peers.length), 'peer')} per round`,
      ),
    ],
  }),
  held: ({ buffer, outputs, positions }) =>
    deliveryHoldings([
      ...lastItems(outputs).map(({ id, value }) =>
        value === null
          ? variableCopy(formatId(id), 'gap', { label: 'gap' })
          : multicastCopy({ id, value }, 'applied'),
      ),
      ...buffer
        .filter(({ id }) => id.sequence > (positions.get(id.sender) ?? 0))
        .map((each) => multicastCopy(each, 'held')),
    ]),
  carried: (message) => ('value' in message ? multicastCopy(message, 'held') : null),
});
