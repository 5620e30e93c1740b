import { expect, it } from 'vitest';
import { nextWrite, requestCopies } from '../narration/cluster.ts';
import { freePlayOf } from '../protocols/free-play.ts';
import type { SharedTests } from '../protocols/testing/every-folder/shared-runs.ts';
import { colourOfCopy } from '../session/view/cluster-summary.ts';
import { draw, pick } from '../sim/data/random.ts';
import type { Protocol } from '../sim/protocol/protocol.ts';
import { Run } from '../sim/run/run.ts';
import { cssColour } from '../ui/epoch.ts';
import { type StageView, StageViewBuilder } from './stage-view.ts';

const WORDS =
  'tea milk cocoa juice water soda cider coffee mate chai kefir lassi cola tonic punch broth'.split(
    ' ',
  );
const FRAME_MICROS = 20_000;
const FRAMES_PER_WRITE = 6;

const writesOf = (run: Run) =>
  run.operations.flatMap(({ operation }) => requestCopies(run.protocol, operation));

/** Lists the ID and colour of each copy at a server or on a card. */
const coloursIn = ({ clients, palette, summary }: StageView) =>
  [
    ...summary.servers.flatMap(({ holdings }) => holdings.copies),
    ...[...clients.values()].flatMap(({ screen }) => screen?.copies ?? []),
  ].flatMap((copy) =>
    copy ? { id: copy.id, colour: cssColour(colourOfCopy(summary, copy), palette) } : [],
  );

export const appliesTo = (protocol: Protocol): boolean => {
  const write = nextWrite(Run.start(protocol, freePlayOf(protocol).scenario));
  return (
    protocol.colours !== 'epoch' && write !== null && requestCopies(protocol, write).length > 0
  );
};

export const tests: SharedTests = (protocol) => {
  it('keeps the colour of each write from frame to frame, on cards, at servers and in a link', () => {
    const { opensAtMicros = 0, scenario } = freePlayOf(protocol);
    const run = Run.start(protocol, scenario, { monitors: false });
    run.advanceTo(opensAtMicros);
    const builder = new StageViewBuilder();
    const clients = scenario.clients.map((_, index) => `c${index + 1}`);
    const seen = new Map<string, string>();
    for (const [index, value] of WORDS.entries()) {
      if (index === 9) run.intervene({ kind: 'partition', groups: [['n1', 'c1']] });
      if (index === 12) run.intervene({ kind: 'heal' });
      const usual = nextWrite(run);
      const operation =
        usual?.kind === 'put' && !protocol.defaultWrite ? { ...usual, value } : usual;
      if (operation)
        run.intervene({ kind: 'operation', client: pick(draw(7, index), clients), operation });
      for (let frame = 0; frame < FRAMES_PER_WRITE; frame++) {
        run.advanceTo(run.nowMicros + FRAME_MICROS);
        const written = new Set(writesOf(run).map(({ id }) => id));
        for (const { colour, id } of coloursIn(builder.look(run))) {
          if (!written.has(id)) continue;
          expect(colour, `${id} at ${run.nowMicros} µs`).toBe(seen.get(id) ?? colour);
          seen.set(id, colour);
        }
      }
    }
    expect(seen.size).toBeGreaterThan(0);
    run.seekTo(run.nowMicros - 5 * FRAMES_PER_WRITE * FRAME_MICROS);
    const linked = Run.start(protocol, run.scenario, { monitors: false });
    linked.seekTo(run.nowMicros);
    expect(coloursIn(new StageViewBuilder().look(linked))).toEqual(coloursIn(builder.look(run)));
  });
};
