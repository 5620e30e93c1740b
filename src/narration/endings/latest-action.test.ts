import { describe, expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { Run } from '../../sim/run/run.ts';
import { parseStory } from '../../story/parse-story.ts';
import { vocabularyOf } from '../../story/vocabulary.ts';
import { listRunStops, loadNarrator, narratedOutcomesOf } from '../index.ts';
import { resultWordOf } from '../model/report.ts';
import { headlineOf } from './headline.ts';
import { requestFatesAtEnding } from './rows.ts';

const play = async (id: string, settings: string, ...lines: readonly string[]) => {
  const protocol = await loadProtocol(id);
  const text = ['# Trial (ends 20 s)', `with free-play, ${settings}`, ...lines].join('\n');
  const { scenario } = parseStory(text, vocabularyOf(protocol)).story;
  await loadNarrator(protocol);
  const run = Run.start(protocol, scenario);
  run.advanceTo(scenario.untilMicros);
  const stops = listRunStops(run);
  const endings = stops.filter(({ ending }) => ending).map(headlineOf);
  return {
    run,
    stops,
    endings,
    ending: endings.at(-1),
    action: stops.findLast(({ action }) => action).text,
  };
};

const CHAIN = 'four-in-a-row, seed 42, c1 prefers n1, c2 prefers n3';

describe('an ending', () => {
  it('explains a condition in full after each action', async () => {
    const { endings } = await play(
      'multi-master',
      'nodes 3',
      '1 s crash n1',
      '2 s disk n2 latency 5 ms',
    );
    for (const index of [-2, -1]) expect(endings.at(index)).toContain('no failover is needed');
  });

  it('says that writes have stopped, although the condition has the same words', async () => {
    const lines = ['1.5 s crash n5', '2 s c1 put x=1 to n1', '2.5 s crash n2'];
    const { ending } = await play('chain-replication', CHAIN, ...lines);
    expect(ending).toMatch(/^Without the master n5.* the cluster is unavailable/);
  });

  it('tells a returning server, and not an older write that it has received', async () => {
    const lines = ['1 s crash n1', '2 s c1 put x=1 to n3', '3 s restart n1'];
    const { ending } = await play('raft', 'seed 42, nodes 5', ...lines);
    expect(ending).toContain('n1 has caught up');
    expect(ending).not.toContain('Your write');
  });

  it('leaves a standing condition out of a refusal', async () => {
    const { endings } = await play(
      'two-phase-commit',
      'seed 42, nodes 4, c1 prefers n1, c2 prefers n2, attempts 1, timeout 2 s',
      '1.5 s c1 transaction b=1 c=1 d=1 to n1',
      '1.552257 s partition n1 c1 | n2 n3 n4 c2',
      '1.735166 s c1 transaction b=2 c=2 d=2 to n1',
    );
    expect(endings.at(-2)).toContain('keeps resending');
    expect(endings.at(-1)).toMatch(/^Your transaction b=2.* is aborted[^.]*\.$/);
  });

  it('gives no final word to a write whose client still retries', async () => {
    const { run, stops } = await play(
      'primary-backup',
      'seed 42, nodes 3, c1 prefers n1, c2 prefers n2',
      '1.8 s c2 put x=1 to n1',
      '1.808 s partition n1 c1 | n2 n3 c2',
      '2.108 s c1 put x=2 to n1',
      '3.108 s c1 put x=3 to n1',
      '3.208 s c1 put x=4 to n1',
      '3.238 s c1 put x=5 to n1',
      '3.338 s crash n2',
      '8.30832 s heal, restart n2',
    );
    const fates = stops
      .flatMap(requestFatesAtEnding)
      .filter(({ request }) => request.operation.value === '4');
    expect(fates.map(resultWordOf)).toEqual(['needs a retry', 'committed']);
    const marks = narratedOutcomesOf(run).filter(({ kind }) => kind === 'discarded');
    expect(marks.map(({ label }) => label)).toEqual(['copies of 3 writes discarded']);
  });

  it('says “for now” of Raft’s present leader, and not of a past event', async () => {
    const runs = await Promise.all(
      [1, 5].map((seed) =>
        play('raft', `seed ${seed}, timeout 150 ms`, '1 s link servers extra-delay 120 ms'),
      ),
    );
    const endings = runs.map(({ ending }) => ending).join(' ');
    expect(endings).toMatch(/For now, n\d leads term/);
    expect(endings).not.toContain('For now, another');
  });

  it.each(['destroy', 'crash'])(
    'does not say “for now” after “%s” of a majority',
    async (fault) => {
      const { stops } = await play(
        'raft',
        'nodes 3',
        `1 s ${fault} n1, ${fault} n2, link servers loss 30%`,
      );
      expect(stops.at(-1).ending.allClaims.at(-1).harm).toBe('blocked');
      expect(stops.at(-1).text).not.toContain('For now');
    },
  );

  it('marks a block that luck can end as qualified', async () => {
    const { stops } = await play('raft', 'nodes 5', '1 s link servers loss 95%');
    const { text, unqualifiedText } = stops.at(-1).ending.allClaims.at(-1);
    expect(text).toMatch(/^For now, there is no leader/);
    expect(unqualifiedText).toMatch(/^There is no leader/);
  });
});

describe('a cut link', () => {
  it.each(['n1', 'n3'])('leaves PBFT without a quorum once %s has crashed', async (node) => {
    const { action, ending } = await play(
      'pbft',
      'nodes 4',
      `1 s crash ${node}`,
      '2 s cut n2>n4, cut n4>n2',
    );
    expect(action).toBe(
      'Links cut: n2 – n4. With 3 of 4 servers, the cluster is only partly connected.',
    );
    expect(ending).toContain('n2 and n4 cannot reach a quorum of 3');
  });

  it.each([
    ['n2>n1', /is committed.*acknowledgements cannot return/],
    ['n5>n2', /is committed.*The master still hears n2/],
    ['n1>n2', /stays broken.*not committed/],
  ])('stops only what travels %s in a chain', async (link, expected) => {
    const { ending } = await play(
      'chain-replication',
      CHAIN,
      `1.5 s cut ${link}`,
      '1.6 s c1 put x=1 to n1',
    );
    expect(ending).toMatch(expected);
  });
});

it('counts a master’s removals where there are no elections', async () => {
  const { stops } = await play(
    'chain-replication',
    CHAIN,
    '1.5 s link servers extra-delay 200 ms',
    '4.587039 s c1 put x=1 to n1',
  );
  const text = stops.map(headlineOf).join(' ');
  expect(text).toContain('the master has removed a server from the chain 3 times');
  expect(text).not.toContain('election');
});

describe('the actions of one instant', () => {
  it.each([
    [
      'link servers loss 30%, link servers extra-delay 200 ms, heal fully',
      /^The network heals\. All[^.]*\.$/,
    ],
    ['pause n1, resume n1', /^n1 resumes\./],
    ['crash n1, restart n1', /^n1 crashes\. n1 restarts/],
    ['cut n1>n2, cut n1>n3, mend n1>n3', /^Links cut: n1 → n2\. /],
    [
      'link n1>n2 loss 10%, link n1>n3 loss 20%, link n1>n2 loss 50%',
      /^[^.]*n3 now has 20 % loss\.[^.]*n2 now has 50 % loss\.$/,
    ],
    [
      'partition n1 n2 | n3 c1, c1 put x=1 to n1, heal',
      /^c1 asks n1 to write x=1\. The network heals\./,
    ],
  ])('“%s” are told by their net effect', async (actions, expected) => {
    expect((await play('abd', 'nodes 3', `1 s ${actions}`)).action).toMatch(expected);
  });

  it('count the messages that a cancelled partition has destroyed', async () => {
    const { action } = await play(
      'raft',
      'by-hand, nodes 3',
      '1 s campaign n1',
      '1.005 s isolate n1, heal',
    );
    expect(action).toMatch(/^The network heals\..* 2 messages were lost in a brief cut\.$/);
  });
});

describe('a schedule by hand', () => {
  const START = ['1 s campaign n2', '1.5 s cut n2>n1, c1 put x=1 to n2', '1.7 s crash n2, heal'];

  it('does not say that the longest log lacks data', async () => {
    const { ending } = await play('raft', 'by-hand, nodes 3', ...START, '2 s restart n2');
    expect(ending).toContain('n2 lacks no data, but does not know how much of it is committed.');
  });

  it('says why an election has failed', async () => {
    const { ending } = await play('raft', 'by-hand, nodes 3', ...START, '2 s campaign n1');
    expect(ending).toContain('Election failed: n1 was refused for its older log.');
  });
});
