import { expect, it } from 'vitest';
import { figureInput } from '../../../kit/figures/input.ts';
import { storedCopiesAt } from '../../../narration/cluster.ts';
import { randomRun } from '../../../protocols/testing/every-folder/folders.ts';
import type { SharedTests } from '../../../protocols/testing/every-folder/shared-runs.ts';
import { isSameValue } from '../../../sim/data/same-value.ts';
import { colourCopiesLikeStage } from './match-copies.ts';

/** The cells of these figures can read like a stored value, but are something else. */
const NOT_COPIES = {
  'byzantine-generals': { 'who-said-what': 'the reports behind a decision' },
  'randomised-consensus': { rounds: 'the estimates behind a decision' },
};

const boxesOf = (diagram) => {
  if (diagram.kind === 'graph')
    return diagram.vertices
      .filter(({ nodes, style }) => nodes?.length === 1 && style !== 'dashed')
      .map((box) => ({ ...box, node: box.nodes[0] }));
  if (diagram.kind !== 'grid') return [];
  return diagram.rows.flatMap((row) =>
    row.cells.flatMap((cell, index) => {
      const column = diagram.columns[index];
      const entry = diagram.log === undefined ? undefined : Number(column.label);
      const names = [row.label, column?.label];
      return cell
        ? { ...cell, entry, names, hasOwnFill: true, node: row.node ?? column?.node }
        : [];
    }),
  );
};

const isShownIn = ({ entry, names = [], text }, { isVariable, key, label, place, value }) =>
  !isVariable &&
  (entry === undefined || entry === place.index) &&
  (text === label || (text === value && names.includes(key)));

export const tests: SharedTests = async (protocol, runs) => {
  const own = await protocol.loadFigure?.();

  it('draws a server’s copy with the colour and fill of its chip, in stories and under random faults', () => {
    const faults = new Set();
    const stories = protocol.scenarios
      .map(({ scenario }) => scenario)
      .filter(({ captions }) => captions?.length);
    for (const scenario of [...stories, randomRun(protocol, 2)]) {
      const run = runs.of(scenario);
      for (const micros of scenario.captions?.map(({ atMicros }) => atMicros) ?? [
        700_000, 1_500_000,
      ]) {
        run.seekTo(micros);
        const input = { ...figureInput(run), omitsMessages: true };
        const servers = input.nodes.map(({ id }) => ({ id, holdings: storedCopiesAt(run, id) }));
        for (const figure of own?.figures(input) ?? []) {
          if (NOT_COPIES[protocol.id]?.[figure.id]) continue;
          for (const box of colourCopiesLikeStage(figure, servers).diagrams.flatMap(boxesOf)) {
            const held = servers.find(({ id }) => id === box.node)?.holdings.copies ?? [];
            const copies = held.filter((copy) => isShownIn(box, copy));
            const agrees = ({ colour, state }) =>
              isSameValue(colour, box.colour) &&
              (!box.hasOwnFill || (state === 'applied') === (box.style === 'filled'));
            if (copies.length > 0 && !copies.some(agrees))
              faults.add(
                `${scenario.title}, ${figure.id}: ${box.text} at ${box.node} is ${box.style} ${JSON.stringify(box.colour)}, but ${copies[0].state}`,
              );
          }
        }
      }
    }
    expect([...faults]).toEqual([]);
  });
};
