import { expect } from 'vitest';
import {
  describedSettingsOf,
  formulaChange,
  ruleSwitchChange,
  supportsRegionPlacement,
} from '../../narration/setup.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import { isRegistered } from '../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { blanksOf } from '../../sim/changes/blank.ts';
import { streamKey } from '../../sim/data/random.ts';
import { openFreePlay } from '../testing/open-free-play.ts';
import { createRandomPicker } from '../testing/walks.ts';
import { applySetup } from './apply-setup.ts';
import { regionChoicesOf } from './region-choices.ts';
import { canReset, listResetChanges } from './reset.ts';
import { settingOptionsOf, shownSetupOf } from './shown-setup.ts';

export const appliesTo = isRegistered;

export const tests: SharedTests = (protocol) => {
  const listChanges = (scenario) =>
    [
      ...shownSetupOf(protocol, scenario).settings.map((each) =>
        settingOptionsOf(protocol, scenario, each).map(({ changes }) => changes),
      ),
      supportsRegionPlacement(protocol, scenario) ? regionChoicesOf(protocol, scenario) : [],
      protocol.rules.map(({ id }) => ruleSwitchChange(scenario, id, false)),
      blanksOf(protocol).map((blank) => formulaChange(scenario, blank, `(${blank.original})`)),
      [{ seed: 7 }, { network: { loss: 0.05 } }, { jitterMicros: [0, 500] }, { clients: [{}] }],
    ].filter((group) => group.length > 0);

  randomSearch(
    'restores every setting and client in one edit',
    { count: 2, cost: 40 },
    async (seeds) => {
      for (const seed of seeds) {
        const pick = createRandomPicker(streamKey(seed, protocol.id));
        const { run, session } = await openFreePlay(protocol);
        const read = () => ({
          settings: describedSettingsOf(protocol, run().scenario).map(({ id, data }) => [id, data]),
          clients: run().scenario.clients,
        });
        const usual = read();
        expect(canReset(protocol, run().scenario)).toBe(false);
        for (let left = 5; left > 0 || !canReset(protocol, run().scenario); left--) {
          const choice = pick(pick(listChanges(run().scenario)));
          applySetup(session, choice.findChanges?.() ?? choice);
        }
        const changed = read();
        expect(applySetup(session, ...listResetChanges(protocol, run().scenario))).toBe(true);
        expect(read()).toEqual(usual);
        session.undo();
        expect(read()).toEqual(changed);
      }
    },
  );
};
