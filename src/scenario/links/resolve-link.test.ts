import { describe, expect, it } from 'vitest';
import { customProtocolHint } from '../../protocols/registry.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { firstElection, library, oldLeader, typicalScenario } from '../testing/example.ts';
import { encodeLink } from './encode-link.ts';
import { decodeLink } from './link.ts';
import { resolveLink } from './resolve-link.ts';

// Returns the only protocol fields that links need.
const raftWith = (scenarios: Protocol['scenarios']) =>
  ({ id: 'raft', title: 'Raft', scenarios }) as unknown as Protocol;

const raft = raftWith(library);
const load = async (id: string): Promise<Protocol | null> => (id === 'raft' ? raft : null);

const resolved = (link: string, loadProtocol = load) => resolveLink(decodeLink(link), loadProtocol);

const hashOf = (scenario: typeof typicalScenario, atMicros = 0): string => {
  const encoded = encodeLink({ scenario, atMicros, eventCount: null }, library);
  return encoded.kind === 'link' ? encoded.hash : '';
};

describe('resolving a link', () => {
  it('opens a library scenario at the given position', async () => {
    expect(await resolved('#/raft/old-leader?t=1.284&e=40')).toEqual({
      kind: 'scenario',
      protocol: raft,
      scenario: oldLeader.scenario,
      library: oldLeader,
      tree: null,
      position: { atMicros: 1_284_000, eventCount: 40 },
    });
  });

  it('uses the story’s opening time if the link has no position', async () => {
    expect(await resolved('#/raft/old-leader')).toMatchObject({
      position: { atMicros: 2_500_000, eventCount: null },
    });
    expect(await resolved('#/raft/first-election')).toMatchObject({
      position: { atMicros: 0, eventCount: null },
    });
  });

  it('opens a user’s own scenario', async () => {
    expect(await resolved(hashOf(typicalScenario, 9_000_000))).toEqual({
      kind: 'scenario',
      protocol: raft,
      scenario: typicalScenario,
      library: null,
      tree: null,
      position: { atMicros: 9_000_000, eventCount: null },
    });
  });

  it('opens a modified library scenario with its changes', async () => {
    const changed = { ...oldLeader.scenario, seed: 99 };
    const hash = hashOf(changed);
    expect(hash).toMatch(/^#\/raft\/old-leader\/2\//);
    expect(await resolved(hash)).toMatchObject({ scenario: changed, library: oldLeader });
  });

  it('passes on an empty or broken link', async () => {
    expect(await resolved('#')).toEqual({ kind: 'empty' });
    expect(await resolved('#/s/1')).toMatchObject({ problem: { code: 'truncated' } });
  });
});

describe('an imprecise link', () => {
  it('to a moment past the end opens at the end', async () => {
    expect(await resolved('#/raft/first-election?t=99')).toMatchObject({
      kind: 'scenario',
      position: { atMicros: firstElection.scenario.untilMicros, eventCount: null },
    });
  });

  it('to a protocol alone opens its first scenario', async () => {
    for (const link of ['#/raft', '#/raft/', '#/raft?t=0.5']) {
      expect(await resolved(link)).toMatchObject({ kind: 'scenario', library: firstElection });
    }
  });
});

describe('a link that cannot be resolved', () => {
  it.each([
    [
      '#/chord/join',
      'unknown-protocol',
      `This version of Quorate has no protocol called "chord". ${customProtocolHint('chord')}`,
    ],
    [
      hashOf({ ...typicalScenario, protocol: 'chord' }),
      'unknown-protocol',
      `This version of Quorate has no protocol called "chord". ${customProtocolHint('chord')}`,
    ],
    ['#/raft/figure-9', 'unknown-scenario', 'The library has no story called "figure-9" for Raft.'],
  ])('%s', async (link, code, sentence) => {
    expect(await resolved(link)).toEqual({ kind: 'problem', problem: { code, sentence } });
  });

  it('includes one that modifies a library scenario that has since changed', async () => {
    const hash = hashOf({ ...oldLeader.scenario, seed: 99 });
    const later = raftWith([
      firstElection,
      { ...oldLeader, scenario: { ...oldLeader.scenario, nodes: 7 } },
    ]);
    expect(await resolved(hash, async () => later)).toMatchObject({
      kind: 'problem',
      problem: { code: 'library-changed' },
    });
  });

  it('includes one whose protocol fails to load, and reports the underlying error', async () => {
    const offline = async () => {
      throw new TypeError('Failed to fetch');
    };
    expect(await resolved('#/raft/old-leader', offline)).toEqual({
      kind: 'problem',
      problem: {
        code: 'protocol-unavailable',
        sentence:
          'The protocol "raft" could not be loaded: check the connection and reload the page.',
        detail: 'TypeError: Failed to fetch',
      },
    });
  });
});
