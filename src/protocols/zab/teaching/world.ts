import type { FreePlayExperiment } from '../../../kit/internal.ts';
import { AROUND_THE_WORLD, locate, millisOf } from '../../families/stores/distances.ts';
import type { Server } from '../algorithm/state.ts';

/** The question about distances. The user compares its answers by switching sync on. */
export const worldExperiment: FreePlayExperiment<Server> = {
  id: 'read-in-tokyo',
  title: 'Read in Tokyo',
  question: 'Is a local read fast, or fresh?',
  prediction: {
    question: 'What does c2 get from the server in Tokyo?',
    options: [
      'The new value, at once',
      'The new value, after asking Dublin',
      'The old value, at once',
    ],
    correctIndex: 2,
  },
  placement: AROUND_THE_WORLD,
  scene:
    'c1 in Virginia has just been told that x=tea is saved, and c2 in Tokyo reads x at once. The leader is in Dublin.',
  setup: ['c1 put x=tea', { sent: 'reply' }, 'c2 get x'],
  answer({ requests: [write, read], servers }) {
    if (write?.operation.kind !== 'put' || read?.result?.kind !== 'value' || !read.answeredBy)
      return null;
    const server = `the server in ${locate(AROUND_THE_WORLD, read.answeredBy)}`;
    const isFresh = read.result.value === write.operation.value;
    const result = `The read took ${millisOf(read)} ms and was ${isFresh ? 'fresh' : 'stale'}`;
    const delivered = servers.find(({ id }) => id === read.answeredBy)?.state.delivered ?? 0;
    // The stage shows the end of the run, and no longer the copy that was read.
    const hasCaughtUp = !isFresh && servers.every(({ state }) => state.delivered <= delivered);
    return servers.some(({ state }) => state.self.parameters.syncBeforeRead)
      ? {
          kind: 'synced-read',
          value: read.result.value,
          text: `${result}: ${server} first made a round trip to its leader. That still does not guarantee linearizability, because a deposed leader can answer a sync.`,
        }
      : {
          kind: 'local-read',
          value: read.result.value,
          harm: isFresh ? null : 'damage',
          text: `${result}: ${server} answered from its own copy${isFresh ? '' : ', before COMMIT arrived'}.${hasCaughtUp ? ' It has caught up since.' : ''} A sync before each read trades speed for freshness.`,
        };
  },
  expects: { stops: ['serve-read'], answer: 'local-read', replies: ['ok', 'none'] },
};
