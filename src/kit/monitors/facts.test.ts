import { describe, expect, it } from 'vitest';
import type { AnyEffect } from '../../sim/machine/effect.ts';
import type { NodeState } from '../../sim/run/record.ts';
import { inFlight, plainEvent } from '../../sim/testing/records.ts';
import { coverChanges, coverNote } from './coverage.ts';
import { serverChanges } from './derived-readings.ts';
import { agreeByKey, monitorsOf, violation } from './fact-monitors.ts';
import { type FactReader, mapFacts, volatileFacts } from './fact-reading.ts';
import { stableFacts } from './stable-facts.ts';

interface Known {
  readonly value: number;
}
const stateOf = (value: number): NodeState => ({ value: 'up', context: { value } });
const sources = {
  read: (state: NodeState | null) => (state?.context as Known | undefined) ?? null,
  decides: (_: string, before: Known | null, after: Known) =>
    before?.value === after.value ? [] : [`decided ${after.value}`],
};

/** Feeds one node's events in order. Each call returns the facts that the event establishes. */
const history = (reader: FactReader<string>) => {
  let value = 0;
  const base = { ...plainEvent, node: 'n1' };
  const send: AnyEffect = { kind: 'send', to: 'n2', message: { type: 'news' } };
  const persist: AnyEffect = { kind: 'persist', durable: null };
  const step = (next: number, effects: readonly AnyEffect[], hasSent: boolean) => {
    const before = stateOf(value);
    const after = next === value ? before : stateOf(next);
    value = next;
    const sent = hasSent ? [inFlight()] : [];
    const record = { ...base, before, after, effects, sent, timer: 't', byHand: false };
    return reader({ ...record, kind: 'timer' });
  };
  return {
    /** Changes only the in-memory state. */
    remembers: (next: number) => step(next, [], false),
    /** Changes the state and starts a disk write. */
    stores: (next: number, waiting = [send]) => step(next, [persist, ...waiting], false),
    storesTwice: (next: number) => step(next, [persist, persist], false),
    /** Sends before persisting, as when a rule is off. */
    sendsThenStores: (next: number) => step(next, [send, persist], true),
    sends: () => step(value, [send], true),
    /** Sends a message that does not wait for the disk. */
    sendsAtOnce: () => step(value, [{ ...send, waits: false } as AnyEffect], true),
    /** Completes the oldest write and sends the messages that waited for it. */
    diskIsDone: (effects = [send]) => {
      const state = stateOf(value);
      const sent = effects.map(() => inFlight());
      const record = { ...base, before: state, after: state, effects, sent, stored: true };
      return reader({ ...record, kind: 'diskDone' });
    },
    crashes: () => {
      const entry = { atMicros: 0, intervention: { kind: 'kill', node: 'n1' } } as const;
      return reader({ ...base, kind: 'intervention', entry, destroyed: [] });
    },
    startsWith: (found: number) => {
      value = found;
      return reader({ ...base, after: stateOf(found), kind: 'start', incarnation: 1 });
    },
  };
};
const setup = () => ({ nodes: ['n1'], parameters: {} });
const node = () => history(stableFacts(sources)(setup()));

it('an instant disk makes a decision stable without a diskDone event', () => {
  const n1 = history(stableFacts(sources)({ ...setup(), hasInstantDisks: true }));
  expect(n1.stores(7)).toEqual(['decided 7']);
  expect(n1.remembers(8)).toEqual([]);
  n1.crashes();
  expect(n1.startsWith(7)).toEqual(['decided 7']);
});

describe('a node’s decision', () => {
  it('counts once it is on disk', () => {
    const n1 = node();
    expect(n1.stores(7)).toEqual([]);
    expect(n1.diskIsDone()).toEqual(['decided 7']);
  });

  it('counts once a message is sent, if it was only in memory', () => {
    const n1 = node();
    expect(n1.remembers(7)).toEqual([]);
    expect(n1.sends()).toEqual(['decided 7']);
    expect(n1.sends()).toEqual([]);
  });

  it('is undone by a crash before either', () => {
    const n1 = node();
    n1.remembers(7);
    n1.stores(8);
    n1.crashes();
    expect(n1.startsWith(0)).toEqual(['decided 0']);
    expect(n1.sends()).toEqual([]);
  });

  it('counts write by write, in order', () => {
    const n1 = node();
    n1.stores(7);
    n1.stores(8);
    expect(n1.diskIsDone()).toEqual(['decided 7']);
    n1.crashes();
    expect(n1.startsWith(7)).toEqual(['decided 7']);
  });

  it('counts after the last write of a step that writes more than once', () => {
    const n1 = node();
    n1.storesTwice(7);
    expect(n1.diskIsDone()).toEqual([]);
    expect(n1.diskIsDone()).toEqual(['decided 7']);
  });

  it('never counts before an earlier decision that waits for the disk', () => {
    const n1 = node();
    n1.stores(7);
    n1.stores(8);
    n1.remembers(9);
    expect(n1.sendsAtOnce()).toEqual([]);
    expect(n1.diskIsDone()).toEqual(['decided 7']);
    expect(n1.diskIsDone()).toEqual(['decided 8', 'decided 9']);
  });

  it('waits behind an earlier in-memory decision until a message is sent', () => {
    const n1 = node();
    n1.remembers(7);
    n1.stores(8, []);
    expect(n1.diskIsDone([])).toEqual([]);
    expect(n1.sends()).toEqual(['decided 7', 'decided 8']);
  });

  it('is not revealed by an earlier message', () => {
    const n1 = node();
    n1.stores(7);
    n1.remembers(8);
    expect(n1.diskIsDone()).toEqual(['decided 7']);
    n1.crashes();
    expect(n1.startsWith(7)).toEqual(['decided 7']);
  });

  it('is not revealed by a message that does not wait for the disk', () => {
    const n1 = node();
    n1.stores(7);
    expect(n1.sendsAtOnce()).toEqual([]);
    expect(n1.diskIsDone()).toEqual(['decided 7']);
  });

  it('does not count before the disk write if a message overtakes it (rule off)', () => {
    const n1 = node();
    expect(n1.sendsThenStores(7)).toEqual([]);
    expect(n1.diskIsDone()).toEqual(['decided 7']);
  });

  it('counts immediately if a restart finds it on disk', () => {
    expect(node().startsWith(5)).toEqual(['decided 5']);
  });
});

describe('a node’s conclusion', () => {
  const concluding = { read: sources.read, concludes: sources.decides };
  const learner = () => history(stableFacts(concluding)(setup()));

  it('counts immediately, even if it is neither stored nor sent', () => {
    expect(learner().remembers(7)).toEqual(['decided 7']);
  });

  it('waits for a pending disk write that it may depend on', () => {
    const n1 = learner();
    expect(n1.stores(7, [])).toEqual([]);
    expect(n1.remembers(8)).toEqual([]);
    expect(n1.diskIsDone()).toEqual(['decided 7', 'decided 8']);
  });
});

it('mapFacts maps every fact of an event', () => {
  const twice = mapFacts(volatileFacts(sources), (fact) => [fact, `${fact} again`]);
  const n1 = history(twice(setup()));
  expect(n1.remembers(7)).toEqual(['decided 7', 'decided 7 again']);
  expect(n1.remembers(7)).toEqual([]);
  const several = { ...sources, decides: () => ['a', 'b'] };
  const each = mapFacts(volatileFacts(several), (fact) => [fact.toUpperCase()]);
  expect(history(each(setup())).remembers(7)).toEqual(['A', 'B']);
});

it('volatile facts count immediately, even if a crash could undo them', () => {
  const n1 = history(volatileFacts(sources)(setup()));
  expect(n1.remembers(7)).toEqual(['decided 7']);
  expect(n1.stores(8)).toEqual(['decided 8']);
});

const property = {
  id: 'test/none',
  title: 'None',
  claim: 'Nothing is decided.',
  citation: { paper: 'none', section: '1' },
};

it('a string finding is about the event’s node', () => {
  const sight = coverChanges(serverChanges(sources.read))(property, ({ after, before }) =>
    before === null ? null : `It goes from ${before.value} to ${after.value}.`,
  );
  const watch = sight.watch(setup());
  const found: unknown[] = [];
  const n1 = history((record) => {
    found.push(watch(record));
    return [];
  });
  n1.startsWith(0);
  n1.remembers(7);
  expect(found).toEqual([null, { nodes: ['n1'], sentence: 'It goes from 0 to 7.' }]);
});

it('a coverage check on a note reports the text of that note', () => {
  const sight = coverNote(property, ({ text }) => text.startsWith('wins'));
  const watch = sight.watch(setup());
  const said = (...texts: readonly string[]) => {
    const notes = texts.map((text): AnyEffect => ({ kind: 'note', text }));
    const effects = [{ kind: 'cancelTimer', timer: 't' } as const, ...notes];
    return watch({ ...plainEvent, node: 'n1', kind: 'timer', timer: 't', byHand: false, effects });
  };
  expect(said()).toBeNull();
  expect(said('votes')).toBeNull();
  expect(said('votes', 'wins term 2')).toEqual({ nodes: ['n1'], sentence: 'n1 wins term 2.' });
});

it('facts with the same key must agree, and those without a key are skipped', () => {
  const see = agreeByKey<{ node: string; value: number }>(
    ({ value }) => (value === 0 ? null : `${value % 10}`),
    (first, fact) => (first.value === fact.value ? null : `${first.value} is not ${fact.value}.`),
  )(setup());
  const told = [0, 7, 7, 8, 17].map((value, place) =>
    see({ node: `n${place}`, value }, {} as never),
  ); // the monitor reads only facts
  expect(told).toEqual([
    ...[null, null, null, null],
    { nodes: ['n1', 'n4'], sentence: '7 is not 17.' },
  ]);
});

it('a run’s monitors read each event once and report the first violation', () => {
  let reads = 0;
  const counting = {
    ...sources,
    decides: (...[_, before, after]: Parameters<typeof sources.decides>) => {
      reads++;
      return sources.decides('n1', before, after);
    },
  };
  const always = monitorsOf('always', volatileFacts(counting));
  const monitors = [1, 2].map(() =>
    always(property, () => (fact) => violation(['n1', 'n1'], `It has ${fact}.`)),
  );
  const one = setup();
  const watches = monitors.map(({ watch }) => watch(one));
  const seen = history((record) => {
    const found = watches.map((watch) => watch(record));
    expect(found).toEqual([found[0], found[0]]);
    return found[0] ? [`${found[0].nodes}: ${found[0].sentence}`] : [];
  });
  expect(seen.remembers(7)).toEqual(['n1: It has decided 7.']);
  expect(reads).toBe(1);
});
