import {
  dropOutgoingMessages,
  latestMessageName,
  outgoingMessages,
  receiversOf,
} from '../../narration/cluster.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Session } from '../store.ts';

/** A form that crashes a server, and asks which servers its last messages still reach. */
interface InterruptForm {
  readonly question: string;
  readonly options: readonly NodeId[];
  readonly submitLabel: string;
  readonly onSubmit: (reached: readonly NodeId[]) => void;
}

/** Returns the form that interrupts a server's broadcast at the moment shown, or null if it is not sending. */
export const interruptBroadcastForm = (
  session: Session,
  node: NodeId,
  onDone: () => void,
): InterruptForm | null => {
  const { protocol, world } = session.playback.theRun();
  const messages = outgoingMessages(world, node);
  if (messages.length === 0 || world.node(node).status === 'down') return null;
  return {
    question: `Which servers still receive ${latestMessageName(protocol, messages)}?`,
    options: receiversOf(messages),
    submitLabel: `Crash ${node}`,
    onSubmit(reached) {
      session.interveneAll([...dropOutgoingMessages(world, node, reached), { kind: 'kill', node }]);
      onDone();
    },
  };
};
