import { expect, it } from 'vitest';
import { isRegistered } from '../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { isUserProtocol } from '../../sim/protocol/state-changes.ts';
import { showsVariables } from './lazy-cards.ts';

export const appliesTo = isRegistered;

export const tests: SharedTests = (protocol) => {
  it('needs neither the cards nor the search that its exported file leaves out', () => {
    expect(showsVariables(protocol)).toBe(false);
    expect(isUserProtocol(protocol)).toBe(false);
  });
};
