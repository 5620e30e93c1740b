import { describe, expect, it } from 'vitest';
import { createVariableReader } from '../../../../narration/variables.ts';
import { minimalTestProtocol } from '../../../../session/testing/records.ts';
import { changedFields, describeEffect } from './event-text.ts';

describe('describing a handler’s effects', () => {
  it.each([
    [{ kind: 'send', to: 'n2', message: { type: 'ping' } }, 'send to n2: ping'],
    [
      { kind: 'setTimer', timer: 'electionTimeout', after: [150_000, 300_000] },
      'set the election timeout timer to 150 ms to 300 ms',
    ],
    [{ kind: 'cancelTimer', timer: 'heartbeatDue' }, 'cancel the heartbeat due timer'],
    [{ kind: 'note', text: 'its log is as new' }, 'because: its log is as new'],
  ] as const)('%j reads %s', (effect, text) => {
    expect(describeEffect(minimalTestProtocol, effect)).toBe(text);
  });
});

describe('what an event changed', () => {
  const protocol = {
    describeNode: ({ context }: { context: unknown }) => ({
      ...minimalTestProtocol.describeNode({ value: '', context: {} }),
      fields: Object.entries(context as Record<string, string>).map(([name, value]) => ({
        name,
        value,
      })), // as written here
    }),
  };

  it('is the state and the fields that differ', () => {
    const before = { value: 'follower', context: { term: '1', vote: 'n1' } };
    const after = { value: 'candidate', context: { term: '2', vote: 'n1', votes: 'n3' } };
    expect(changedFields(createVariableReader(protocol), { before, after })).toEqual([
      { name: 'state', before: 'follower', after: 'candidate' },
      { name: 'term', before: '1', after: '2' },
      { name: 'votes', before: '–', after: 'n3' },
    ]);
  });

  it('is nothing when the event was ignored or the node is down', () => {
    const state = { value: 'follower', context: {} };
    expect(changedFields(createVariableReader(protocol), { before: state, after: state })).toEqual(
      [],
    );
    expect(changedFields(createVariableReader(protocol), { before: state, after: null })).toEqual(
      [],
    );
  });
});
