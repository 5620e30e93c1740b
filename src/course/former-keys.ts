/* Releases up to 1.8.0 had a second key for a lab's points by skill, without `&grader=2`. */

/** Returns the other key under which stored work can hold an item, or the key itself. */
export const formerKeyOf = (key: string): string => key.replace(/&grader=2$/, '');

const scoreOf = (row: unknown): number => Object(row).score ?? 0;

/** Returns stored rows under today's keys. Of a lab's two rows, the one with the higher score is kept. */
export const upgradeRows = <Row>(rows: readonly (readonly [string, Row])[]): Map<string, Row> => {
  const upgraded = new Map<string, Row>();
  for (const [stored, row] of rows) {
    const key = stored.replace(/^lab\/.*\?credit=skills$/, '$&&grader=2');
    if (!upgraded.has(key) || scoreOf(row) >= scoreOf(upgraded.get(key))) upgraded.set(key, row);
  }
  return upgraded;
};
