import { Note } from '../../kit/node/note.ts';

/** Replaces a note by plain data. A note formats its words lazily, which it cannot do across the sandbox's wall. */
export const withPlainNote = (value: object): object => {
  if (!(value instanceof Note)) return value;
  const { text, quorum, label, values, callout } = value;
  const members = Object.entries({ ...value, text, quorum, label, values, callout });
  return Object.fromEntries(members.filter(([, each]) => each !== undefined));
};
