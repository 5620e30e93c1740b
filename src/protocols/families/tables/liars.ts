import type { TableLevel, TablePlot, TableQuestion } from '../../../kit/internal.ts';
import { byCount, may, must } from './axes.ts';

/** Servers by liars. `proof` says why 3f + 1 servers are enough, and `step` is the phase that shows it. */
export const liars = (
  rows: readonly TableLevel[],
  plot: Omit<Extract<TablePlot, { kind: 'liars' }>, 'kind'>,
  proof: string,
  step: string,
): TableQuestion => ({
  id: 'liars',
  words: ['How many', 'servers may lie'],
  scene:
    'The liars try several attacks, with and without the server that gets the request. A cell shows the worst result.',
  plot: { kind: 'liars', ...plot },
  rows,
  heading: 'Liars',
  columns: byCount(2),
  theory({ count, servers }) {
    const bound = `With f = ${count}, the algorithm needs 3f + 1 = ${3 * count + 1} servers`;
    return servers > 3 * count
      ? must('done', `${bound}, and it has ${servers}. ${proof}`, step)
      : may(
          `${bound}, but it has only ${servers}. Nothing is guaranteed, and a run that ends well is lucky.`,
          'violated',
          'blocked',
        );
  },
});
