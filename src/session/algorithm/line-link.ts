import { replaceAddress } from '../routing/browser-history.ts';
import { shareUrl } from '../routing/public-site.ts';

/** The query parameter that names a line: `?line=deny-stale-log#/raft/playground`. */
const PARAMETER = 'line';

/** Returns the page's address with a line of the algorithm. */
export const linkToLine = (lineId: string): string => {
  const url = new URL(location.href);
  url.searchParams.set(PARAMETER, lineId);
  return shareUrl(url.href);
};

/** Returns the line that the address names, and removes it so that later scenarios do not inherit it. */
export const consumeLineFromAddress = (): string | null => {
  const url = new URL(location.href);
  const lineId = url.searchParams.get(PARAMETER);
  if (lineId === null) return null;
  url.searchParams.delete(PARAMETER);
  replaceAddress(url);
  return lineId;
};
