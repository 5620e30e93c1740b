import { expect, it } from 'vitest';
import { loadBlocks } from '../../../course/chapters/embeds.ts';
import { textIds } from '../../../course/chapters/library.ts';
import { formatListing } from '../../../kit/algorithm/format.ts';
import { Run } from '../../../sim/run/run.ts';
import { loadChapter } from './load-chapter.ts';
import { loadFigure } from './load-figure.ts';
import { formatStaticFiguresAsHtml, renderStaticFigure } from './testing/stills.tsx';

/** Draws a figure's diagram at its last stop, with that stop's caption. */
const drawFigure = async (part) => {
  const { run: loaded, stops, tab } = await loadFigure(part);
  const stop = stops.at(-1);
  const run = Run.start(loaded.protocol, loaded.played, { monitors: false });
  run.advanceTo(stop.atMicros);
  return (
    <>
      {await renderStaticFigure(run, tab)}
      <p>{stop.text}</p>
    </>
  );
};

// The build does not simulate, so its plain pages read these files. Rewrite them with `vitest -u`.
it.each(textIds)('the still figures of the chapter %s are current', async (id) => {
  const stills = [];
  for (const part of (await loadChapter(`#/chapter/${id}`)).parts) {
    if (part.kind === 'figure') stills.push(await drawFigure(part));
    if (part.kind === 'algorithm') stills.push(<pre>{formatListing(await loadBlocks(part))}</pre>);
  }
  await expect(formatStaticFiguresAsHtml(stills)).toMatchFileSnapshot(
    `../../../course/chapters/stills/${id}.txt`,
  );
});
