import { describe, expect, it } from 'vitest';
import { parseSimArguments } from './arguments.ts';

const parse = (line: string) => parseSimArguments(line.split(' ').filter(Boolean));

describe('the command’s arguments', () => {
  it('may be just a scenario', () => {
    expect(parse('raft/figure-8')).toEqual({
      protocolFiles: [],
      input: 'raft/figure-8',
      seeds: null,
      untilMicros: null,
      json: false,
      history: null,
      trace: false,
      captions: false,
      waits: false,
      why: false,
      settings: [],
    });
  });

  it.each([
    ['--seed 7', { seeds: { first: 7, last: 7 } }],
    ['--seed 1..1000', { seeds: { first: 1, last: 1_000 } }],
    ['--seed=4294967295', { seeds: { first: 4_294_967_295, last: 4_294_967_295 } }],
    ['--until 10s', { untilMicros: 10_000_000 }],
    ['--until 1.284s', { untilMicros: 1_284_000 }],
    ['--until 250ms', { untilMicros: 250_000 }],
    ['--until 2min', { untilMicros: 120_000_000 }],
    ['--json', { json: true }],
  ])('may include %s', (words, expected) => {
    expect(parse(`raft/figure-8 ${words}`)).toMatchObject(expected);
  });

  it('may ask for help, with or without a scenario', () => {
    expect(() => parse('--help')).toThrow(/^Usage: quorate sim/);
    expect(() => parse('raft/figure-8 -h')).toThrow(/^Usage: quorate sim/);
  });

  it.each([
    ['', /Missing required argument 'scenario'/],
    ['one.json two.json', /Too many arguments/],
    ['a.json --sed 4', /'--sed'/],
    ['a.json --seed', /--seed/],
    ['a.json --seed 9..3', /--seed must be .*, not "9\.\.3"/],
    ['a.json --seed 4294967296', /--seed must be/],
    ['a.json --seed 1..5000000', /a range of at most 1000000/],
    ['a.json --until 10', /--until must be a time such as 10s, .*, not "10"/],
    ['a.json --until 0s', /--until must be/],
    ['a.json --until 7h', /--until must be/],
    ['a.json --until 361min', /at most 360 min/],
  ])('that are invalid get a one-sentence error: %s', (words, sentence) => {
    expect(() => parse(words)).toThrow(sentence);
  });

  it('can set parameters and request a trace', () => {
    expect(parse('raft/figure-8 --set batchSize=3 --set noOpOnElection=off --trace')).toMatchObject(
      {
        settings: ['batchSize=3', 'noOpOnElection=off'],
        trace: true,
      },
    );
    expect(() => parse('raft/figure-8 --set batchSize')).toThrow('--set');
    expect(() => parse('raft/figure-8 --trace --seed 1..3')).toThrow('--trace');
  });
});
