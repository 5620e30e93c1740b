import { expect, it } from 'vitest';
import { textIds } from '../../../course/chapters/library.ts';
import { loadChapter } from './load-chapter.ts';
import { loadFigure, openFigure } from './load-figure.ts';

it.each(textIds)('every figure in the chapter %s ends on its last caption’s frame', async (id) => {
  for (const part of (await loadChapter(`#/chapter/${id}`)).parts) {
    if (part.kind !== 'figure') continue;
    const where = `line ${part.line}`;
    const figure = await loadFigure(part);
    const { controls, stops } = figure;
    // The printed steps are those that the text below the figure describes. A later step can contradict it.
    if (part.caption !== '' && part.printed.length > 0)
      expect(part.printed.at(-1), where).toBe(stops.length);
    const { player } = await openFigure(
      figure,
      part,
      controls.map(({ initial }) => initial),
    );
    player.playTo(stops.length - 1);
    while (player.store.getState().isMoving) player.frame(100);
    const [{ session }] = player.sides;
    await expect
      .poll(
        () => {
          player.frame(100);
          return session.shownMicros();
        },
        { message: where },
      )
      .toBe(stops.at(-1).atMicros);
  }
});
