import { type ByHandMessage, deliveryActionOf } from '../../narration/by-hand.ts';
import type { Session } from '../../session/store.ts';
import { messageIdOf } from '../../sim/run/record.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import { REMOVE } from '../../text/standard-shortcuts.ts';
import type { MenuGroups, MenuItem } from '../../ui/Menu.tsx';

/** Returns the action that drops a waiting message, or sends a copy of it. */
export const dropOrDuplicateAction = (
  kind: 'drop' | 'duplicate',
  { message }: ByHandMessage,
): Intervention => ({
  kind,
  message: messageIdOf(message),
});

/** Names a message with its ends: `COMMIT from n1 to n2`. */
export const nameMessageWithEndpoints = ({ label, message: { from, to } }: ByHandMessage): string =>
  `${label} from ${from} to ${to}`;

/** Names a button that represents several messages: `4 messages from n2: ACCEPTED (1, A) to n1, n3, n4, n5`. */
export const nameMessageGroup = (members: readonly ByHandMessage[]): string => {
  const list = (pick: (each: ByHandMessage) => string): string =>
    [...new Set(members.map(pick))].join(', ');
  return `${members.length} messages from ${list(({ message }) => message.from)}: ${list(({ label }) => label)} to ${list(({ message }) => message.to)}`;
};

/** Returns the menu of one waiting message. */
export const messageMenu = (session: Session, shown: ByHandMessage): MenuGroups => [
  [
    { label: 'Deliver', onSelect: () => session.intervene(deliveryActionOf(shown.message)) },
    {
      label: 'Drop',
      shortcut: REMOVE,
      onSelect: () => session.intervene(dropOrDuplicateAction('drop', shown)),
    },
    {
      label: 'Duplicate',
      onSelect: () => session.intervene(dropOrDuplicateAction('duplicate', shown)),
    },
  ],
];

/** Lists a menu item for each of a button's messages. Messages with the same name are numbered, oldest first. */
const listItems = (
  session: Session,
  members: readonly ByHandMessage[],
  verb: string,
  actionOf: (shown: ByHandMessage) => Intervention,
): readonly MenuItem[] => {
  const names = members.map(({ label, message }) => `${label} to ${message.to}`);
  return members.map((shown, index) => {
    const number = names.slice(0, index + 1).filter((name) => name === names[index]).length;
    return {
      label: `${verb} ${names[index]}${number > 1 ? `, no. ${number}` : ''}`,
      detail: shown.state === 'stale' ? 'stale' : undefined,
      onSelect: () => session.intervene(actionOf(shown)),
    };
  });
};

/** Returns the menu that a click opens on a button for several messages, with Deliver and Drop for each. */
export const messageGroupMenu = (
  session: Session,
  members: readonly ByHandMessage[],
): MenuGroups => [
  listItems(session, members, 'Deliver', ({ message }) => deliveryActionOf(message)),
  [
    ...listItems(session, members, 'Drop', (shown) => dropOrDuplicateAction('drop', shown)),
    {
      label: members.length > 2 ? `Drop all ${members.length}` : 'Drop both',
      onSelect: () =>
        session.interveneAll(members.map((shown) => dropOrDuplicateAction('drop', shown))),
    },
  ],
];

/** Returns the menu that a right click opens on a button for several messages, with Duplicate for each. */
export const duplicateMessageMenu = (
  session: Session,
  members: readonly ByHandMessage[],
): MenuGroups => [
  listItems(session, members, 'Duplicate', (shown) => dropOrDuplicateAction('duplicate', shown)),
];
