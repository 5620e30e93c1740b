import { citing, defineParameters, defineRules, integerParameter } from '../../kit/internal.ts';
import { queueResendParameter } from '../families/causal/queues.ts';

export const cite = citing(
  'Min Shen, Ajay Kshemkalyani and Ta-yuan Hsu, Causal Consistency for Geo-Replicated Cloud Storage under Partial Replication, 2015',
);

export const parameters = defineParameters({
  copies: integerParameter({
    label: 'Copies per key',
    explanation:
      'The number of sites that store each key. With at least as many copies as sites, replication is full.',
    default: 2,
    range: [1, 9],
  }),
  resend: queueResendParameter(),
});

/** The rules that a scenario can switch off. */
export const rules = defineRules('partial-replication', cite, {
  'wait-for-column': {
    title: 'Wait for the site’s column',
    section: 'Full-Track',
    claim:
      'A site applies an update only after the earlier updates that the matrix says were sent to it. Otherwise it can store an effect without its cause.',
  },
  'count-per-destination': {
    title: 'Count updates per destination',
    section: 'Full-Track',
    claim:
      'A write increments only the counters of the sites that store its key. With one counter per sender, a site waits forever for updates that went elsewhere.',
  },
  'merge-on-read': {
    title: 'Merge the matrix on reading',
    section: 'Full-Track',
    claim:
      'A client adds the matrix of each value that it reads to its own. Otherwise its later writes do not depend on that value.',
  },
  'read-waits': {
    title: 'Wait for the reader’s past',
    section: 'Full-Track, adapted',
    claim:
      'A replica serves a read only after applying its column of the reader’s matrix. Otherwise a remote read can miss a write that the reader knows of.',
  },
});
