import { describe, expect, it } from 'vitest';
import { runCheck } from '../../cli/testing/run-check.ts';
import { precedesInRealTime } from '../history.ts';
import { readHistory } from '../recorded/read-history.ts';

/** Returns the operations, and how the write and the read are ordered. */
const reading = (text) => {
  const { history, implied } = readHistory(text, null);
  const write = history.find(({ operation }) => operation.kind === 'put');
  const read = history.find(({ operation }) => operation.kind === 'get');
  const order = precedesInRealTime(write, read) ? '<' : precedesInRealTime(read, write) ? '>' : '~';
  return `${implied.labels.toSorted().reverse().join(' ')} ${order}`;
};

describe('a read that overlaps the write', () => {
  it.each([
    'P1: |--W(x)1------------------|\nP2:              |--R(x)0--|',
    'P1: [  W(x)1              ]\nP2:              [ R(x)0 ]',
    'P1: | W(x)1               |\nP2:              | R(x)0 |',
    'P1: <--W(x)1-------------->\nP2:              <--R(x)0-->',
    'P1: |<-W(x)1------------->|\nP2:              |<-R(x)0->|',
    'P1: (==W(x)1==============)\nP2:              (==R(x)0==)',
    'P1: ├──W(x)1──────────────┤\nP2:              ├──R(x)0──┤',
    'P1: |__W(x)1______________|\nP2:              |__R(x)0__|',
    'P1: o--W(x)1--------------o\nP2:              o--R(x)0--o',
    'P1: --W(x)1----------------\nP2:              --R(x)0--',
    'P1 ---[W(x)1-------------]------->\nP2 -------------[R(x)0]---------->',
    'A --|--write(x,1)-------------|--->\nB -------------------|--read(x)--> 0--|--->',
    'P1: |--W(x,1)----------| ok\nP2:              |--R(x)--| → 0',
    'P1: |--W(x)1--...\nP2:              |--R(x)0--|',
    '     W(x)1\nP1: |--------------------|\n                  R(x)0\nP2:              |------|',
    'P1:  W(x)1\n    |--------------------|\nP2:               R(x)0\n                 |------|',
    'P1: W(x)1\n    ---------------------\nP2:              R(x)0\n                 -------',
    'P1: |------------------| W(x)1\nP2:     |----| R(x)0',
    'P1:\t|--W(x)1-----------------|\nP2:\t\t\t|--R(x)0--|',
    'time ------------------------->\nP1: |--W(x)1--------------|\nP2:              |--R(x)0--|\n    0    5    10',
    'P1: W(x)1 [0, 10]\nP2:                  R(x)0 [2, 4]',
    'P1: (1-9) W(x)1\nP2: R(x)0 from 2 to 3',
    'P1:\t         \twrite(x,1)\nP2:\t\tR(x)0',
    'P1 & \\multicolumn{2}{c|}{$W(x)1$} \\\\\nP2 & & $R(x)0$ \\\\',
    'process,operation,start,end\nP1,"write(x,1)",0,10\nP2,read(x)=0,2,4',
    'Client;Op;Key;Value;Start (ms);End (ms)\nA;write;x;1;0,5;10\nB;read;x;0;2;4',
    'P1,W(x)1,0,10\nP2,R(x)0,2,4',
    '| P1 | P2 |\n|---|---|\n| W(x)1 | R(x)0 |',
    'P1         P2\nW(x)1      R(x)0',
    'P1 | W(x)1\nP2 | R(x)0',
    '|-Wx1------------|\n         |-Rx0-|',
    '>C1: |--Wx1----------|\n>C2:         |--Rx0--|',
    'A: --|x.write(1)          |---->\nB: ---------------| x.read(0) |->',
    '| Process | History |\n|--|--|\n| Alice | W(x)1 |\n| Bob | R(x)0 |',
  ])('%j', (text) => expect(reading(text)).toBe('W(x)1 R(x)0 ~'));
});

describe('a read after the write', () => {
  it.each([
    'P1: |--W(x)1--|\nP2:             |-------R(x)0--|',
    'P1: ---W(x)1------------------>\nP2: -------------R(x)0-------->',
    'P1:  W(x)1\n----------------------\nP2:         R(x)0\n----------------------',
    'P1:\twrite(x,1)\t\nP2:\t\tread(x)=0',
    '\tt1\tt2\nP1\twrite(x,1)\t\nP2\t\tread(x)=0\nP3\t\t',
    'History 1\nP1: W(x)1\nP2:       R(x)0',
    'H1: a stale read\n=====\n\nP1 W(x)1\nP2       R(x)0\n\nIs R(x)0 allowed?',
    '# History 1\nAll variables are initially 0.\n- **P1**: W(x)1\n- **P2**:       R(x)0 // stale',
    '---\ntitle: Quiz\n---\nConsider this:\n```text\n• P₁:\u00a0W(x)1\n• P₂:       R(x)0\n```',
    '> Client A - write x = 1\n> Client B -              read x → 0',
    '1. P1: W(x)1\n2. P2: R(x)0',
    't=1 P1: x := 1\nt=2 P2: reads 0 from x',
    'P1: W(x)1; P2: R(x)0',
    'w1(x)1 r2(x)0',
    'Alice writes 1 to x\nBob reads 0 from x',
    '| | t1 | t2 |\n|---|:-:|---|\n| P1 | `W(x)1` | - |\n| P2 | - | `R(x)0` |',
    'Process | 1 | 2\n--- | --- | ---\nP1 | W(x)1 |\nP2 | | R(x)0',
    'P1: | W(x)1 |       |\nP2: |       | R(x)0 |',
    '+----+-------+-------+\n| P1 | W(x)1 |       |\n+----+-------+-------+\n| P2 |       | R(x)0 |\n+----+-------+-------+',
    '┌────┬───────┬───────┐\n│ P1 │ W(x)1 │       │\n├────┼───────┼───────┤\n│ P2 │       │ R(x)0 │\n└────┴───────┴───────┘',
    'Quiz 3,,\n,,\nprocess,t1,t2\nP1,W(x,1),\nP2,,"R(x,0)"',
    'P1;W(x)1;\nP2;;R(x)0',
    '\\begin{table}[h]\n\\centering\n\\begin{tabular}{l|p{2cm}l}\n\\hline\n$P_1$: & $W(x)1$ & \\\\ \\hline\n$P_{2}$: & & $\\mathrm{R}(x) \\to 0$ \\\\\n\\end{tabular}\n\\caption{A history}\n\\end{table}',
    'Time\tP1\tP2\n1\tW(x)1\t\n2\t\tR(x)0',
    'Alice\tBob\nW(x)1\n\tR(x)0',
    'P1,P2\nW(x)1,\n,R(x)0',
    'P1         P2\nW(x)1\n           R(x)0',
    '| Step | Process | Operation | Result |\n|-|-|-|-|\n| 1 | A | write(x, 1) | ok |\n| 2 | B | read(x) | 0 |',
    'process,operation\nAlice,W(x)1\nBob,R(x)0',
  ])('%j', (text) => expect(reading(text)).toBe('W(x)1 R(x)0 <'));
});

it('takes the processes from the subscripts if the name is the history’s', () => {
  expect(readHistory('H1 = w1[x=1] r2[x=0]', null).history.map(({ id }) => id)).toEqual([
    'P1#1',
    'P2#1',
  ]);
});

it.each([
  ['P1: W(X)1 R(x)1', 'X and x are different registers'],
  ['P1: W2(x)1', 'the subscript in P1’s W2(x)1 is ignored'],
  ['process,op,start,note\nP1,W(x)1,0,slow', 'the column "note" is ignored'],
  ['process,op,start\nP1,W(x)1,0', 'each operation ends when it starts'],
  ['P1: --W(x)1------\nP2: --------R(x)0', 'the dashes are read as time lines'],
])('says what it decided about %j', (text, notice) => {
  expect(runCheck(['h'], () => text).error).toContain(notice);
});

it.each([
  ['initially 0\nA: W(x)1 W(x)0\nB: R(x)0 R(x)1 R(x)0', /^causal: holds/],
  ['initially 0\nA: W(x)0 W(x)1\nB: R(x)1 R(x)0', /^causal: violated\n.*read x = 0.* no choice/],
  ['A: W(x)1 W(x)2 W(x)1\nB: R(x)2 R(x)1', /^causal: holds/],
  ['A: W(x)1 W(x)2 W(x)1\nB: R(x)2 R(x)1 R(x)2', /^causal: violated/],
])('tries every write that a read of a repeated value may have seen: %j', (text, verdict) => {
  const { out } = runCheck(['h', '--criterion', 'causal'], () => text);
  expect(out).toMatch(verdict);
  expect(out).not.toMatch(/\\u001f|delete/);
});

it('prints the intervals that it read, and reports what it left out', () => {
  const text = 'History 1\nP1: [W(x)1             ]\nP2:          [R(x)0]   [R(x)1]';
  expect(runCheck(['h'], () => text)).toEqual({
    exitStatus: 0,
    out: expect.stringContaining(
      ['  read as:', '    P1: |-W(x)1-------|', '    P2: |-R(x)0-| |-R(x)1-|\n'].join('\n'),
    ),
    error: expect.stringMatching(
      /"History 1" is taken as a title.*line 1[\s\S]*from the bars[\s\S]*ends just where P2’s R\(x\)1 starts/,
    ),
  });
});

it.each([
  ['A: write(1)\nB:          read() -> 0', 1],
  ['A: cas(x,0,1)=true\nB:                 cas(x,0,2) -> false R(x)1', 0],
  ['A: cas(x,0,1)=true\nB: cas(x,0,2)=true', 1],
  ['Assume that x is initially 5.\nA: R(x)5', 0],
  ['Assumption: all variables originally hold the value 0.\nA: R(x)0 W(x)1 W(x)0', 0],
  ['A: --|r.write(1)|--|r.write(2)|->\nB: ------------------------------|r.read(1)|->', 1],
  ['x = y = 5\nA: R(x)5 R(y)5', 0],
  ['A: |--W(x)1--|--R(x)0--|', 1],
  ['A: W(x)1 ------> R(x)1\nB:         R(x)0', 1],
  ['A: |--W(x)1--|  R(x)1  |--W(x)2--|\nB:            [R(x)2]', 1],
])('judges %j', (text, exitStatus) => {
  expect(runCheck(['h'], () => text)).toMatchObject({ exitStatus });
});

it.each([
  ['P1: |--W(x)1--\nP2: R(x)0', /^h:1: the bar of "W\(x\)1" is not closed/],
  ['P1: |--W(x)1--R(x)1--|', /^h:1: the bar of "W\(x\)1" is not closed/],
  ['P1: W(x)1\nP2: R(x)0--]', /^h:2: the "]" in column 12/],
  ['P1: W(x)1\nP2: |----|', /^h:2: the bars "\|----\|" do not have one operation each/],
  ['P1: W(x)1 [0,5]\nP1: R(x)1 [3,9]', /^h:2: P1’s R\(x\)1 starts before its W\(x\)1 ends/],
  ['P1: W(x)1 [0,5]\nP2: R(x)1', /^h:2: "P2: R\(x\)1" needs one interval/],
  ['P1: W(x)1 [5,2]', /^h:1: an operation cannot start at 5 and end at 2/],
  ['P1: W(x)1\nP2: R(x) Wx2', /^h:2: cannot read "R\(x\)"; give the value that the read returned/],
  ['P1: W(x)1\nP2: R(x)=?', /^h:2: cannot read "R\(x\)"/],
  ['Alice: W(x)1 maybe\nBob: R(x)1', /^h:1: cannot read "maybe"/],
  ['Alice: Q(x)1\nBob: R(x)1', /^h:1: cannot read "Q\(x\)"/],
  ['P1: enq(1)\nP2: deq()=1', /^h:1: cannot read "enq\(1\)"; this notation has writes/],
  ['P1: W(x)1\nP2: R(0)', /^h:2: "R\(0\)" names no register/],
  ['process,op,start,end\nP1,W(x)1,0,3\nTotal,,0,3', /^h:3: "Total,,0,3" has no operation/],
  ['P1,Wx,\nP2,,R(x)0', /^h:1: cannot read "Wx"/],
  ['P1,W(x)1,...\nP2,,R(x)0', /^h:1: "..." does not extend an operation/],
  ['P1,W(x)1,\nP2,oops,R(x)0', /^h:2: cannot read "oops"/],
  ['process,op,start,end\nP1,W(x)1,soon,3', /^h:2: "soon" is not a time/],
  ['P1: W(x)1\n\n# History 2\nP1: R(x)0', /^h:3: cannot read "# History 2" inside the history/],
  ['Dear class', /^h:1: no operations: cannot read "Dear class"; write a history as in "P1:/],
])('refuses %j with one error', (text, error) => {
  const report = runCheck(['h'], () => text);
  expect(report).toMatchObject({ exitStatus: 2, error: expect.stringMatching(error) });
  expect(report.error.trimEnd()).not.toContain('\n');
});

it('points out that operations in one column overlap, and how to order them', () => {
  const notesOf = (text: string) => readHistory(text, null).implied.notes;
  expect(notesOf('T1: w(x=1)\nT2: r(x=null)')).toEqual([
    expect.stringContaining('number the lines'),
  ]);
  expect(notesOf('T1: w(x=1)\nT2:         r(x=null)')).toEqual([]);
  expect(runCheck(['h'], () => '1. T1: w(x=1)\n2. T2: r(x=null)').exitStatus).toBe(1);
});

it.each([
  ['|- put(x, 1) -|\n       |- get(x) -> 1 -|', 'P1 P2'],
  ['|<- W(x)1 ->|\n  |<- R(x)1 ->|', 'P1 P2'],
  ['|= W(x)1 =|\n  |= R(x)1 =|', 'P1 P2'],
  ['| W(x)1 |\n    | R(x)1 |', 'P1 P2'],
  ['|- W(x)1 ...\n   |- R(x)1 -|', 'P1 P2'],
  ['|- W(x)1 -| |- R(x)1 -|', 'P1 P1'],
  ['| W(x)1 | R(x)1 |', 'P1 P1'],
  ['W(x)1 R(x)1', 'P1 P1'],
  ['W(x)1\tR(x)1', 'P1 P1'],
  ['put(x, 1), get(x) -> 1', 'P1 P1'],
])('reads %j, which names no process', (text, clients) => {
  const { history } = readHistory(text, null);
  expect(history.map(({ client }) => client).join(' ')).toBe(clients);
  expect(runCheck(['h'], () => text).exitStatus).toBe(0);
});
