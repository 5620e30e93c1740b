import { expect, it } from 'vitest';
import type { Figure } from '../sim/protocol/figure.ts';
import { countCellLinesInHall, fitFigure } from './fit.ts';
import { layoutGrid } from './grid.ts';
import { PAGER_PIXELS, paginateFigure } from './pages.ts';
import { box } from './shapes.ts';
import { FONT } from './text.ts';

const PHONE = { width: 374, height: 330 };

const table = (rows: number, columns: number, text = 'x=1'): Figure => ({
  title: 'Table',
  diagrams: [
    {
      kind: 'grid',
      columns: Array.from({ length: columns }, (_, index) => ({ label: `k${index}` })),
      rows: Array.from({ length: rows }, (_, index) => ({
        label: `n${index}`,
        cells: Array.from({ length: columns }, () => ({ text })),
      })),
    },
  ],
});

it('shrinks a figure that is too tall or too wide until all of it fits', () => {
  for (const figure of [table(18, 2), table(2, 12)]) {
    const { layout, scale } = fitFigure(figure, PHONE);
    expect(scale).toBeLessThan(1);
    expect(layout.width * scale).toBeLessThanOrEqual(PHONE.width + 1);
    expect(layout.height * scale).toBeLessThanOrEqual(PHONE.height + 1);
  }
});

it('enlarges a small figure, unless that would shorten its text', () => {
  expect(fitFigure(table(2, 2), PHONE).scale).toBeGreaterThan(1.5);
  expect(fitFigure(table(2, 2, 'a considerably long value'), PHONE).scale).toBe(1);
});

it('gives a presented figure type of 20 px', () => {
  const { scale } = fitFigure(table(5, 4), { width: 490, height: 540 }, true);
  expect(scale * FONT.small).toBeGreaterThanOrEqual(20);
});

it('wraps a value rather than shortening it', () => {
  const { layout, scale } = fitFigure(table(2, 4, 'held by n3 now'), PHONE);
  expect(scale).toBe(1);
  expect(JSON.stringify(layout)).not.toContain('…');
});

it('gives a column with long values the room that the others do not need', () => {
  const cells = ['1', '2', '3', '4', 'x=10,100,11,101'].map((text) => ({ text }));
  const columns = cells.map((_, index) => ({ label: `n${index}` }));
  const { layout, scale } = fitFigure(
    { title: 'Table', diagrams: [{ kind: 'grid', columns, rows: [{ label: 'x', cells }] }] },
    PHONE,
  );
  expect(scale).toBeGreaterThanOrEqual(1);
  expect(JSON.stringify(layout)).not.toContain('…');
});

it('presents one diagram at a time if they do not fit together', () => {
  const diagrams = [...table(5, 3).diagrams, ...table(4, 3).diagrams];
  const figure = { title: 'Tables', diagrams, notes: ['A conclusion.'] };
  expect(paginateFigure(figure, { width: 527, height: 900 })).toEqual([figure]);
  const pages = paginateFigure(figure, { width: 527, height: 330 });
  expect(pages.map((page) => page.diagrams)).toEqual(diagrams.map((each) => [each]));
  for (const page of pages) {
    const { scale } = fitFigure(page, { width: 527, height: 330 - PAGER_PIXELS }, true);
    expect(scale * FONT.small).toBeGreaterThanOrEqual(20);
  }
});

it('transposes a presented table that is too wide for its words', () => {
  const [page] = paginateFigure(table(2, 6, 'candidate'), { width: 527, height: 530 });
  expect(page?.diagrams).toMatchObject([{ columns: [{ label: 'n0' }, { label: 'n1' }] }]);
});

it('shrinks a figure a little if that shows its values in full', () => {
  const { layout, scale } = fitFigure(table(3, 5, 'broadcasts'), PHONE);
  expect(scale).toBeLessThan(1);
  expect(JSON.stringify(layout)).not.toContain('…');
});

it('keeps the numbers of a detail that has no room for its words', () => {
  const cell = { text: 'n1', details: ['timeout 100 ms'] };
  const { lines } = box(cell, { x: 0, y: 0, width: 70, height: 32 });
  expect(lines.map(({ text }) => text)).toEqual(['n1', '100 ms']);
});

it('shows the details of rows that have the same label, however little room there is', () => {
  const rows = ['c1#1', 'c2#1'].map((detail) => ({ label: 'vote', detail, cells: [] }));
  const { shapes } = layoutGrid({ kind: 'grid', columns: [], rows }, { width: 300, height: 40 });
  expect(shapes).toContainEqual(expect.objectContaining({ text: 'c2#1' }));
});

it('keeps a tall figure legible in a low space, where it scrolls', () => {
  expect(fitFigure(table(20, 2), { width: 440, height: 230 }).scale).toBe(1);
});

it('merges equal logs rather than shrink the type of nine servers', () => {
  const rows = [...'aaabaaaaa'].map((text, index) => ({
    label: `n${index + 1}`,
    node: `n${index + 1}`,
    cells: [{ text }],
  }));
  const grid = { kind: 'grid', axis: 'slot', log: '', columns: [{ label: '1' }], rows };
  const { layout, scale } = fitFigure(
    { id: 'slots', title: 'Slots', diagrams: [grid] },
    { width: 420, height: 150 },
  );
  expect(scale).toBe(1);
  expect(layout.height).toBeLessThanOrEqual(150);
  expect(layout.sections[0].shapes.map(({ text }) => text)).toEqual(
    expect.arrayContaining(['n1–n3', 'n4', 'n5–n9']),
  );
});

it('shows a presented log’s terms alike with its notes and without them', () => {
  const rows = ['n1', 'n2', 'n3', 'n4', 'n5'].map((label) => ({
    label,
    cells: [{ text: 'x=a', details: ['term 2'] }],
  }));
  const logs = { diagrams: [{ kind: 'grid', columns: [{ label: '1' }], rows }] };
  const notes = ['nextIndex for n4 is 3: it has no entry 2, so the check fails.'];
  const counts = [300, 340, 380, 420, 460, 500].map((height) => {
    const space = { width: 410, height };
    const [page] = paginateFigure({ ...logs, notes }, space);
    expect(countCellLinesInHall(page, space)).toBe(countCellLinesInHall(logs, space));
    return countCellLinesInHall(page, space);
  });
  expect(new Set(counts)).toEqual(new Set([5, 10]));
});

const sequenceOf = (steps: readonly string[]) => ({
  kind: 'sequence' as const,
  lifelines: ['n1', 'n2', 'n3'].map((label) => ({ label, outages: [] })),
  steps,
  remainingPhases: [],
  arrows: [],
});

const textsOf = (figure: Figure, height: number): readonly string[] =>
  fitFigure(figure, { width: 437, height })
    .layout.sections.flatMap(({ shapes }) => shapes)
    .flatMap((shape) => (shape.kind === 'text' ? shape.text : []));

it('leaves out the messages below a table rather than squeeze them', () => {
  const figure = { ...table(3, 4), diagrams: [...table(3, 4).diagrams, sequenceOf(['state'])] };
  expect(textsOf(figure, 330)).toContain('state');
  expect(textsOf(figure, 210)).not.toContain('state');
});

it('widens a step whose title would take a third line from the lifelines', () => {
  const steps = ['request', 'pre-prepare', 'prepare', 'commit', 'reply (2 must match)'];
  const texts = textsOf({ title: 'Phases', diagrams: [sequenceOf(steps)] }, 210);
  expect(texts.filter((text) => /reply|must|match/.test(text))).toHaveLength(2);
});

const logsOf = (text: string, term: number) => ({
  notes: ['nextIndex for n4 is 3.'],
  diagrams: [
    {
      kind: 'grid',
      axis: 'index',
      log: '',
      columns: ['1', '2', '3'].map((label) => ({ label })),
      rows: ['n1', 'n2', 'n3', 'n4', 'n5'].map((label) => ({
        label,
        cells: [{ text, details: [`term ${term}`] }],
      })),
      legend: { outlined: 'not committed' },
    },
  ],
});

const firstCellOf = (figure: Figure, height: number): readonly string[] =>
  fitFigure(figure, { width: 437, height })
    .layout.sections[0].shapes.find(({ kind }) => kind === 'box')
    .lines.map(({ text }) => text);

it('gives up a log’s notes, then its legend, and then its second line, but never its terms', () => {
  const figure = logsOf('x=a', 2);
  expect(textsOf(figure, 260)).toEqual(expect.arrayContaining(['not committed', ...figure.notes]));
  expect(textsOf(figure, 230)).toContain('not committed');
  expect(textsOf(figure, 230)).not.toContain(figure.notes[0]);
  expect(textsOf(figure, 200)).not.toContain('not committed');
  expect(firstCellOf(figure, 200)).toEqual(['x=a', 'term 2']);
  expect(firstCellOf(figure, 150)).toEqual(['x=a t2']);
  for (let height = 60; height < 400; height += 7)
    expect(firstCellOf(logsOf('x=a value that is far too long', 123), height).at(-1)).toMatch(
      /123$/,
    );
});

it('wraps a legend that is wider than its figure', () => {
  const [grid] = logsOf('a', 1).diagrams;
  const legend = { outlined: 'on the preference list, but has no copy' };
  const { layout } = fitFigure(
    { diagrams: [{ ...grid, legend }] },
    { width: 410, height: 500 },
    true,
  );
  const lines = layout.sections[1].shapes.flatMap(({ text }) => text ?? []);
  expect(lines).toHaveLength(2);
  expect(lines.join(' ')).toBe(legend.outlined);
});
