import { messageIdOf } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { openMessageCard } from '../messages/open-card.ts';
import { pageSession, type StageSelection } from '../store.ts';
import { storyNavigation } from '../story/story.ts';
import type { PageCommandsByName } from './command.ts';

/**
 * Chooses the open question's option with this number or, if no question is open, selects the server with this number.
 */
const chooseByNumber = (number: number): void => {
  if (storyNavigation.answerShown(number - 1)) return;
  const { protocol, world } = pageSession.playback.theRun();
  const id = world.nodeIds.filter((node) => world.node(node).kind === 'server')[number - 1];
  if (id === undefined) {
    pageSession.announce(`There is no node number ${number}.`);
    return;
  }
  pageSession.select({ kind: 'node', id });
  const { state, status } = world.node(id);
  pageSession.say(
    `${id} selected: ${status === 'up' ? protocol.describeNode(state).belief : status}.`,
  );
};

/** Returns the message after the selected one, restricted to the selected node if there is one. */
const findNextMessage = (run: Run, selection: StageSelection | null): string | null => {
  const node = selection?.kind === 'node' ? selection.id : null;
  const ids = run.world
    .messages()
    .filter(({ from, to }) => node === null || from === node || to === node)
    .map(messageIdOf);
  const index = selection?.kind === 'message' ? ids.indexOf(selection.id) : -1;
  return ids[(index + 1) % ids.length] ?? null;
};

const selectNextMessage = (): void => {
  const run = pageSession.playback.theRun();
  const id = findNextMessage(run, pageSession.store.getState().selection);
  const message = id === null ? null : run.world.message(id);
  if (id === null || message === null) {
    pageSession.announce('No message is in flight.');
    return;
  }
  openMessageCard(pageSession, id);
  const { label } = run.protocol.describeMessage(message.message);
  pageSession.say(`Message from ${message.from} to ${message.to} selected: ${label}.`);
};

/** Selecting a server or a message. */
export const selectionCommands = {
  chooseByNumber: {
    label:
      'Select a server by its number, or answer the question of a role play or story (which also takes its letters)',
    keys: ['1', '2', '3', '4', '5', '6', '7', '8', '9'],
    keysLabel: '1 … 9',
    run: (_cluster, key) => chooseByNumber(Number(key)),
    inView: ({ option }, key) => option && (() => option(Number(key) - 1)),
  },
  selectNextMessage: {
    label: 'Select the next message in flight (of the selected node)',
    keys: ['M'],
    run: selectNextMessage,
  },
} satisfies PageCommandsByName;
