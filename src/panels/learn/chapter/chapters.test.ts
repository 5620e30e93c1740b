import { describe, expect, it } from 'vitest';
import { readComparison } from '../../../compare/table/address.ts';
import { readChallengeAddress } from '../../../course/challenges/address.ts';
import { loadBlocks, loadFigureRun } from '../../../course/chapters/embeds.ts';
import { figureStops } from '../../../course/chapters/figure-stops.ts';
import { textAddressOf, textIds } from '../../../course/chapters/library.ts';
import { loadItem } from '../../../course/load-course.ts';
import { verdictOf } from '../../../protocols/testing/scenario-runs.ts';
import { matchAnswer } from '../../../scenario/stories/run-question.ts';
import { Run } from '../../../sim/run/run.ts';
import { readQuestion } from '../../../story/stop-words.ts';
import { Reader, tokenize } from '../../../story/tokens.ts';
import { loadChapter } from './load-chapter.ts';

const proseOf = ({ parts }) =>
  parts
    .map(
      (part) =>
        part.token?.raw ??
        [
          part.caption,
          part.question,
          part.answer,
          ...(part.options ?? []).map(({ feedback, text }) => `${text} ${feedback}`),
        ].join(' '),
    )
    .join('\n');

describe.each(textIds)('the chapter %s', (id) => {
  const load = () => loadChapter(`#/chapter/${id}`);
  const partsOf = async (kind) => (await load()).parts.filter((part) => part.kind === kind);

  it('has figures, pseudocode or a widget, questions of both kinds, a summary and references', async () => {
    const kinds = (await load()).parts.map(({ kind }) => kind);
    expect(kinds).toEqual(expect.arrayContaining(['figure', 'question', 'explain']));
    expect(kinds.includes('algorithm') || kinds.includes('widget')).toBe(true);
    const titles = (await partsOf('section')).map(({ title }) => title);
    expect(titles).toContain('Summary');
    expect(titles.at(-1)).toBe('References');
  });

  it('has figures that run as expected, and quotes their values correctly', async () => {
    const prose = proseOf(await load());
    for (const part of await partsOf('figure')) {
      const where = `line ${part.line}`;
      const figure = await loadFigureRun(part).catch((error) =>
        expect.unreachable(`${where}: ${error.message}`),
      );
      const { played, protocol } = figure;
      expect(() => figureStops(figure, part), where).not.toThrow();
      for (const { query, value } of part.facts) {
        const { answer } = readQuestion(new Reader(tokenize(`"" ${query}`)));
        expect(matchAnswer(protocol, played, answer, []).answer, `${where}: ${query}`).toBe(value);
        if (/\d/.test(value))
          expect(prose, `${where}: the text does not quote it`).toContain(value.split('=').at(-1));
      }
      if (part.source.kind !== 'story') continue;
      const run = Run.start(protocol, played);
      run.advanceTo(played.untilMicros);
      for (const { holds, verdict } of played.expectations ?? [])
        expect(verdictOf(run, verdict), `${where}: ${verdict}`).toBe(holds);
    }
  });

  it('names blocks of pseudocode that exist', async () => {
    for (const part of await partsOf('algorithm'))
      expect((await loadBlocks(part)).length).toBeGreaterThan(0);
  });

  it('has links that open', async () => {
    for (const [, link] of proseOf(await load()).matchAll(/\]\((#\/[^)]+)\)/g)) {
      const [path, query] = link.split('?');
      if (link.startsWith('#/chapter/')) {
        const anchors = (await loadChapter(path)).parts.map(({ anchor }) => anchor);
        if (query) expect(anchors, link).toContain(new URLSearchParams(query).get('section'));
      } else if (link.startsWith('#/challenge/'))
        expect(await readChallengeAddress(link), link).toHaveProperty('protocol');
      else if (link.startsWith('#/compare/'))
        expect(readComparison(link), link).toHaveProperty('order');
      // The diagram editor is a page, not an item. Its browser test opens this address.
      else if (link !== '#/course/diagram')
        await expect(loadItem({ link, title: '' }), link).resolves.toHaveProperty('address');
    }
  });
});

it('opens a released link to the Raft chapter’s incidents in the chapter on replication', () => {
  expect(textAddressOf('#/chapter/raft?section=real-incidents')).toBe('#/chapter/replication');
});

it.each([
  'joint-consensus',
  'zab-and-primary-order',
  'zookeeper',
  'locks-leases-and-fencing',
  'many-groups-multi-raft',
])('a released link to the section %s still finds it', async (section) => {
  const { parts } = await loadChapter(
    textAddressOf(`#/chapter/reconfiguration?section=${section}`),
  );
  expect(parts.map(({ anchor }) => anchor)).toContain(section);
});
