import { catalogue } from 'virtual:catalogue';
import { describe, expect, it } from 'vitest';
import { loadEvaluation } from '../../compare/contender.ts';
import { protocols } from '../../protocols/index.ts';
import { guaranteedIn } from '../../protocols/testing/every-folder/folders.ts';
import { selectedProtocols } from '../../protocols/testing/every-folder/selected.ts';
import { buildEntry } from './entry.ts';

const faults = [
  'crashes',
  'restarts',
  'pauses',
  'cuts',
  'loss',
  'duplication',
  'reordering',
] as const;

it('the catalogue lists every protocol in library order', () => {
  expect(
    catalogue.map(({ id }) => id),
    'Run "npm run measure -- --only catalogue" for the missing protocols',
  ).toEqual(protocols.map(({ id }) => id));
});

describe.each(selectedProtocols)('the catalogue entry of $id', ({ id, load }) => {
  const { matrix, ...entry } = catalogue.find((each) => each.id === id) ?? {};
  const measured = catalogue.flatMap(({ id: listed, glance }) =>
    listed === id && glance && 'measured' in glance ? [glance.measured] : [],
  )[0];

  it('equals a fresh measurement', async () => {
    const protocol = await load();
    expect(
      entry,
      `catalogue.json is stale. Run "npm run measure -- --only catalogue ${id}"`,
    ).toEqual(JSON.parse(JSON.stringify(await buildEntry(protocol))));
    expect(matrix).toEqual((await loadEvaluation(protocol)).matrix);
  });

  if (measured === undefined) return;

  it('violates none of its guarantees under random faults that they tolerate', async () => {
    const protocol = await load();
    const parameters = protocol.scenarios[0]?.scenario.parameters ?? {};
    const promised = guaranteedIn(protocol, parameters, faults);
    expect(promised.filter((verdict) => measured.broken.includes(verdict))).toEqual([]);
  });

  it('completes writes when there are no faults', () => {
    expect(measured.cost).not.toBeNull();
  });
});
