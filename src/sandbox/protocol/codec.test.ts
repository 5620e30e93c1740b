import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { SharedList } from '../../sim/data/shared-list.ts';
import { hashOf } from '../../sim/run/fingerprint.ts';
import { decode, decodeTrusted, encode } from './codec.ts';

describe('the sandbox’s codec', () => {
  it.each([decode, decodeTrusted])('keeps all that a fingerprint can tell apart', (decode) => {
    const leaves = [
      fc.string(),
      fc.double(),
      fc.boolean(),
      fc.constantFrom(null, undefined, '\u0001', 5n),
    ];
    const data = fc.anything({ withMap: true, withSet: true, key: fc.string(), values: leaves });
    fc.assert(fc.property(data, (value) => hashOf(decode(encode(value))) === hashOf(value)));
  });

  it.each([decode, decodeTrusted])('keeps two references to one object identical', (decode) => {
    const shared = { list: SharedList.from([1]) };
    const { first, others } = decode(encode({ first: shared, others: new Map([['x', shared]]) }));
    expect(others.get('x')).toBe(first);
    expect([...first.list]).toEqual([1]);
  });

  it('refuses a small text that stands for a huge value', () => {
    let doubled = [1];
    for (let count = 0; count < 40; count++) doubled = [doubled, doubled];
    expect(() => decode(encode(doubled))).toThrow('too large');
    expect(() => decode(`${'['.repeat(100)}${']'.repeat(100)}`)).toThrow('nested too deeply');
  });

  it('refuses a reference to an object that is not complete, which would be a cycle', () => {
    expect(() => decode('{"self":["\\u0001","same",0]}')).toThrow('malformed');
  });

  it.each([['\u001b[2J'], [{ '\u009b': 1 }]])('refuses the terminal codes in %j', (value) => {
    expect(() => decode(encode(value))).toThrow('control codes');
  });
});
