import { citing, defineParameters, defineRules, integerParameter } from '../../kit/internal.ts';
import { queueResendParameter } from '../families/causal/queues.ts';

export const cite = citing({
  paper:
    'Sérgio Almeida, João Leitão and Luís Rodrigues, ChainReaction: a Causal+ Consistent Datastore based on Chain Replication, 2013',
  url: 'https://doi.org/10.1145/2465351.2465361',
});

export const parameters = defineParameters({
  chainLength: integerParameter({
    label: 'Chain length',
    explanation:
      'The number of servers that store each key in a data centre, or all of them if it has fewer.',
    default: 3,
    range: [1, 9],
  }),
  k: integerParameter({
    label: 'Copies before the reply (k)',
    explanation:
      'The server at this position in the chain acknowledges a write, or the tail if the chain is shorter.',
    default: 2,
    range: [1, 9],
  }),
  dataCentres: integerParameter({
    label: 'Data centres',
    explanation:
      'The servers are divided in order among this many data centres, each with its own chains.',
    default: 1,
    range: [1, 3],
  }),
  resend: queueResendParameter(),
});

/** The rules that a scenario can switch off. */
export const rules = defineRules('chain-reaction', cite, {
  'read-up-to-index': {
    title: 'Read from the known prefix',
    section: 'reads',
    claim:
      'A client reads only between the head and its chain index. A server further down may lack a version that the client has seen.',
  },
  'wait-for-dependencies': {
    title: 'Wait for stable dependencies',
    section: 'writes',
    claim:
      'A write starts only after its dependencies have reached their tails. Otherwise another client can read it and then miss a dependency.',
  },
  'k-before-answer': {
    title: 'Reply after k copies',
    section: 'writes',
    claim:
      'A write is acknowledged by the k-th server of its chain. If the head replies, one failure can take the only copy.',
  },
  'check-remote': {
    title: 'Check writes from other data centres',
    section: 'geo-replication',
    claim:
      'A head holds a remote write until its dependencies are stable in the local data centre. Otherwise it can appear before them.',
  },
  'converge-by-version': {
    title: 'Resolve conflicts by version',
    section: 'geo-replication',
    claim:
      'Every server keeps the highest version of a key. If each keeps the last to arrive, data centres can differ forever.',
  },
});
