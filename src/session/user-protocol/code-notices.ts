import { listCodeNotices, listUnhandledEvents } from '../../kit/diagnosis/trial.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { isPresentedOrEmbedded, usePageLayout } from '../page/layout.ts';

/**
 * Returns the notices to show when a user's protocol opens. While the code editor is open, those about unhandled events
 * are left out, because the strip beside the code lists them.
 */
export const listOpeningNotices = (protocol: Protocol): readonly string[] => {
  const hasStrip =
    protocol.code && usePageLayout.getState().occupant === 'code' && !isPresentedOrEmbedded();
  const inStrip = hasStrip ? listUnhandledEvents(protocol) : [];
  return listCodeNotices(protocol).filter((notice) => !inStrip.includes(notice));
};
