/** The months in English, German, French and Spanish. */
const MONTHS = [
  'january januar jänner janvier enero',
  'february februar février febrero',
  'march märz mars marzo',
  'april avril abril',
  'may mai mayo',
  'june juni juin junio',
  'july juli juillet julio',
  'august août agosto',
  'september septembre septiembre',
  'october oktober octobre octubre',
  'november novembre noviembre',
  'december dezember décembre diciembre',
].map((names) => names.split(' '));

/** Matches `Monday, 4 January 2027, 11:10 PM`, with the day before or after the month. */
const DATE =
  /^\p{L}+,? (?:(?<day>\d\d?)\.? (?:de )?)?(?<month>\p{L}+) (?:(?<later>\d\d?), |de )?(?<year>\d{4}),? (?<hour>\d\d?):(?<minute>\d\d)(?: (?<half>[ap])m)?$/u;

/** Returns a number that orders a worksheet's dates, or NaN for any other cell. */
const rankDate = (cell = ''): number => {
  const text = cell.normalize().trim().replace(/\s+/g, ' ').toLowerCase();
  const { day, half, hour, later, minute, month = '', year } = DATE.exec(text)?.groups ?? {};
  const index = MONTHS.findIndex((names) => names.includes(month));
  const hours = half ? (Number(hour) % 12) + (half === 'p' ? 12 : 0) : hour;
  const parts = [year, index, day ?? later, hours, minute].map(Number);
  return index < 0 ? Number.NaN : parts.reduce((rank, part) => rank * 100 + part);
};

/**
 * Returns whether a row shows that the student has handed in since the grade was given.
 * @param columns those of the two dates, or -1 if their headings are translated. The submission's then comes first.
 */
export const isSubmittedSinceGrade = (
  row: readonly string[],
  columns: readonly [submission: number, grade: number],
): boolean => {
  const [submitted = Number.NaN, graded = Number.NaN] = columns.includes(-1)
    ? row.map((cell) => rankDate(cell)).filter((rank) => rank > 0)
    : columns.map((column) => rankDate(row[column]));
  return submitted > graded;
};
