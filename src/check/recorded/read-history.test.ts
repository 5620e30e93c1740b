import { describe, expect, test } from 'vitest';
import { runCheck } from '../../cli/testing/run-check.ts';
import { judgeLinearizable } from '../linearizability/linearizable.ts';
import type { ModelName } from '../linearizability/models.ts';
import { maps } from '../testing/edn-lines.ts';
import { BadInput } from './located.ts';
import { readHistory } from './read-history.ts';

const judged = (text: string, model: ModelName | null = null) => {
  const read = readHistory(text, model);
  return judgeLinearizable(read.history, { model: read.model ?? 'key-value' });
};

const problemIn = (text: string, model: ModelName | null = null): string => {
  try {
    readHistory(text, model);
  } catch (problem) {
    if (problem instanceof BadInput) return `${problem.line}: ${problem.message}`;
    throw problem;
  }
  throw new Error('the text was read');
};

const check = (text: string, ...options: readonly string[]) =>
  runCheck(['h', ...options], () => text);

describe('the order of the lines is the order of the events', () => {
  const stale = (times: readonly string[]): string =>
    [
      '{:type :invoke, :f :write, :value 1, :process 0',
      '{:type :ok, :f :write, :value 1, :process 0',
      '{:type :invoke, :f :write, :value 2, :process 0',
      '{:type :ok, :f :write, :value 2, :process 0',
      '{:type :invoke, :f :read, :value nil, :process 1',
      '{:type :ok, :f :read, :value 1, :process 1',
    ]
      .map((line, place) => `${line}${times[place] ?? ''}}`)
      .join('\n');
  test.each([
    ['none', []],
    ['small', ['100', '200', '300', '400', '410', '900']],
    [
      'in nanoseconds of the epoch',
      ['100', '200', '300', '400', '410', '900'].map((n) => `1700000000000000${n}`),
    ],
    ['all the same', Array.from({ length: 6 }, () => '1700000000000000000')],
    ['running backwards', ['900', '800', '700', '600', '500', '400']],
  ])('times that are %s', (_, times) => {
    expect(judged(stale(times.map((time) => `, :time ${time}`)))).toMatchObject({
      kind: 'violated',
      sentence: 'p1 read 1 after p0’s write of 2 had completed. This is a stale read',
    });
  });

  test('times are for display, and calendar times are relative to the first line', () => {
    const times = ['100', '200', '300', '400', '410', '900'];
    const early = check(stale(times.map((time) => `, :time 1700000000000000${time}`))).out;
    expect(early).toMatch(/^linearizable: violated\n {2}at line 6 \(0\.8 µs\): p1 read 1/);
    expect(check(stale(times.map((time) => `, :time ${time}`))).out).toContain('(0.9 µs)');
    expect(check(stale([])).out).toMatch(/at line 6: p1 read 1/);
  });
});

describe('nothing is ignored silently', () => {
  test.each(['"a"', ':a', 'a', '-3', '[1]'])('the process %s is a client', (process) => {
    const text = maps(
      `${process} invoke write 1\n${process} ok write 1\n7 invoke read nil\n7 ok read 8`,
    );
    expect(judged(text).kind).toBe('violated');
  });

  test('a number and a string are different processes', () => {
    const { history } = readHistory(
      maps('0 invoke write 1\n"p0" invoke write 2\n"0" invoke write 3'),
      null,
    );
    expect(new Set(history.map(({ client }) => client)).size).toBe(3);
  });

  test('the nemesis is not a client, and its lines are reported as ignored', () => {
    const text = maps(
      '0 invoke write 1\n:nemesis info start nil\n0 ok write 1\n:nemesis info stop nil\n:chaos info start nil\n0 invoke read nil\n0 ok read 1',
    );
    expect(check(text)).toEqual({
      out: 'linearizable: holds\n  operations: 2 ok, 0 failed, 0 unknown\n',
      error:
        'h: 2 lines not read: nemesis operations (lines 2, 4)\n' +
        'h: 1 line not read: :chaos, which has only :info lines (line 5)\n',
      exitStatus: 0,
    });
  });

  test.each(['', '  \n; nothing\n', '[]', '()', '{"history": []}'])(
    '%j is not a history',
    (text) => {
      const { error, exitStatus } = check(text);
      expect(exitStatus).toBe(2);
      expect(error).toContain('no operations');
    },
  );

  test('a file without operations quotes its first line and shows the valid forms', () => {
    expect(problemIn('INFO starting\nINFO done')).toMatch(
      /^1: no operations: cannot read "INFO starting"; write a history as in "P1: W/,
    );
  });

  test('irrelevant fields are reported', () => {
    const text = '{:process 0 :type :invoke :f :read :value nil :node "n1" :index 0}';
    expect(check(text).error).toBe('h: the field :node is ignored (1 line: line 1)\n');
  });
});

describe('fields that change the meaning', () => {
  const keyed = (key: string): string => `{:process 0, :type :invoke, :f :write, :key "a", :value 1}
    {:process 0, :type :ok, :f :write, :key "a", :value 1}
    {:process 1, :type :invoke, :f :read, ${key}, :value nil}
    {:process 1, :type :ok, :f :read, ${key}, :value nil}`;
  test(':key names an object', () => {
    expect(judged(keyed(':key "b"')).kind).toBe('holds');
    expect(judged(keyed(':key "a"')).kind).toBe('violated');
  });

  test(':key is in every operation or in none', () => {
    expect(problemIn(keyed(':index 1'))).toBe(
      '3: this operation has no :key, but the one on line 1 does',
    );
    expect(
      problemIn(
        '{:process 0 :type :invoke :f :read :key 1}\n{:process 0 :type :ok :f :read :key 2}',
      ),
    ).toBe('2: the completion has :key 2, but the invocation has :key 1');
  });

  test.each([':register', ':account', ':table'])('%s is refused', (field) => {
    expect(problemIn(keyed(`${field} "b"`))).toContain(
      `3: ${field} appears to identify the object`,
    );
  });

  test.each([':shard', ':variable', ':item'])(
    '%s is rejected if the verdict depends on it',
    (f) => {
      const text = keyed(`${f} "b"`).replaceAll(':key "a"', `${f} "a"`);
      expect(check(text)).toMatchObject({ out: '', exitStatus: 2 });
      expect(check(text).error).toContain(`h:1: this holds only if ${f} identifies the object`);
      expect(check(text.replaceAll('"b"', '"a"')).exitStatus).toBe(1);
      expect(check(text.replaceAll(f, ':node')).exitStatus).toBe(1);
    },
  );

  test('a completion with another object’s key is rejected', () => {
    expect(problemIn(maps('0 invoke write [1 1]\n0 ok write [2 1]'))).toContain('2: expected [key');
  });

  test('[key value] in every invocation are independent objects', () => {
    const { history } = readHistory(
      maps(`0 invoke write [3 1]
        0 ok write [3 1]
        1 invoke cas [4 [1 2]]
        1 ok cas [4 [1 2]]
        2 invoke cas [4 1 5]
        2 fail cas [4 1 5]
        0 invoke read [3 nil]
        0 ok read [3 1]`),
      null,
    );
    expect(history.map(({ operation, result }) => [operation, result])).toEqual([
      [{ kind: 'put', key: '3', value: '1' }, { kind: 'done' }],
      [
        { kind: 'cas', key: '4', expected: '1', value: '2' },
        { kind: 'swapped', swapped: true },
      ],
      [{ kind: 'cas', key: '4', expected: '1', value: '5' }, null],
      [
        { kind: 'get', key: '3' },
        { kind: 'value', value: '1' },
      ],
    ]);
  });
});

describe('a value that the model cannot hold, and other workloads', () => {
  test.each([
    [
      '0 invoke read nil\n0 ok read {0 40, 1 60}',
      '2: the value {0 40, 1 60} is a map, as in the bank workload, which the model register cannot represent',
    ],
    [
      '0 invoke write 1\n0 ok write 1\n0 invoke read nil\n0 ok read [1 2]',
      '4: the value [1 2] is a list, which the model register cannot represent',
    ],
    ['0 invoke write {:a 1}', '1: the value {:a 1} is a map'],
    [
      '0 invoke read nil\n0 ok read #{1}',
      '2: the value #{1} is a set, which the model register cannot represent',
    ],
    [
      '0 invoke add 1\n0 ok add 1\n0 invoke read nil\n0 ok read 1\n0 invoke read nil\n0 ok read [1]',
      '6: the value [1] is a list, which the model counter cannot represent',
    ],
    [
      '0 invoke add 1\n0 ok add 1\n0 invoke read nil\n0 ok read [1]\n0 invoke read nil\n0 ok read 1',
      '6: the value 1 is a number, which the model set cannot represent',
    ],
    ['0 invoke transfer {:from 1}', '1: :f :transfer is the workload of a bank'],
    ['0 invoke txn [[:r 1 nil] [:w 2 3]]', '1: :f :txn with several operations is a transaction'],
    ['0 invoke send [0 1]', '1: :f :send is the workload of a log such as Kafka'],
    ['0 invoke enqueue 1', '1: :f :enqueue is the workload of a queue'],
    ['0 invoke acquire nil', '1: :f :acquire is the workload of a lock'],
    ['0 invoke frobnicate nil', '1: :f :frobnicate is not known'],
    ['0 invoke write 1\n1 invoke add 2', '1: :f :write and :f :add on one object fit no model'],
    ['0 invoke delete 3', '1: :f :delete with a value is not supported'],
    ['0 invoke cas 3', '1: :f :cas needs [old new]'],
    ['0 invoke cas [1 2]\n0 ok cas false', '2: :f :cas ends with :ok and false'],
    ['0 ok read 1', '1: process p0 completes an operation that it did not invoke'],
    [
      '0 invoke read nil\n0 invoke read nil',
      '2: process p0 invokes an operation while the one from line 1 is still pending',
    ],
    [
      '0 invoke write 1\n0 ok write 2',
      '2: the completion has the value 2, but the invocation was :write 1',
    ],
    [
      '0 invoke cas [1 2]\n0 ok cas [1 3]',
      '2: the completion has the value [1 3], but the invocation was :cas [1 2]',
    ],
    [
      '0 invoke write 1\n0 info write 1\n0 ok write 1',
      '3: process p0 completes an operation that it did not invoke',
    ],
    [
      '0 invoke read nil\n0 ok write 1',
      '2: process p0 completes :write, but on line 1 it invoked :read',
    ],
  ])('%j', (lines, problem) => {
    const { out, error, exitStatus } = check(maps(lines));
    expect({ out, exitStatus }).toEqual({ out: '', exitStatus: 2 });
    expect(error).toContain(`h:${problem}`);
    expect(error.length).toBeLessThan(170);
  });

  test('a field that is missing', () => {
    expect(problemIn('{:type :invoke :f :read}')).toBe('1: an operation has no :process');
    expect(problemIn('{:process 0 :f :read}')).toContain('1: an operation needs :type');
    expect(problemIn('7 8')).toContain('no operations');
    expect(problemIn('[7]')).toBe('1: expected a map for each operation');
    expect(problemIn('#_ 1 '.repeat(50_000))).toBe('1: no operations');
  });

  test('syntax errors are reported before semantic errors on earlier lines', () => {
    expect(problemIn('{:process 0}\n{:f :read}\n{:f}')).toContain('3: a map has a key');
    expect(problemIn('{"process": 0}\n{"f": 1}\n{"f" 2}')).toBe('3: expected a colon, found 2');
  });

  test('one line in our own JSON format determines the format of the others', () => {
    const lines = '{"id": "a#1", "oparation": 1}\n{"id": "a#2", "operation": 1}';
    expect(problemIn(lines)).toBe('1: client must be a string');
  });
});

describe('a register’s initial value', () => {
  const zero = maps(`4 invoke read nil
    4 ok read 0
    3 invoke cas [0 2]
    3 ok cas [0 2]
    4 invoke read nil
    4 ok read 2`);
  test('is empty by default, and the report states that assumption', () => {
    const { out, exitStatus } = check(zero);
    expect(exitStatus).toBe(1);
    expect(out).toContain('p4 read 0, which no client wrote');
    expect(out).toContain('this assumes that the object starts empty; change that with --initial');
    expect(check(maps('0 invoke cas [0 1]\n0 ok cas [0 1]')).out).toContain(
      'p0 changed the register from 0 to 1, but no client had written 0',
    );
  });

  test('can be a given value or unknown', () => {
    expect(check(zero, '--initial', '0').exitStatus).toBe(0);
    expect(check(zero, '--initial=0.0').exitStatus).toBe(0);
    expect(check(zero, '--initial', '"0"').exitStatus).toBe(1);
    expect(check(zero, '--initial', '1').exitStatus).toBe(1);
    expect(check(zero, '--initial', 'nil').exitStatus).toBe(1);
    expect(check(zero, '--initial', 'unknown').exitStatus).toBe(0);
  });

  test('an unknown initial value is still a single value', () => {
    const text = (second: number): string =>
      maps(`0 invoke read nil\n0 ok read 7\n1 invoke read nil\n1 ok read ${second}`);
    expect(check(text(7), '--initial', 'unknown').exitStatus).toBe(0);
    expect(check(text(8), '--initial', 'unknown').exitStatus).toBe(1);
  });

  test('a counter may start with a number; a set starts empty', () => {
    const counter = maps('0 invoke add 2\n0 ok add 2\n0 invoke read nil\n0 ok read 12');
    expect(check(counter, '--initial', '10').exitStatus).toBe(0);
    expect(check(counter).exitStatus).toBe(1);
    const set = maps('0 invoke add 2\n0 ok add 2\n0 invoke read nil\n0 ok read [2]');
    expect(check(set, '--initial', '[1]')).toMatchObject({ exitStatus: 2 });
  });
});

describe('values', () => {
  const readBack = (written: string, read: string): string =>
    judged(
      maps(
        `0 invoke write ${written}\n0 ok write ${written}\n1 invoke read nil\n1 ok read ${read}`,
      ),
    ).kind;
  test.each([
    ['1', '1.0'],
    ['1', '1N'],
    ['10', '1e1'],
    ['-0.50', '-0.5'],
    ['##Inf', '##Inf'],
    ['0', '-0.0'],
    ['12345678901234567890123', '12345678901234567890123N'],
    [':a', ':a'],
    ['"1.0"', '"1.0"'],
    ['true', 'true'],
  ])('%s is read back as %s', (written, read) => {
    expect(readBack(written, read)).toBe('holds');
  });
  test.each([
    ['1', '"1"'],
    ['1', '2'],
    ['12345678901234567890123', '12345678901234567890124'],
    [':a', '":a"'],
    ['true', '"true"'],
    ['nil', '"nil"'],
    ['0', 'nil'],
  ])('%s is not %s', (written, read) => {
    expect(readBack(written, read)).toBe('violated');
  });

  test('writing nil empties the register, also by a compare-and-set', () => {
    const text = `0 invoke write 1\n0 ok write 1\n0 invoke write nil\n0 ok write nil\n1 invoke read nil\n1 ok read nil`;
    expect(judged(maps(text)).kind).toBe('holds');
    const swap = `0 invoke write 1\n0 ok write 1\n0 invoke cas [1 nil]\n0 ok cas [1 nil]\n1 invoke read nil\n1 ok read nil`;
    expect(judged(maps(swap)).kind).toBe('holds');
    expect(judged(maps(swap.replace('ok read nil', 'ok read 1'))).kind).toBe('violated');
  });
});

describe('blame', () => {
  test('a failed write that overlapped the read is not offered as a possible source', () => {
    const text = maps('2 invoke read nil\n1 invoke write 63\n1 fail write 63\n2 ok read 63');
    expect(judged(text)).toMatchObject({
      sentence: 'p2 read 63, but p1 was told that its write failed',
      operations: ['p2#1', 'p1#2'],
    });
    expect(check(text).out).not.toContain('may have');
  });

  test('a write that fails after it was read blames the otherwise unexplained reader', () => {
    const text = maps(`0 invoke write 3
      0 info write 3
      1 invoke read nil
      1 ok read 3
      2 invoke write 0
      2 ok write 0
      5 invoke write 3
      12 invoke read nil
      12 ok read 3
      5 fail write 3`);
    expect(judged(text)).toMatchObject({
      kind: 'violated',
      sentence: 'p12 read 3 although p5 was told that its write failed',
    });
  });

  test('with several such readers, the first unexplained one is blamed', () => {
    const text = maps(`2 invoke write 0
      2 ok write 0
      5 invoke write 3
      12 invoke read nil
      12 ok read 3
      13 invoke read nil
      13 ok read 3
      5 fail write 3`);
    expect(judged(text)).toMatchObject({
      sentence: 'p12 read 3 although p5 was told that its write failed',
    });
  });

  test('lists the register’s possible values', () => {
    const text = maps(`0 invoke write 1
      0 ok write 1
      0 invoke write 2
      1 invoke read nil
      2 invoke write 3
      1 ok read 4`);
    expect(judged(text)).toMatchObject({ sentence: 'p1 read 4, which no client wrote' });
    const again = text
      .replace('0, :type :invoke, :f :write, :value 1', '0, :type :invoke, :f :write, :value 4')
      .replace('0, :type :ok, :f :write, :value 1', '0, :type :ok, :f :write, :value 4');
    const later = again.replace(
      ':process 0, :type :invoke, :f :write, :value 2}',
      ':process 0, :type :invoke, :f :write, :value 2}\n{:process 0, :type :ok, :f :write, :value 2}',
    );
    expect(judged(later)).toMatchObject({
      sentence: 'p1 read 4 after p0’s write of 2 had completed. This is a stale read',
    });
    const swapped = later.replaceAll(/:value [23]/g, (value) =>
      value.endsWith('2') ? ':value 3' : ':value 2',
    );
    expect(judged(swapped)).toMatchObject({
      sentence: 'p1 read 4 after p0’s write of 3 had completed. This is a stale read',
    });
  });

  test('lists the counter’s possible totals', () => {
    const text = maps(`0 invoke add 5
      0 ok add 5
      1 invoke add 1
      1 info add 1
      2 invoke read nil
      2 ok read 7`);
    expect(judged(text)).toMatchObject({
      sentence: 'p2 read 7. A linearizable read would have returned 5 or 6',
    });
  });
});

describe('formats', () => {
  const KNOSSOS =
    '0\t:invoke\t:write\t3\n0\t:ok\t:write\t3\n1\t:invoke\t:read\tnil\n1\t:ok\t:read\t3\n';
  test("Knossos' text lines, with tabs or spaces, and an error at the end", () => {
    expect(judged(KNOSSOS).kind).toBe('holds');
    expect(judged(KNOSSOS.replaceAll('\t', '    ')).kind).toBe('holds');
    expect(judged(KNOSSOS.replace(/3\n$/, '4')).kind).toBe('violated');
    const withError = `${KNOSSOS}2\t:invoke\t:cas\t[3 4]\n2\t:info\t:cas\t[3 4]\tjava.net.SocketTimeout: {Read\n:nemesis\t:info\t:stop\tnil`;
    expect(judged(withError).kind).toBe('holds');
  });

  test('a Jepsen log with logger prefixes and unrelated lines', () => {
    const log = `INFO  jepsen.core - Worker 0 starting
INFO  jepsen.util - 0\t:invoke\t:read\tnil
INFO  jepsen.util - 1\t:invoke\t:write\t2
2024-05-01 10:00:00,123{GMT}\tINFO\t[jepsen worker 0] jepsen.util: 0\t:ok\t:read\t2
INFO  jepsen.util - 1\t:info\t:write\t:timed-out
INFO  jepsen.util - 2\t:invoke\t:read\tnil
INFO  jepsen.util - 2\t:fail\t:read\t:timed-out`;
    const { history, notRead } = readHistory(log, null);
    expect(history.map(({ outcome }) => outcome)).toEqual(['ok', 'unknown', 'fail']);
    expect(notRead).toEqual([{ reason: 'no operation found', lines: [1] }]);
    expect(judged(log).kind).toBe('holds');
  });

  test('a Jepsen log that ends with Jepsen’s analysis', () => {
    const log = `INFO [2019-04-17 17:38:16,855] jepsen worker 0 - jepsen.util 0\t:invoke\t:write\t1
INFO [2019-04-17 17:38:16,861] jepsen worker 0 - jepsen.util 0\t:ok\t:write\t1
INFO [2019-04-18 03:53:32,714] jepsen test runner - jepsen.core {:valid? true,
 :configs
 ({:model #knossos.model.CASRegister{:value 1},
   :last-op {:process 0, :type :ok, :f :write, :value 1, :index 1},
   :pending []}),
 :final-paths ()}

Everything looks good!`;
    const { history, notRead } = readHistory(log, null);
    expect(history).toHaveLength(1);
    expect(notRead).toEqual([{ reason: 'no operation found', lines: [3, 4, 5, 6, 7, 8, 10] }]);
  });

  test('Jepsen as JSON, in an array or one operation per line', () => {
    const lines = [
      '{"index":0,"type":"invoke","process":0,"f":"write","value":3,"time":100}',
      '{"index":1,"type":"ok","process":0,"f":"write","value":3,"time":200}',
      '{"type":"info","process":"nemesis","f":"start","value":null}',
      '{"index":2,"type":"invoke","process":1,"f":"read","value":null,"time":300}',
      '{"index":3,"type":"ok","process":1,"f":"read","value":3.0,"time":400}',
    ];
    for (const text of [
      `[${lines.join(',\n')}]`,
      lines.join('\n'),
      `{"history": [${lines.join()}]}`,
    ])
      expect(judged(text).kind).toBe('holds');
    expect(judged(lines.join('\n').replace('3.0', '"3"')).kind).toBe('violated');
  });

  test('lines that start with a bracket, and legacy line endings', () => {
    const rows = KNOSSOS.replace(/3\n$/, '4').split('\n');
    for (const before of ['[12:00:01] ', '[info] ', '(worker 1) ', '{GMT} '])
      expect(judged(rows.map((row) => before + row).join('\n')).kind).toBe('violated');
    for (const end of ['\r', '\r\n'])
      expect(check(rows.join(end)).out).toContain('at line 4: p1 read 4');
  });

  test('a whole test with its history in it', () => {
    const text = `{:valid? true, :history [${maps('0 invoke read nil\n0 ok read 1')}]}`;
    expect(judged(text).kind).toBe('violated');
  });

  test('one vector or list of tagged maps', () => {
    const text = maps('0 invoke read nil\n0 ok read 1');
    expect(judged(`[${text.replaceAll('{:process', '#jepsen.history.Op{:process')}]`).kind).toBe(
      'violated',
    );
    expect(judged(`(${text})`).kind).toBe('violated');
  });

  test("porcupine's key-value logs, in which appends have no separator", () => {
    const log = (
      last: string,
    ): string => `{:process 0, :type :invoke, :f :get, :key "0", :value nil}
{:process 0, :type :ok, :f :get, :key "0", :value ""}
{:process 0, :type :invoke, :f :append, :key "0", :value "x 0 0 y"}
{:process 0, :type :ok, :f :append, :key "0", :value "x 0 0 y"}
{:process 1, :type :invoke, :f :append, :key "0", :value "x 1 0 y"}
{:process 1, :type :ok, :f :append, :key "0", :value "x 1 0 y"}
{:process 1, :type :invoke, :f :get, :key "1", :value nil}
{:process 1, :type :ok, :f :get, :key "1", :value ""}
{:process 0, :type :invoke, :f :get, :key "0", :value nil}
{:process 0, :type :ok, :f :get, :key "0", :value "${last}"}`;
    expect(readHistory(log(''), null).model).toBe('text');
    expect(judged(log('x 0 0 yx 1 0 y')).kind).toBe('holds');
    expect(judged(log('x 0 0 y')).kind).toBe('violated');
    const put = log('1').replaceAll(
      ':f :append, :key "0", :value "x 1 0 y"',
      ':f :put, :key "0", :value "1"',
    );
    expect(judged(put).kind).toBe('holds');
    const onlyPut = log('').replaceAll(':f :append', ':f :put');
    expect(judged(onlyPut.split('\n').slice(0, 4).join('\n')).kind).toBe('holds');
    expect(judged(onlyPut).kind).toBe('violated');
  });
});

describe('model inference', () => {
  const G_SET =
    '0 invoke add 0\n0 ok add 0\n1 invoke add 1\n1 info add 1\n2 invoke read nil\n2 ok read';
  test.each([
    ['0 invoke read nil\n0 ok read 1', 'register'],
    ['0 invoke cas [1 2]\n0 fail cas [1 2]', 'cas-register'],
    [`${G_SET} [0 1]`, 'set'],
    [`${G_SET} #{0}`, 'set'],
    ['0 invoke add "a"\n0 ok add "a"', 'set'],
    ['0 invoke add 3\n0 ok add 3\n1 invoke read nil\n1 ok read 3', 'counter'],
    ['0 invoke broadcast 0\n0 ok broadcast 0\n1 invoke read nil\n1 ok read [0]', 'set'],
    [
      '0 invoke txn [[:append 9 1]]\n0 ok txn [[:append 9 1]]\n0 invoke txn [[:r 9 nil]]\n0 ok txn [[:r 9 [1]]]',
      'append-list',
    ],
  ] as const)('%j is a %s', (lines, model) => {
    expect(readHistory(maps(lines), null).model).toBe(model);
  });

  test('each key’s model is inferred from its own operations', () => {
    const text = (
      read: number,
    ): string => `{:process 0, :type :invoke, :f :write, :key "y", :value 1}
{:process 0, :type :ok, :f :write, :key "y", :value 1}
{:process 1, :type :invoke, :f :add, :key "z", :value 5}
{:process 1, :type :ok, :f :add, :key "z", :value 5}
{:process 0, :type :invoke, :f :read, :key "y", :value nil}
{:process 0, :type :ok, :f :read, :key "y", :value ${read}}`;
    expect(check(text(1)).exitStatus).toBe(0);
    expect(check(text(2)).exitStatus).toBe(1);
    const counted = `${text(1)}
{:process 2, :type :invoke, :f :read, :key "z", :value nil}
{:process 2, :type :ok, :f :read, :key "z", :value 6}`;
    expect(check(counted).out).toContain(
      'p2 read z = 6. A linearizable read would have returned 5',
    );
  });

  test('the error names the option if no model can be inferred', () => {
    expect(problemIn(maps('0 invoke add 1\n0 ok add 1'))).toContain(
      'use --model set or --model counter',
    );
    expect(judged(maps('0 invoke add 1\n0 ok add 1'), 'set').kind).toBe('holds');
  });

  test('sets and lists are checked against the inferred model', () => {
    expect(judged(maps(`${G_SET} [0 1]`)).kind).toBe('holds');
    expect(judged(maps(`${G_SET} [1]`))).toMatchObject({
      sentence:
        'p2 read [1] after p0 was told that 0 is in the set. A linearizable read would have returned [0, 1] or [0]',
    });
    expect(judged(maps(`${G_SET} [0 5]`))).toMatchObject({
      sentence: 'p2 read [0, 5], but no client had added 5',
    });
  });
});

test.each([
  (time) =>
    `{:process 0, :type :invoke, :f :read, :time 1}\n{:process 0, :type :ok, :f :read, :time ${time}}`,
  (time) =>
    `{"process":0,"type":"invoke","f":"read","time":1}\n{"process":0,"type":"ok","f":"read","time":${time}}`,
])('refuses a time that is too large for a number: %#', (history) => {
  for (const time of ['1'.padEnd(400, '0'), '-1e400'])
    expect(problemIn(history(time))).toBe('2: :time is too large; give it in nanoseconds');
});
