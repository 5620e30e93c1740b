/** Returns a text on one line, with single spaces. */
export const collapseSpaces = (text: string): string => text.replace(/\s+/g, ' ').trim();

/** Returns as many spaces as a text is long, to blank it without moving what follows. */
export const spaces = ({ length }: string): string => ' '.repeat(length);
