import { Note } from '../../kit/node/note.ts';

const MEMBERS = [
  ...['kind', 'id', 'data', 'rule', 'section', 'important', 'outcome'],
  ...['text', 'quorum', 'label', 'values', 'callout'],
] as readonly (keyof Note)[];

/** Replaces a note by plain data. A note formats its words lazily, which it cannot do across the sandbox's wall. */
export const withPlainNote = (value: object): object => {
  if (!(value instanceof Note)) return value;
  const members: Record<string, unknown> = {};
  for (const name of MEMBERS) {
    const member = value[name];
    if (member !== undefined) members[name] = member;
  }
  return members;
};
