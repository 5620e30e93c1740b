import { expect } from 'vitest';
import { listWaitingMessages } from '../../narration/by-hand.ts';
import { regressionSeedsOf } from '../../protocols/testing/every-folder/conformance-of.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import { isRegistered } from '../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { sendMainRequest } from '../../session/testing/main-request.ts';
import { openByHand, takeRandomMove } from '../../session/testing/moves-by-hand.ts';
import { Draws } from '../../sim/data/draws.ts';
import { boxesOverlap, distanceToBox, isBoxInside } from '../layout/geometry.ts';
import { composeStage } from '../testing/compose.ts';
import { FREE_PLAY_STAGE_SIZES } from '../testing/screens.ts';
import { stageViewModelOf } from '../use-stage.ts';
import { layoutByHandButtons } from './button-layout.ts';

export const appliesTo = isRegistered;

const SCREENS = FREE_PLAY_STAGE_SIZES.filter(({ name }) => ['1366x657', '390x664'].includes(name));
const MAX_MOVES = 12;
const MAX_MARKS = 40;

/** `Append` is a whole word of `AppendEntries`. */
const wordsIn = (text) => text.split(/[ (),]+|(?<=[a-z])(?=[A-Z])/);

const listFaults = (state, screen) => {
  const { layout, texts, words } = composeStage(state, screen);
  const reserved = [...texts, ...words.map(({ box }) => box)];
  const picture = layoutByHandButtons(
    state.run,
    stageViewModelOf(state),
    layout,
    reserved,
    new Map(),
  );
  const marks = picture.marks.filter(({ principal }) => principal.state !== 'lost');
  const servers = [...layout.points].filter(([id]) => !layout.clients.has(id));
  const isDisc = (box) => servers.some(([, point]) => distanceToBox(point, box) === 0);
  const stage = { left: 0, top: 0, right: layout.size.width, bottom: layout.size.height };
  const faults = [];
  for (const { place, principal } of marks) {
    const name = `${principal.label} to ${principal.message.to}`;
    const whole = wordsIn(principal.label);
    if (place.form && !wordsIn(place.form).every((word) => whole.includes(word)))
      faults.push(`${name} is cut to ${place.form}`);
    if (!isBoxInside(place.box, stage)) faults.push(`${name} leaves the stage`);
    if (reserved.some((box) => !isDisc(box) && boxesOverlap(box, place.box)))
      faults.push(`${name} covers a reserved place`);
    const twin = marks.find(
      (other) => other.place.form === place.form && other.principal.label !== principal.label,
    );
    if (place.form && twin) faults.push(`${name} reads like ${twin.principal.label}`);
  }
  const links = marks.flatMap(({ lanes, principal }) =>
    lanes.length === 1 ? `${principal.message.from} ${lanes[0].to}` : [],
  );
  if (new Set(links).size < links.length) faults.push('a link has two marks');
  for (const { box, node } of picture.stopwatches)
    if (
      !layout.clients.has(node) &&
      reserved.some((each) => !isDisc(each) && boxesOverlap(each, box))
    )
      faults.push(`${node}’s stopwatch covers a reserved place`);
  if (marks.length < MAX_MARKS)
    expect(marks.flatMap(({ members }) => members)).toHaveLength(
      listWaitingMessages(state.run).length,
    );
  return faults.map((fault) => `${screen.name}: ${fault}`);
};

export const tests: SharedTests = (protocol) => {
  randomSearch(
    'shows each waiting message by hand, with whole words and clear of the reserved places',
    { count: 3, cost: 2, regressions: regressionSeedsOf(protocol, 'byHandPicture') },
    async (seeds) => {
      for (const seed of seeds) {
        const draws = new Draws(seed, 'picture by hand');
        const play = await openByHand(protocol, { seed });
        sendMainRequest(play);
        for (let count = draws.below(MAX_MOVES); count > 0; count--) takeRandomMove(play, draws);
        const state = play.session.store.getState();
        expect(SCREENS.flatMap((screen) => listFaults(state, screen))).toEqual([]);
      }
    },
  );
};
