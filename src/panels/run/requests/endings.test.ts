import { expect, it } from 'vitest';
import {
  captionOfStop,
  currentCaptionStop,
  formatAsPastSentence,
} from '../../../narration/index.ts';
import { shortenHistory } from '../../../narration/results.ts';
import { violationToMarkAt } from '../../../narration/violations.ts';
import { freePlayOf } from '../../../protocols/free-play.ts';
import { loadProtocol } from '../../../protocols/index.ts';
import { readRunnableFile } from '../../../scenario/files/read-file.ts';
import { networkFaultLabelOf } from '../../../session/network/network-tags.ts';
import { openFreePlay } from '../../../session/testing/open-free-play.ts';
import { historyEntriesOf } from '../../../session/view/request-rows.ts';
import { safetyLines } from '../../inspect/verdicts/summary.ts';
import { pageVerdictsOf } from '../../testing/page-verdicts.ts';
import { findSessionFaults } from '../../testing/session-faults.ts';

/** Presses Result after a script's last action, and returns what the page then shows. */
const resultOf = async (id: string, settings: string, ...script: string[]) => {
  const story = [`# Free play (ends 20 s)\non ${id}\nwith free-play, ${settings}`, ...script];
  const { protocol, scenario } = await readRunnableFile(story.join('\n'), loadProtocol);
  const atMicros = scenario.script.at(-1).atMicros + 1;
  const { run, session, settle } = await openFreePlay(protocol, undefined, scenario, atMicros);
  session.skipToEnding();
  settle();
  const stop = currentCaptionStop(run());
  const [{ headline, tone }] = safetyLines(pageVerdictsOf(run()), new Set());
  return {
    stop,
    run: run(),
    caption: captionOfStop(stop, run()),
    verdict: `${tone} ${headline}`,
    rows: historyEntriesOf(run()).map(({ detail, row, title }) =>
      row ? `${row.name}: ${row.label} (${row.tone})` : `${title}: ${detail}`,
    ),
  };
};

const CLIENTS = 'seed 42, c1 prefers n1, c2 prefers n2';

it('keeps acknowledged writes above the read that followed them, after a heal', async () => {
  const { rows } = await resultOf(
    'crdt',
    `nodes 3, ${CLIENTS}`,
    '1.5 s partition n1 n2 c1 | n3 c2, c1 add likes 1 to n1',
    '1.6 s c2 add likes 1 to n3',
    '1.7 s c1 get likes to n1',
    '1.8 s heal',
  );
  expect(rows.map((row) => row.split(/\W/)[0]).join()).toBe('Partition,add,add,read,Network');
});

it('lists a write between the crash and the restart that it was made between', async () => {
  const { rows } = await resultOf(
    'session-guarantees',
    `nodes 3, ${CLIENTS}`,
    '1.5 s crash n3',
    '2 s c1 put x=1 to n1',
    '4 s restart n3',
  );
  expect(rows.map((row) => row.split(':')[0])).toEqual(['n3 crashed', 'x=1', 'n3 restarted']);
});

it('names the stale leader, and not its first follower, as the server that is cut off', async () => {
  const { caption } = await resultOf(
    'raft',
    `nodes 9, ${CLIENTS}`,
    '1.5 s partition n1 n2 n3 n4 c1 | n5 n6 n7 n8 n9 c2',
    '3 s c1 put x=1 to n3',
  );
  expect(caption).toContain('n3 cannot reach');
});

it('keeps a write in a short table while its loss is the last action’s result', async () => {
  const script = ['1.5 s partition n3 c1 | n1 n2 n4 n5 c2', '3 s c1 put x=1 to n3', '5 s heal'];
  const namesAfter = async (...later: string[]) => {
    const { run } = await resultOf('raft', CLIENTS, ...script, ...later);
    return shortenHistory(historyEntriesOf(run), 1).map(({ row, title }) => row?.name ?? title);
  };
  expect(await namesAfter()).toEqual(['x=1', 'Network healed']);
  expect(await namesAfter('7 s crash n5')).toEqual(['n5 crashed']);
});

it('keeps the failed elections of a minority when the other side later uses their terms', async () => {
  const setup = ['raft', CLIENTS, '1.5 s partition n1 n2 n3 c1 c2 | n4 n5'] as const;
  const before = await resultOf(...setup);
  const after = await resultOf(...setup, `${before.run.nowMicros / 1e6} s crash n3`);
  expect(before.rows[1]).toMatch(/^Election failed \d+ times: terms 2 to/);
  expect(after.rows[1]).toBe(before.rows[1]);
});

const DEPOSED = [
  'primary-backup',
  `nodes 3, ${CLIENTS}, acknowledge "none"`,
  '1.5 s partition n1 c1 | n2 n3 c2',
  '1.77459 s c1 put x=1 to n1',
] as const;

it.each([
  [[], 'will be lost if n2 remains the primary', 'Will'],
  [['1.79621 s crash n2'], 'is lost if n3 takes over', 'May'],
  [['1.79621 s crash n2, crash n3'], 'returns and takes over', 'May'],
])('keeps Durability violated after %j, and states the condition', async (script, text, verb) => {
  const { caption, rows, verdict } = await resultOf(...DEPOSED, ...script);
  expect(caption).toContain(text);
  expect(rows).toContain(`x=1: ${verb} be lost (caution)`);
  expect(verdict).toBe('caution Allowed anomaly');
});

it('promises no loss while only a crashed server knows the new epoch', async () => {
  const { caption, rows, verdict } = await resultOf(
    'primary-backup',
    `nodes 3, ${CLIENTS}, acknowledge one, failover order`,
    '1.5 s partition n1 n3 c1 | n2 c2',
    '1.665608 s c1 put x=1 to n1',
    '1.763651 s crash n2',
  );
  expect(caption).toContain('x=1 is lost if n2 returns and takes over');
  expect(rows).toContain('x=1: May be lost (caution)');
  expect(verdict).toBe('good Safe');
});

it.each([{ acknowledge: 'none' }, { acknowledge: 'one', failover: 'order' }])(
  'keeps its views in agreement through long sessions that lose writes, with %j',
  async (mode) => {
    const protocol = await loadProtocol('primary-backup');
    const parameters = { ...freePlayOf(protocol).scenario.parameters, ...mode };
    expect((await findSessionFaults(protocol, 1, { parameters })).faults).toEqual([]);
  },
);

it.each([
  [
    'the other losses of a quorum',
    ['pbft', 'seed 7, nodes 4', '1 s link servers loss 0.3', '1.000002 s c1 put x=1 to n1'],
    /“PRE-PREPARE 1: x=1” to n4 and \d+ other messages were lost, so/,
  ],
  [
    'the loss that kept the generals at home',
    [
      'two-generals',
      'seed 17143, nodes 2, dawn 300 ms, latency 20 ms to 40 ms',
      '420 ms link servers loss 0.4',
      '420.002 ms c1 put order=attack to n1',
    ],
    /^Neither general attacked.*changed the result: a healthy network gives “Both attack”/,
  ],
  [
    'the time to the last replica of gossip',
    ['gossip', 'seed 3', '1 s link servers loss 0.3', '1.000002 s c1 put x=1 to n1'],
    /carried the update to the last server within \d+ ms/,
  ],
  [
    'a healthy time that no earlier late message has slowed',
    [
      'abd',
      CLIENTS,
      '1.565086 s link servers extra-delay 200 ms',
      '1.565088 s c1 get x to n1',
      '2.043967 s c1 put x=2 to n1',
    ],
    /instead of [5-7]\d ms/,
  ],
  [
    'a returning server’s obstacle, and not an older write',
    [
      'multi-paxos',
      CLIENTS,
      '1.5 s c1 put x=1 to n5',
      '1.547765 s pause n1',
      '1.547767 s partition n1 n5 c1 | n2 n3 n4 c2',
      '1.77189 s c2 put x=2 to n3',
      '1.9 s resume n1',
    ],
    /^n1 does not catch up.*because it cannot reach n2, n3 and n4\.$/,
  ],
])('ends on %s', async (_, [id, settings, ...script], ending) => {
  expect((await resultOf(id, settings, ...script)).caption).toMatch(ending);
});

it('names the earlier transaction whose COMMIT is resent beside an abort', async () => {
  const { stop } = await resultOf(
    'two-phase-commit',
    `nodes 4, ${CLIENTS}, attempts 1, timeout 2 s`,
    '1.5 s c1 transaction b=1 c=1 d=1 to n1',
    '1.552257 s partition n1 c1 | n2 n3 n4 c2',
    '1.735166 s c1 transaction b=2 c=2 d=2 to n1',
  );
  expect(stop.text).toMatch(
    /is aborted.*resending COMMIT for the earlier transaction b=1 c=1 d=1,/,
  );
});

it.each([
  ['plumtree', 'nodes 9', '1 ms link servers loss 0.3, c1 broadcast(value) A to n1'],
  ['send-to-all', 'nodes 3', '1 s cut n1>n3, c1 put x=1 to n1'],
  ['two-generals', 'nodes 2, chain 2', '420 ms cut n2>n1, c1 put order=attack to n1'],
])('gives the row and the verdict of %s one colour', async (id, settings, action) => {
  const { rows, verdict } = await resultOf(id, settings, action);
  expect([rows.at(-1), verdict]).toEqual([
    expect.stringMatching(/\(caution\)$/),
    expect.stringMatching(/^caution/),
  ]);
});

it.each([
  [[], true, 'caution Expected violation'],
  [['without leases/fencing'], false, 'bad Violated'],
])('shows two lease holders in amber only with fencing (%j)', async (rules, isMild, line) => {
  const { run, verdict } = await resultOf(
    'leases',
    'two-workers, seed 42, latency 8 ms to 14 ms',
    ...rules,
    '1 s c1 put x=1 to n3',
    '1.06 s pause n3, c2 put x=2 to n4',
    '2.643578 s resume n3',
  );
  expect([violationToMarkAt(run).isMild, verdict]).toEqual([isMild, line]);
});

it('dates a passing condition without “for now”', async () => {
  const { caption, stop } = await resultOf('raft', CLIENTS, '1.5 s link servers loss 0.8');
  expect(caption).toContain('For now');
  expect(formatAsPastSentence(stop, caption)).toMatch(/^Earlier, at [^:]*: (?!.*For now)[A-Zn]/);
});

it.each(['n1>n2', 'n2>n1'])('tags a link that is lossy only as %s', async (link) => {
  const { run } = await resultOf('abd', CLIENTS, `1 s link ${link} loss 30%`);
  expect(networkFaultLabelOf(run, true).text).toMatch(/^n\d – n\d: 30%/);
});
