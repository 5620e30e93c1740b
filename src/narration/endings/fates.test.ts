import { expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { storyRun } from '../../protocols/testing/scenario-runs.ts';
import { endingOfLastAction } from '../episodes/load-narrator.ts';
import { headlineOf } from './headline.ts';
import { requestFatesAtEnding, toRequestResultRow } from './rows.ts';

it.each([
  ...['state', 'operations'].flatMap((propagation) =>
    [
      ['add likes 5', 'add likes 3'],
      ['add likes 1', 'add likes 1'],
      ['add likes 2', 'add likes 7'],
      ['insert cart=tea', 'insert cart=milk'],
      ['put x=a', 'put y=b'],
    ].map(([first, second]) => ({
      name: `“${second}” under a reused tag reaches no other replica by ${propagation}`,
      id: 'crdt',
      story: `with nodes 3, propagation ${propagation}\n100 ms c1 ${first} to n1\n1 s crash n1\n1.1 s wipe n1, isolate n1\n1.2 s restart n1\n1.3 s c1 ${second} to n1`,
      rows: ['caution Partly replicated', 'bad Lost'],
      headline: /is lost to n2 and n3, because n1 lost its disk/,
    })),
  ),
  {
    name: 'a write that replicas receive and ignore overwrites nothing',
    id: 'abd',
    story:
      'with nodes 3, resend 60 s\nchange latest-timestamp to "ts[k]"\n0 ms partition n1\n1 ms c1 put x=1 to n3\n1 s heal, c2 put x=2 to n1',
    rows: ['good Stored', 'bad Discarded'],
    headline: /n2 and n3 received it and kept the older x=1/,
  },
  {
    name: 'a lock is granted although its client has given up',
    id: 'mutual-exclusion',
    story:
      'with nodes 3, timeout 200 ms, attempts 1\n10 ms crash n1\n20 ms c1 lock to n2\n1 s restart n1',
    rows: ['good Granted'],
    headline: /n2 got the lock for c1/,
  },
  {
    name: 'an add to a 2P-Set after its remove is discarded',
    id: 'crdt',
    story:
      'with nodes 2, setType twoPhase\n100 ms c1 insert cart=milk to n1\n300 ms c1 remove cart=milk to n1\n500 ms c1 insert cart=milk to n1',
    rows: ['good Overwritten', 'good Replicated', 'bad Discarded'],
    headline: /a two-phase set can never add/,
  },
  {
    name: 'concurrent versions are named as siblings',
    id: 'crdt',
    story: 'with nodes 2, registerType mv\n100 ms c1 put x=1 to n1, c2 put x=2 to n2',
    rows: ['good Replicated', 'good Replicated'],
    headline: /as siblings/,
  },
  {
    name: 'writes that replicas execute in different orders are not a success',
    id: 'send-to-all',
    story: 'with nodes 3\n1 s c1 put x=1 to n1, c2 put x=2 to n3',
    rows: ['bad Out of order', 'bad Out of order'],
    headline: /The value of x is/,
  },
  {
    name: 'a transaction that its coordinator forgets before any shard prepares is aborted',
    id: 'spanner',
    story:
      'with nodes 3\n50 ms crash n2\n100 ms c1 transaction b=1 to n1\n150 ms crash n1\n160 ms partition c1 | n1 n2 n3\n200 ms restart n1',
    rows: ['neutral Aborted'],
    headline: /logged no decision/,
  },
  {
    name: 'an acknowledged write shares the fate of its transaction',
    id: 'concurrency-control',
    story: 'with nodes 3\n100 ms c1 write x=1\n300 ms c2 write y=2\n500 ms c1 abort',
    rows: ['neutral Rolled back', 'good Uncommitted', 'neutral Aborted'],
    headline: /T1 is aborted/,
  },
  {
    name: 'a headline says that every holder of a write is down',
    id: 'chain-replication',
    story: 'with nodes 3\n500 ms c1 put x=1 to n1\n1 s crash n1 n2',
    rows: ['caution Committed'],
    headline: /only at servers that are down/,
  },
  {
    name: 'a read is stale although its protocol reports no reads',
    id: 'raft',
    story:
      'with free-play, seed 42, clients 2, reads index\nwithout raft/confirm-leadership\n500 ms c1 put x=1\n800 ms partition n3 c2 | n1 n2 n4 n5 c1\n1.5 s c1 put x=2 to n1\n1.9 s c2 get x to n3',
    rows: ['good Committed', 'good Committed', 'bad Stale'],
    headline: /missed the acknowledged write x=2/,
  },
  {
    name: 'a cache’s stale read has its reason',
    id: 'cache-consistency',
    story:
      'with free-play, method expiry\n100 ms c1 put x=1 to n3\n300 ms c1 get x to n2\n360 ms c2 put x=2 to n3\n430 ms c1 get x to n2',
    rows: ['good Overwritten', 'good Answered', 'good Stored', 'bad Stale'],
    headline: /n2 answered from its own copy/,
  },
  {
    name: 'a write that is only queued at a crashed site is at risk',
    id: 'partial-replication',
    story: 'with free-play\n100 ms isolate n3\n200 ms c1 put x=1 to n3\n400 ms crash n3',
    rows: ['caution Not replicated'],
    headline: /only at servers that are down/,
  },
  {
    name: 'a write with one copy is not replicated',
    id: 'dynamo',
    story: 'with free-play, nodes 5, quorum strict\n1 s crash n2 n3 n5\n1.5 s c1 put x=1 to n1',
    rows: ['neutral Partly replicated'],
    headline: /^There is no quorum/,
  },
  {
    name: 'lasting harm comes before a request without a reply',
    id: 'viewstamped-replication',
    story: 'with free-play, nodes 3\n500 ms crash n1 n2\n1 s restart n1 n2\n1.5 s c1 get x',
    rows: ['caution Not served'],
    headline: /^[^.]*stuck for good/,
  },
])('$name', async ({ headline, id, rows, story }) => {
  const protocol = await loadProtocol(id);
  const ending = await endingOfLastAction(storyRun(protocol, `# (ends 2 s)\n${story}`));
  const shown = requestFatesAtEnding(ending).map((fate) =>
    toRequestResultRow(protocol, fate, () => false),
  );
  expect(shown.map(({ label, tone }) => `${tone} ${label}`)).toEqual(rows);
  expect(headlineOf(ending)).toMatch(headline);
});
