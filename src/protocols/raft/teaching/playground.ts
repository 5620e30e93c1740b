import { milliseconds, type Protocol, seconds } from '../../../kit/internal.ts';
import { storyWords } from './story-words.ts';

const workload = {
  everyMicros: [milliseconds(350), milliseconds(650)],
  keys: ['x', 'y'],
  operations: ['put', 'put', 'get'],
} as const;

/** The story from which free play is derived. It is data, so that the home page starts without the story parser. */
export const playground: Protocol['scenarios'][number] = {
  id: 'playground',
  summary:
    'Five healthy servers and two clients. Crash servers or partition the network and see how Raft responds.',
  opensAtMicros: milliseconds(1_500),
  scenario: {
    protocol: 'raft',
    title: 'A running cluster',
    seed: 42,
    nodes: 5,
    clients: [{ workload }, { workload }],
    clientSettings: { timeoutMicros: milliseconds(150) },
    script: [],
    untilMicros: seconds(3_600),
    expectations: [...(storyWords.safe ?? []), 'raft/leader-elected', 'raft/entry-committed'].map(
      (verdict) => ({ verdict, holds: true }),
    ),
    story: 'playground',
  },
};
