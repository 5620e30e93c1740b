import { expect, it } from 'vitest';
import { copiesInFlight, copiesWrittenByRequest, nextDefaultWrite } from '../narration/cluster.ts';
import { freePlayOf } from '../protocols/free-play.ts';
import type { SharedTests } from '../protocols/testing/every-folder/shared-runs.ts';
import { colourOfCopy, valueThatColoursCopy } from '../session/view/cluster-summary.ts';
import { draw, pick } from '../sim/data/random.ts';
import { Run } from '../sim/run/run.ts';
import { cssColour } from '../ui/epoch.ts';
import { type StageViewModel, StageViewModelBuilder } from './stage-view.ts';

const WORDS =
  'tea milk cocoa juice water soda cider coffee mate chai kefir lassi cola tonic punch broth'.split(
    ' ',
  );
const FRAME_MICROS = 20_000;
const FRAMES_PER_WRITE = 6;

/** Lists each value at a server, on a card or in a message, with its colour. */
const coloursIn = (run: Run, { clients, messages, palette, summary }: StageViewModel) =>
  [
    ...summary.servers.flatMap(({ holdings }) => holdings.copies),
    ...[...clients.values()].flatMap(({ screen }) => screen?.copies ?? []),
    ...messages.flatMap((message) => copiesInFlight(run, message)),
  ]
    .flatMap((copy) =>
      copy ? valueThatColoursCopy({ ...copy, colour: colourOfCopy(summary, copy) }) : [],
    )
    .sort()
    .map((value) => [value, cssColour({ value }, palette)] as const);

/** Returns a check that no value has changed its colour since the last frame. */
const watchColours = (run: Run) => {
  const builder = new StageViewModelBuilder();
  let last = new Map<string, string>();
  return () => {
    const colours = new Map(coloursIn(run, builder.build(run)));
    for (const [value, colour] of colours)
      expect(colour, `${value} at event ${run.eventCount}`).toBe(last.get(value) ?? colour);
    last = colours;
    return colours;
  };
};

export const tests: SharedTests = (protocol) => {
  it('keeps the colour of each value from stop to stop in every story', () => {
    for (const { scenario } of protocol.scenarios) {
      const run = Run.start(protocol, scenario, { monitors: false });
      const appearance = watchColours(run);
      for (const { atMicros } of scenario.captions ?? []) {
        run.seekTo(atMicros);
        appearance();
      }
    }
  });

  it('keeps the colour of each value from frame to frame, on cards, at servers and in a link', () => {
    const { opensAtMicros = 0, scenario } = freePlayOf(protocol);
    const run = Run.start(protocol, scenario, { monitors: false });
    run.advanceTo(opensAtMicros);
    const appearance = watchColours(run);
    const clients = scenario.clients.map((_, index) => `c${index + 1}`);
    const first = nextDefaultWrite(run);
    let colouredCount = 0;
    for (const [index, value] of WORDS.entries()) {
      if (index === 9)
        run.intervene({ kind: 'partition', groups: [['n1', ...clients.slice(0, 1)]] });
      if (index === 12) run.intervene({ kind: 'heal' });
      const usual = nextDefaultWrite(run);
      const operation =
        usual?.kind === 'put' && !protocol.defaultWrite ? { ...usual, value } : usual;
      if (operation && clients.length > 0)
        run.intervene({ kind: 'operation', client: pick(draw(7, index), clients), operation });
      for (let frame = 0; frame < FRAMES_PER_WRITE; frame++) {
        run.advanceTo(run.nowMicros + FRAME_MICROS);
        colouredCount += appearance().size;
      }
    }
    if (protocol.colours !== 'epoch' && first && copiesWrittenByRequest(protocol, first).length > 0)
      expect(colouredCount).toBeGreaterThan(0);
    run.seekTo(run.nowMicros - 5 * FRAMES_PER_WRITE * FRAME_MICROS);
    const linked = Run.start(protocol, run.scenario, { monitors: false });
    linked.seekTo(run.nowMicros);
    expect(watchColours(linked)()).toEqual(appearance());
  });
};
