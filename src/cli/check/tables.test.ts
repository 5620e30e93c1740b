import { describe, expect, it } from 'vitest';
import { detectFileKind } from '../../scenario/files/file-kind.ts';
import { runCheck } from '../testing/run-check.ts';

const check = (text: string, ...args: string[]) => runCheck(['h', ...args], () => text);
const printed = (text: string, ...args: string[]): string => {
  const { error, out } = check(text, ...args);
  return out || error;
};

describe('a table of a schedule', () => {
  it.each([
    '| time | t1 | t2 | t3 |\n|---|---|---|---|\n| T1 | R(A) | | W(A) |\n| T2 | | W(A) | |',
    'time  t1    t2    t3\nT1    R(A)        W(A)\nT2          W(A)',
    'T1\tT2\nR(A)\n        W(A)\nW(A)',
    'T1\t\tT2\nread(A)\nA := A + 1\twrite(A)\nwrite(A)',
    'Time,T1,T2\n1,R(A),\n3,W(A),\n2,,W(A)',
    'T1 | T2\nRead A |\n | Write A\nWrite A |',
    'T1;T2\nRead A;\n;Write A\nWrite A;',
    'T1 | T2\nR(A) | --\n-- | W(A)\nW(A) | --',
    '\\begin{tabular}{l|l}\n$T_1$ & $T_2$ \\\\ \\hline\n\\texttt{read}($A$) & \\\\\n$A := A - 50$ & \\\\\n & \\textbf{write\\_item}($A$) \\\\\n\\texttt{write}($A$) & \\\\\n\\end{tabular}\n\\caption{Lost}',
    'step,transaction,operation,item\n1,T1,R,A\n2,T2,W,A\n3,T1,W,A',
    'txn,op,item,value\n1,read,A,5\n2,write,A,6\n1,write,A,7',
    'Time  Transaction  Step     Stored value\n1     T1           Read A   35\n2     T2           Write A  5\n3     T1           Write A  135',
    'Transaction A | Time | Transaction B\nRETRIEVE A | t1 | -\n- | t2 | UPDATE A\nUPDATE A | t3 | -',
    'T1\tT2\nREAD(A,t)\n\ts := s*3\n\tWRITE(A,s)\nWRITE(A,t)',
    'Time Transaction Operation\n1 T1 R(A)\n2 T2 W(A)\n3 T1 W(A)',
    'T1,T2,node\nR(A),,n1\n,W(A),n2\nW(A),,n1',
    'T1,read,A\nT2,write,A\nT1,write,A',
    'Step | Operation\n1 | r1(A)\n2 | w2(A)\n3 | w1(A)',
    'S.No | T1 | T2\n1 | R(A) |\n2 | | W(A)\n3 | W(A) |',
    '| # | T1 | T2 |\n| 1. | R(A) | |\n| 2. | | W(A) |\n| 3. | W(A) | |',
    'Time | T1 | T2 | Notes\nt=1 | R(A) | | T1 reads 5\nt=2 | | W(A) |\nt=3 | W(A) | | lost: T2’s write',
    'T1 | T2\na = read(A) |\n | A := A + 1; write(A)\nA = a * 1.1<br>write(A) |',
    '"Lost update" again\n"T1","T2"\n"R(A)",""\n"","W(A)"\n"W(A)",""',
    'T1,T2\n"read_item(A);\nA := A - N;",\n,write_item(A);\nwrite_item(A);,',
    'T1          T2          A\n                        25\nREAD(A,t)\nt := t+100\n            WRITE(A,s)  50\nWRITE(A,t)              125',
    'Transaction T | Transaction U\nbal = A.getBalance() |\n | A.setBalance(5)\nA.setBalance(bal*1.1) |',
    'Schedule 3, with a lost update\n\nT1 (transfer),T2 (audit)\nR(A),\n,W(A)\nW(A),\nIs it serializable, and why?',
    '     T1       T2\n1    R(A)\n2             W(A)\n3    W(A)',
    '    T1            T2\nread_item(A)\n             write_item(A)\nwrite_item(A)',
    '╔══════╦══════╗\n║ T₁   ║ T₂   ║\n╠══════╬══════╣\n║ R(A) ║      ║\n║      ║ W(A) ║\n║ W(A) ║      ║\n╚══════╩══════╝',
    'T1:\tR(A)\t\tW(A)\nT2:\t\tW(A)',
    'Transactions T1, T2 run.\nT1: R(A), W(A)\nT2: W(A)\n\nT1 | T2\nR(A) |\n | W(A)\nW(A) |\n(5 marks)',
    'T1 | T2\n*read*(A) |\n | **write**(A)\n`write`(A) |',
    'T1,R(A),,W(A)\nT2,,W(A),',
    'T1\tR(A)\nT2\tW(A)\nT1\tW(A)',
    'Consider T1, T2, T3\nr1(A), w2(A), w1(A)',
    'Time | T1 | T2\nT1 | R(A) |\nT2 | | W(A)\nT3 | W(A) |',
    'T1 | T2\nread_lock(A) |\nread(A) |\nunlock(A) |\n | Lock-X(A)\n | write(A)\nwrite_lock(A) |\nWAIT | unlock(A)\nwrite(A) |',
  ])('reads %j', (text) => {
    expect(printed(text).replace(/ (?:[sx]l|u)\d\(A\)/g, '')).toContain(
      'read as: r1(A) w2(A) w1(A)\n',
    );
    expect(detectFileKind(text)).toBe('history');
  });

  it('reads SQL statements about single rows', () => {
    const text =
      'Session A | Session B\nbegin_transaction | BEGIN;\nSELECT a, b FROM acct WHERE id = 1; |\n | UPDATE acct SET a = a + 1 WHERE id = 1;\nCOMMIT; |';
    expect(printed(text)).toContain('b1 b2 r1(acct_1) r2(acct_1) w2(acct_1) c1');
  });

  it.each([
    ['T1\tT2\nR(A)\n    W(A)\nW(A)', /^h:3: "W\(A\)" stands between/],
    ['time | T1 | T2\n12:59 | W(A) |\n1:01 | | W(A)', /before or after/],
    ['T1 | T2 | Notes\nR(A) | |\n | W(A) |\n | | T2 aborts', /column of notes/],
    ['T1 T2\nR(A)\nW(A)\nW(A)', /"T2" has no steps/],
    ['T1\tT2\nR(A)\n\tW(A)\nWrte A', /^h:4: cannot read "Wrte".*column 1/],
    ['T1 | T2\nR(A) |\n | W(A)\nW(A) |\nThen T2 aborts.', /^h:5: /],
    ['T1 | T2\nR(A) |\n | W(A)\n | | W(A)', /^h:4: "W\(A\)" is in a column without/],
    ['T1 | T2\nr2(A) |\n | w2(A)', /listed under "T1"/],
    ['T1 | T2\nR(A) |\nW(A) | W(A)', /^h:3: .* their order matters/],
    ['T1 | T2 | T1 | T2\nR(A) | | | W(A)', /appears twice/],
    ['T1 | T2\nR(A) |\n | A = 5\nR(A) |', /could be a write/],
    ['T1 | T2\nSELECT * FROM t WHERE a > 1 |\n | COMMIT', /cannot tell which rows/],
    ['Time | T1 | T2\nT1 | | R(A)\nT2 | W(A) |', /down or to the right/],
    ['H: r1(x0) r1(y0) r2(x0) r2(y0) w1(x1) w2(y2) c1 c2', /multiversion/],
    ['T1: R(A)      W(A)\nT2:      W(A)\n\nT1: R(A)\nT2:      W(A)', /already has a row/],
    ['r1(x) w2(x) '.repeat(400_000), /up to 100000 characters/],
  ])('gives no verdict on text %#', (text, error) => expect(printed(text)).toMatch(error));

  it('judges steps that share a row only by the criteria on which all orders agree', () => {
    const text = 'T1 | T2\nW(A) |\n | R(A)\ncommit | commit';
    expect(check(text).exitStatus).toBe(0);
    expect(check(text, '--criterion', 'recoverable').exitStatus).toBe(2);
  });
});

it.each([
  ['(a) r1(X) w1(X) w2(X)', '(b) r1(X) w2(X) w1(X)'],
  ['1. r1(X) w1(X) w2(X)', '2. r1(X) w2(X) w1(X)'],
  ['a. r1(X); w1(X); w2(X);', 'b. r1(X); w2(X); w1(X);'],
  ['T1: r1(X) w1(X)\nT2: w2(X)\nS1: r1(X), w1(X), w2(X)', 'S2 = r1(X), w2(X),\n  w1(X)'],
  ['T1 | T2\nR(X) |\n | W(X)\n', 'T1 | T2\nR(X) |\n | W(X)\nW(X) |'],
  ['## Schedule A\nT1: R(X)\nT2:      W(X)', '## Schedule B\nT1: R(X)      W(X)\nT2:      W(X)'],
])('gives %j and %j a verdict each', (...texts) => {
  const text = texts.join('\n');
  expect(printed(text)).toMatch(/: holds[\s\S]*: violated/);
  expect(JSON.parse(check(text, '--json').out).schedules).toHaveLength(2);
});

it.each([
  ['sl1(x) r1(x) xl1(x) w1(x) c1 xl2(x) w2(x) u2(x)', /locking: holds/],
  ['xl1(x) xl2(x) w1(x) u1(x) w2(x)', /locking: holds/],
  ['l1(x) r1(x) u1(x) l1(y) w1(y)', /T1 locks y after it has released its lock on x/],
  ['l1(x) u1(x) l1(y)', /T1 locks y after/],
  ['sl1(x) w1(x)', /holds no exclusive lock on x/],
  ['sl1(x) xl2(x) w2(x)', /T1 holds a conflicting lock/],
  ['r1(x) c1', /needs lock steps/],
])('judges %j for two-phase locking', (text, verdict) => {
  expect(printed(text, '--criterion', 'two-phase-locking')).toMatch(verdict);
});

describe('a table of a history', () => {
  const table = (heading: string, write: string, read: string): string =>
    `process,op,key,value,${heading}\nP1,write,x,1,${write}\nP2,read,x,0,${read}`;

  it.each([
    ['start,end', '100 ms,900 ms', '1.2 s,1.5 s', /violated/],
    ['start (ms),end (s)', '100,0.9', '800,1', /holds/],
    ['start,end', '0,1700000000.000000001', '1700000000.000000002,2e9', /violated/],
    [
      'start,end',
      '2024-02-29T23:59:58Z,2024-02-29T23:59:59Z',
      '2024-03-01 00:00:00,2024-03-01 00:00:01',
      /violated/,
    ],
    ['start_ms,end_ms', '5E-01,10', '2,4', /holds/],
    ['Request sent,Reply received at', '0,10', '2,4', /holds/],
    ['call,return', '0,10', '2,4', /holds/],
    ['start,duration', '5,3', '7,1', /holds/],
    ['interval', '[0, 5]', '2-3', /holds/],
    ['start,end,status', '0,1,timeout', '2,4,ok', /holds/],
    ['start,end,result', '0,1,fail', '2,4,ok', /holds/],
    ['start,end,notes', '0,1,', '2,4,the initial value is 0', /violated/],
    ['start,end', '800,900', '"1,200","1,300"', /^h:3: the comma in "1,200" is ambiguous/],
    ['start,end', '800,900', '1 s,2 s', /cannot be compared/],
    ['start,end,status', '0,1,error', '2,4,ok', /"error" is not the status/],
    ['von,bis', '0,10', '2,4', /^h:2: "0" is in the column "von", whose role is unknown/],
  ])('with the columns %s: %s and %s', (heading, write, read, verdict) => {
    expect(printed(table(heading, write, read))).toMatch(verdict);
    expect(detectFileKind(table(heading, write, read))).toBe('history');
  });

  it.each([
    ['      t1     t2\nP1:   W(x)1\nP2:          R(x)0', /violated/],
    ['P1,W(x)1,\nP2,,R(x)1\n\nP1,W(x)2,\nP2,,R(x)1', /appears twice/],
    ['process,op,result\nA,W(x)pending,ok\nA,W(x)paid,ok\nB,R(x),pending', /violated/],
    ['Op,Client,Request,Invoked,Returned,Result\na,A,W(x)1,0,5,ok\nb,B,R(x),2,3,0', /holds/],
    ['Client Operation Start End\nA write(1) 1 3\nB read():0 4 6', /violated/],
    [
      'process,event,op,value\nA,invoke,write,1\nB,invoke,read,\nB,return,read,0\nA,return,write,1',
      /holds/,
    ],
    ['Leader | Alice | Bob\nW(x)1 | R(x)1 | R(x)1', /holds/],
    ['client,request,response\nA,SET x = 3,OK\nB,GET x,0', /violated/],
    ['P1: W(x)1.0 R(x)1', /holds/],
    ['P1: W(x)1 [100 ms, 900 ms]\nP2: R(x)0 [1.2 s, 1.5 s]', /violated/],
    ['initially x = 1, y = 2\nP1: R(x)1 R(y)2 W(x)2 W(x)1 R(x)1', /holds/],
    ['initially x = 1, y = 2\nP1: R(x)2', /violated/],
    ['process,type,f,value\n0,invoke,write,1\n1,invoke,read,\n1,ok,read,0\n0,ok,write,1', /holds/],
    ['op,key,value\nwrite,x,1\nread,x,0', /has no process/],
    [
      'Client  Operation   Start  End\nA       write(x,1)  0      10\nB       read(x)=0   2      4',
      /holds/,
    ],
    ['Time | Alice | Bob | Comment\n1 | W(x)1 | |\n2 | | R(x)0 | stale', /violated/],
  ])('reads %j', (text, verdict) => expect(printed(text)).toMatch(verdict));

  it('takes corrections from the command', () => {
    const text = table('von,bis', '0,10', '2,4');
    expect(check(text, '--role', 'von=start', '--role', '6=end').exitStatus).toBe(0);
    expect(check(text, '--role', 'von=note,bis=note').exitStatus).toBe(1);
    expect(printed(text, '--role', '9=end')).toContain('no column "9"');
    expect(printed('r1(x) c1', '--transpose')).toContain('not a table');
    const square = 'Time | T1 | T2\nT1 | | R(A)\nT2 | W(A) |';
    expect(printed(square, '--role', '1=time')).toContain('r2(A) w1(A)');
    expect(printed(square, '--transpose')).toContain('w2(A) r1(A)');
  });
});

describe('an extra column', () => {
  const table = (heading: string, write: string, read: string): string =>
    `client,op,key,value,start,end,${heading}\nA,write,x,1,0,2,${write}\nB,read,x,0,3,5,${read}`;

  it.each([
    ['bytes', '120', '80'],
    ['colour', 'red', 'blue'],
    ['rtt', '1.2', '3'],
    ['session', 's1', 's2'],
    ['http', '200', '200'],
    ['table', 'a', 'a'],
    ['date', '2024-01-01', '2024-01-01'],
  ])('%s with %s and %s is ignored, with a notice', (heading, write, read) => {
    const { error, exitStatus } = check(table(heading, write, read));
    expect(exitStatus).toBe(1);
    expect(error).toContain(`the column "${heading}" is ignored`);
  });

  it.each([
    table('fate', 'timeout', ''),
    table('http', '500', '200'),
    table('worked', 'no', 'yes'),
    table('table', 'a', 'b'),
    table('session', 's1', 's1'),
    table('observed', '', '1'),
    table('date', '2024-01-02', '2024-01-01'),
    'client,op,value,start,end,cell\nA,write,1,0,2,x\nB,read,0,3,5,y',
    'client,op,start,bis\nA,W(x)1,0,9\nB,R(x)0,3,5',
  ])('prevents a verdict that it could affect in %j', (text) => {
    expect(printed(text)).toContain('whose role is unknown');
  });
});

it('judges a table of threads or transactions only if both readings agree, or one is chosen', () => {
  const text = 'T1,T2\nR(x)=0,\n,R(x)=0\nW(x)=1,\n,W(x)=2';
  expect(printed(text)).toContain('"T1" could be a transaction or a thread');
  expect(check(text, '--criterion', 'linearizable').exitStatus).toBe(0);
  expect(check(text, '--criterion', 'conflict-serializable').exitStatus).toBe(1);
  expect(check(`${text}\ncommit,`).exitStatus).toBe(1);
  expect(check(text.replaceAll('T', 'P')).exitStatus).toBe(0);
  expect(check('T1,T2\nW(x)=1,\n,R(x)=1').exitStatus).toBe(0);
});
