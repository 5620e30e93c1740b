import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { decodeText } from './decode-text.ts';
import { fileProblemText, readRunnableFile } from './read-file.ts';

const numRuns = Number(process.env['QUORATE_SEEDS'] ?? 100);

const read = async (text: string) => {
  const result = await readRunnableFile(text, loadProtocol);
  if (result.kind === 'problem') throw new Error(fileProblemText(result.problem));
  return { ...result.details, scenario: result.scenario };
};

/** Reads lines as a story, which runs on Raft unless they name a protocol. */
const readLines = (lines: string) =>
  read(`# Draft (ends 6 h)\n${lines}${/^(on|protocol)\b/im.test(lines) ? '' : '\non raft'}`);

/** Each row is a standard form followed by other ways to write it. */
const settings = [
  [
    'with nodes 3',
    'With nodes 3',
    'With nodes 3.',
    'with 3 nodes',
    'with N=3',
    'With three servers',
    'Nodes: 3',
    '3 nodes',
    'with nodes = 3,',
    '- with nodes 3',
    'with nodes 3 // small',
  ],
  [
    'with seed 7, clients 2',
    'with seed=7 clients=2',
    'With seed 7 and 2 clients',
    'with seed: 7; clients: 2',
    'Seed 7\nClients 2',
  ],
  [
    'with latency 8 ms to 14 ms',
    'with latency 8-14 ms',
    'with latency 8–14ms',
    'with latency 8 to 14 milliseconds',
    'with latency 8ms..14ms',
    'with Latency 8000 μs - 14 MS',
    'with latency 8 ms–14 ms',
  ],
  ['with loss 0.007', 'with loss 0.7%', 'with 0.7 % loss', 'with loss 0,007', 'with loss .007'],
  ['with preVote on, reads lease', 'With prevote, Reads Lease', 'with pre-vote=true, reads=lease'],
  [
    'with heartbeatInterval 40 ms',
    'with heartbeat interval 40 msec',
    'With heartbeat interval 40 ms.',
  ],
  ['with noOpOnElection off', 'without noOpOnElection'],
  [
    'without raft/one-vote-a-term',
    'Without raft/one-vote-a-term',
    'Without one-vote-a-term.',
    'Without one vote a term',
    'without the one-vote-a-term rule',
  ],
  [
    'with c1 put get on x Y every 1 s',
    'with C1 write read ON x Y Every 1 s',
    'with c1 writes and reads x and Y every 1 second',
    'with c1 put, get on x, Y every 1s',
  ],
  [
    'with regions east n1 n2 | west n3 within 1 ms to 2 ms between 40 ms to 50 ms',
    'with regions east n1 n2, west n3',
    'with region East: n1, n2\nwith region West: n3',
    'with regions east n1 n2 west n3',
  ],
  [
    'expect raft/election-safety, not linearizable',
    'Expect election safety and linearizability violated',
  ],
];
const events = [
  [
    '1.5 s crash n2 n3',
    '1.5 s kill n2 and n3',
    '1,5 s Crash N2, N3',
    'At 1.5 seconds, crash nodes n2-n3',
    '1 s 500 ms: crash node 2, and node 3.',
    't=1500ms crash S2; crash S3',
    'crash n2 n3 at 1.5 s',
    '• 1.5 s – n2 and n3 crash',
    '1.5 s n2 crashes, n3 fails # both',
    '1.5 s crash n2 then crash n3',
  ],
  ['2 s restart n1 n2 n3', '2 s recover n1, n2 and n3', '1. 2 s restart n1..n3'],
  [
    '3 s partition n1 n2 | n3',
    '3 s part n1,n2|n3',
    '3 s partition {n1, n2} {n3}',
    '3 s partition [n1,n2] | [n3]',
    '3 s split n1 and n2 from n3',
    '3 s partition n1 n2 / n3',
    '3 s partition (n1 n2), (n3)',
    '3 s partition into {n1, n2} and {n3}',
  ],
  [
    '4 s cut n1>n2 n2<>n3',
    '4 s cut n1 -> n2, n2 <-> n3',
    '4 s cut N1→N2 and cut the link between n2 and n3',
  ],
  ['5 s heal n1>n2, heal', '5 s mend n1>n2, heal the partition'],
  [
    '6 s c1 put X=Seven to leader',
    "6 s C1 Write X='Seven' to Primary",
    '6 s write X = ‘Seven’ at the leader',
    '6 s client 1 writes X=„Seven“ via leader',
  ],
  ["7 s c2 get x to c1's-server", '7 s c2 reads x from c1’s server'],
  [
    '8 s delay timeoutNow from n1 to n2 by 1 s',
    '8 s delay the next timeoutNow message n1>n2 for 1 sec',
  ],
  [
    '9 s "It’s the nodes’ café."',
    '9 s “It’s the nodes’ café.”',
    '9 s ‘It’s the nodes’ café.’',
    '9 s caption « It’s the nodes’ café. »',
  ],
  [
    '10 s "A"\nhighlight n1, n2\nquestion "Who?" option 1\n- "B" -> "Yes"\n- "C" -> "No"',
    '10 s "A"\nPoints at N1 and N2\nAsk “Who?” answer 1\n– “B” → “Yes”\n•\t“C” –> “No”',
    '10 s "A"\npoints n1 n2\nQuestion: "Who?" Option 1\na) "B" => "Yes"\n* "C"->"No"',
  ],
  ['330 min heal', '5 h 30 min heal', '5h30min heal', '5.5 hours heal'],
];
const others = [
  [
    'on 2pc\n1 s c1 transaction x=1 y=2',
    'on 2pc\n1 s transaction x=1, y=2',
    'on 2pc\n1 s client txn x=1 and y=2',
  ],
  ['with loss 0.05, latency 10 ms', 'with packet loss 5%, delay 10ms'],
  ['1 s cut n1<>n2', '1 s cut n1 n2', '1 s n1 is isolated from n2'],
  [
    '1 s "Who?"\nask "Who?" leader 1\n- n1 -> a\n- n2 -> b',
    '1 s question "Who?" leader 1\n- n1 -> a\n- n2 -> b',
  ],
  ['on pbft', 'On PBFT', 'Protocol: PBFT', 'On PBFT.'],
  ['on three-phase-commit', 'on 3pc', 'On Three-Phase Commit', 'on 3-phase commit'],
  ['on raft\nwith nodes 3', 'On Raft with 3 nodes', 'on raft, 3 nodes'],
  ['on two-generals\nwith nodes 2', 'on two generals'],
  ['on dynamo\nwith N 3, R 1, W 1', 'on Dynamo\nwith N=3 r=1 and W=1', 'On Dynamo\nN=3, R=1, W=1'],
  [
    'on pbft\n1 s byzantine n1 as silent',
    'on pbft\n1 s betray N1 Silent',
    'on pbft\n1 s make n1 byzantine as silent',
  ],
  [
    'with nodes 3\n1 s restart n1 n2 n3',
    '1 s restart all\nwith nodes 3',
    'with nodes 3\n1 s restart all nodes',
  ],
  ['1 s isolate n1 from n2 n3 n4 n5', '1 s isolate n1', '1 s disconnect n1 from the rest'],
  ['1 s partition leader', '1 s isolate the leader', '1 s partition primary | rest'],
  ['with c1 prefers n1, clients 2\n1 s c2 get x', 'with c1 prefers n1\n1 s c2 get x'],
  ['1 s heal', '# phase 2\n1 s heal', '# setup: nothing yet\n1 s heal'],
];

describe('a first draft', () => {
  const pairs = [...settings, ...events, ...others].flatMap(([standard = '', ...forms]) =>
    forms.map((form) => [form, standard] as const),
  );
  it.each(pairs)('reads %j as %j', async (form, standard) => {
    expect(await readLines(form)).toEqual(await readLines(standard));
  });

  it.each([
    'With three nodes, one may fail.',
    'With 5 servers, 2 may fail.',
    'Without a majority nothing commits',
    'With N=3, R=2 and W=2 every read sees the last write.',
    'Expect a split vote.',
    'With 3 nodes, 1 crashes.',
    'At 1 s the leader crashes.',
    'n1 crashes at 1 s.',
    'n1 crashes at 1 s',
    'Leader crashes at 1 s',
    'Question 3 of the exam',
    'Nodes n1 and n2 crash.',
    'Clients retry.',
    'Disks fail',
    'First election',
    'End of term',
    'Point taken',
    'With one leader.',
  ])('keeps %j as the description', async (summary) => {
    expect(await readLines(summary)).toEqual({ ...(await readLines('')), summary });
  });

  it.each([
    ['With nodse 3', 'Did you mean "nodes"?'],
    ['With nodes 3, sed 4.', 'Did you mean "seed"?'],
    ['With three nodes and prevoting', 'Unknown setting'],
    ['Without one vote', 'put it in quotes'],
    ['1 s c1 reads x.', 'part of the key'],
    ['1 s revive n1', '"restart"'],
    ['Wiht nodes 3', 'Did you mean "with"?'],
    ['With a seed of 7', 'put it in quotes'],
    ['Without one-vote-per-term', 'Did you mean "raft/one-vote-a-term"?'],
    ['On Rfat', 'Did you mean "raft"?'],
    ['1 s partiton n1', 'Did you mean "partition"?'],
    ['1 s crash laeder', 'Did you mean "leader"?'],
    ['1 s drop requestVotes', 'Did you mean "requestVote"?'],
    ['1,500 ms heal', 'Write 1500 or 1.500'],
    ['1 s partition n1 n2, n3 n4', 'which side'],
    ['1 s partition n1 and n2', 'which side'],
    ['1 s crash n1 for 2 s', 'later line'],
    ['1 s add n6', /founders.*administer members/],
    [
      'with leases on\nwithout raft/none\n1 s explode n1\n2 s crash n9\nexpect nothing',
      /^Line 2: .*\nLine 3: .*\nLine 4: .*\nLine 5: .*\nLine 6: .*$/,
    ],
    ['with batchSize 0\nwith nodes 99\nwith reads quickly', /^Line 2: .*\nLine 3: .*\nLine 4: .*$/],
  ])('refuses %j and names the cause', async (lines, message) => {
    await expect(readLines(lines)).rejects.toThrow(message);
  });
});

describe('a story file', () => {
  const rows = [
    [
      '# draft: Café (opens 1 s, ends 6 h)',
      '# draft: (opens 1 s, ends 6 h) Café',
      '## draft: Café (Opens at 1s; Ends at 6 hours)',
    ],
    ['A description.'],
    ['on raft', 'On Raft'],
    ...settings,
    ...events,
  ];
  const anyForm = fc
    .tuple(...rows.map((forms) => fc.constantFrom(...forms)))
    .map((lines) => lines.join('\n'));

  it('gives the same story in any mix of spellings, wrappers and encodings', async () => {
    const clean = await read(rows.map(([standard]) => standard).join('\n'));
    expect(clean).toMatchObject({
      id: 'draft',
      summary: 'A description.',
      opensAtMicros: 1_000_000,
    });
    const wrappers = fc.subarray<(text: string) => string>([
      (text) => text.replace(/^./gm, (first) => first.toUpperCase()),
      (text) => text.replaceAll('\n', ' \n\n\u00a0\t'),
      (text) => `// A comment\n# Another\n${text}`,
      (text) => `# Week 3\nTry this:\n\`\`\`story\n${text}\n\`\`\`\nHave fun!`,
      (text) => text.replaceAll('\n', '\r\n'),
      (text) => `\ufeff${text}`,
    ]);
    await fc.assert(
      fc.asyncProperty(anyForm, wrappers, async (text, changes) => {
        const bytes = Buffer.from(changes.reduce((changed, change) => change(changed), text));
        expect(await read(decodeText(bytes))).toEqual(clean);
      }),
      { numRuns },
    );
  });

  it('is read or refused by line, whatever is cut from it or pasted into it', async () => {
    const words = [
      ...new Set(rows.flat().join(' ').split(' ')),
      '\n',
      'constructor',
      '__proto__',
      '{',
      '1e999',
    ];
    const edit = fc.tuple(
      fc.nat(300),
      fc.nat(3),
      fc.oneof(fc.constantFrom(...words), fc.string({ unit: 'binary' })),
    );
    await fc.assert(
      fc.asyncProperty(anyForm, fc.array(edit, { minLength: 1 }), async (story, edits) => {
        const text = edits
          .reduce(
            (all, [at, count, word]) => all.toSpliced(at % all.length, count, word),
            story.split(' '),
          )
          .join(' ');
        const result = await readRunnableFile(text, loadProtocol);
        if (result.kind === 'scenario') return;
        expect(result.problem.sentence).not.toBe('');
        for (const { line, sentence } of result.problem.mistakes ?? []) {
          expect(line).toBeLessThanOrEqual(text.split(/[\r\n]/).length);
          expect(sentence).not.toMatch(/\n|undefined|NaN/);
        }
      }),
      { numRuns },
    );
  });
});
