import { listCodeNotices, listUnhandledEvents } from '../../kit/diagnosis/trial.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { hasAudience, usePageLayout } from '../page/layout.ts';

/** Returns the notices with which a user's protocol opens. While its code is open, the strip names the unhandled events instead. */
export const listOpeningNotices = (protocol: Protocol): readonly string[] => {
  const hasStrip = protocol.code && usePageLayout.getState().occupant === 'code' && !hasAudience();
  const inStrip = hasStrip ? listUnhandledEvents(protocol) : [];
  return listCodeNotices(protocol).filter((notice) => !inStrip.includes(notice));
};
