import type { Protocol } from '../../../kit/internal.ts';
import type { Conformance } from '../../testing/conformance.ts';
import { storyRun } from '../../testing/scenario-runs.ts';

const story = (method: string, ...steps: readonly string[]): string =>
  [
    '# Steps in turn (ends 1 s)',
    `with textbook, method ${method}`,
    ...steps.map((step, index) => `${50 * (index + 1)} ms ${step}`),
  ].join('\n');

const LOST_UPDATE = ['c1 read x', 'c2 write x=2', 'c2 commit', 'c1 write x=1', 'c1 commit'];
const READ_SKEW = ['c1 read x', 'c2 write x=2', 'c2 commit', 'c1 read x', 'c1 commit'];
const WRITE_SKEW = [
  'c1 read x',
  'c2 read y',
  'c1 write y=1',
  'c2 write x=2',
  'c1 commit',
  'c2 commit',
];

const playing = (text: string) => (protocol: Protocol) => storyRun(protocol, text);

/** Adjustments to the shared protocol tests. */
export const conformance: Conformance = {
  regressionSeeds: { copies: [277_769_379], identity: [55_021], remedies: [61_159_127] },
  violations: {
    'concurrency-control/no-read-skew': playing(story('none', ...READ_SKEW)),
    'concurrency-control/no-lost-updates': playing(story('read-committed', ...LOST_UPDATE)),
    'concurrency-control/serializability': playing(story('first-updater-wins', ...WRITE_SKEW)),
  },
  rareLines: [
    story('first-updater-wins', ...LOST_UPDATE),
    story('timestamp-ordering', ...READ_SKEW),
  ],
};
