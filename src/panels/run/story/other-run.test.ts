import { expect, it } from 'vitest';
import { loadNarrator } from '../../../narration/index.ts';
import { mayHaveIndistinguishableRun } from '../../../narration/local.ts';
import { findIndistinguishableRun } from '../../../narration/run-indistinguishable-runs.ts';
import { loadProtocol } from '../../../protocols/index.ts';
import {
  isIndistinguishableRunUnchanged,
  returnToUserRun,
  showIndistinguishableRun,
} from '../../../session/branches/other-run.ts';
import { pauseAndShowCaption } from '../../../session/branches/tell-in-caption.ts';
import { createSession } from '../../../session/store.ts';
import { captionBandContentOf } from './band-content.ts';

it.each(['two-phase-commit', 'two-generals', 'byzantine-generals'])(
  'leaves a story of %s for another run, and returns to its caption',
  async (id) => {
    const protocol = await loadProtocol(id);
    await loadNarrator(protocol);
    const session = createSession();
    const readCaption = (): string => {
      while (session.store.getState().pendingSeek) session.frame(100);
      return captionBandContentOf(session.store.getState()).text;
    };
    let suggestions = 0;
    for (const { scenario } of protocol.scenarios)
      for (const observer of ['n1', 'n2']) {
        session.open(protocol, scenario, scenario.captions?.at(-2)?.atMicros ?? 0, {
          isPausePressed: true,
        });
        const caption = readCaption();
        pauseAndShowCaption(session, 'An answer.');
        expect(readCaption()).toBe('An answer.');
        const twin =
          mayHaveIndistinguishableRun(session.playback.theRun(), observer) &&
          findIndistinguishableRun(protocol, { ...session.currentPlace(), observer });
        if (!twin) continue;
        suggestions++;
        showIndistinguishableRun(session, twin);
        expect(readCaption()).toContain(twin.claim);
        expect(isIndistinguishableRunUnchanged(session.store.getState(), observer)).toBe(true);
        returnToUserRun(session);
        expect(readCaption()).toBe(caption);
      }
    expect(suggestions).toBeGreaterThan(0);
  },
);
