const FORMAT = { day: 'numeric', month: 'short', hour: '2-digit', minute: '2-digit' } as const;

/** Formats the time at which work was saved, such as "5 Jan, 10:30". */
export const formatSavedAt = (atMillis: number): string =>
  new Date(atMillis).toLocaleString('en-GB', FORMAT);
