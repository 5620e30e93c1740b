import { expect } from 'vitest';
import { isSetupChangeValid, setupVariantsOf } from '../../narration/setup.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import { isRegistered } from '../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { sendMainRequest } from '../testing/main-request.ts';
import { openFreePlay } from '../testing/open-free-play.ts';
import { actAtRandom, createRandomPicker } from '../testing/walks.ts';
import { applySetup } from './apply-setup.ts';
import { describeSetupChange } from './describe-change.ts';

export const appliesTo = isRegistered;

export const tests: SharedTests = (protocol) => {
  randomSearch(
    'says in one sentence how another setting ends, and calls only equal results the same',
    { count: 1, cost: 20 },
    async (seeds, note) => {
      for (const seed of seeds) {
        const pick = createRandomPicker(seed);
        const play = await openFreePlay(protocol, undefined, { seed });
        const { run, session, settle } = play;
        for (const act of [actAtRandom, actAtRandom, sendMainRequest]) {
          act(play, pick);
          session.skipToEnding();
          settle();
        }
        const { scenario } = run();
        const changes = [
          ...setupVariantsOf(protocol, scenario).map((each) => each.changes),
          { nodes: scenario.nodes - 1 },
          { seed: seed + 1 },
        ].filter((each) => isSetupChangeValid(protocol, scenario, each));
        expect(applySetup(session, pick(changes))).toBe(true);
        const change = session.store.getState().setupChange;
        const { after, atEnding } = describeSetupChange(protocol, { ...change, gaps: [] });
        await note(atEnding);
        expect(atEnding.startsWith(`With ${after}, `), atEnding).toBe(true);
        expect(atEnding.slice(`With ${after}, `.length)).toMatch(
          /^(?!.*(undefined|null|\. |;| (is|was) reads ))(c\d+’s |the |every |“).*\.$/,
        );
        const [old, fresh] = change.endings.map(({ allClaims }) =>
          allClaims.flatMap(({ result }) =>
            result ? [[result.reply === 'ok', result.value]] : [],
          ),
        );
        if (atEnding.includes('the same')) expect(fresh).toEqual(old);
      }
    },
  );
};
