import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { createTestMessage } from '../../session/testing/records.ts';
import { type MessageInFlight, messageIdOf } from '../../sim/run/record.ts';
import {
  groupMessagesInFlight,
  MAX_INDIVIDUAL_MESSAGES,
  MAX_MESSAGES_PER_LINK,
} from './message-groups.ts';

/** Returns `count` messages on one link, sent at nearly the same time. */
const burst = (count: number, from = 'n1', to = 'n2', atMicros = 0): MessageInFlight[] =>
  Array.from({ length: count }, (_, place) =>
    createTestMessage(from, to, place + 1, atMicros + place),
  );

describe('groups', () => {
  it('leave a few messages alone, even on one link', () => {
    const few = burst(MAX_MESSAGES_PER_LINK);
    expect(groupMessagesInFlight(few, null)).toEqual({ singles: few, groups: [] });
  });

  it('combine many messages that travel together on one link', () => {
    const { singles, groups } = groupMessagesInFlight(burst(20), null);
    expect(singles).toEqual([]);
    expect(groups).toHaveLength(1);
    expect(groups[0]).toMatchObject({ from: 'n1', to: 'n2' });
    expect(groups[0]?.members).toHaveLength(20);
  });

  it('keep the two directions of a link apart', () => {
    const { groups } = groupMessagesInFlight([...burst(20), ...burst(20, 'n2', 'n1')], null);
    expect(groups.map(({ from }) => from).sort()).toEqual(['n1', 'n2']);
  });

  it('keep distant messages on a link separate', () => {
    const { groups } = groupMessagesInFlight([...burst(10), ...burst(10, 'n1', 'n2', 5_000)], null);
    expect(groups).toHaveLength(2);
  });

  it('are not formed on a crowded stage, where every message is a small shape', () => {
    const links = Array.from(
      { length: MAX_INDIVIDUAL_MESSAGES },
      (_, place) => [`n${place}`, `m${place}`] as const,
    );
    const messages = links.flatMap(([from, to]) => burst(8, from, to));
    expect(groupMessagesInFlight(messages, null)).toEqual({ singles: messages, groups: [] });
  });

  it('exclude selected and delayed messages, and those about to be lost', () => {
    const many = burst(20);
    many[4] = createTestMessage('n1', 'n2', 5, 4, { diesAtMicros: 5_000, lossReason: 'loss' });
    many[5] = createTestMessage('n1', 'n2', 6, 5, { delayed: { atMicros: 6, share: 0 } });
    const { singles, groups } = groupMessagesInFlight(many, 'n1>n2#2');
    expect(singles.map(messageIdOf).sort()).toEqual(['n1>n2#2', 'n1>n2#5', 'n1>n2#6']);
    expect(groups[0]?.members).toHaveLength(17);
  });

  it('draw every message once, whatever the traffic', () => {
    const any = fc.array(
      fc.record({
        from: fc.constantFrom('n1', 'n2', 'n3'),
        to: fc.constantFrom('m1', 'm2'),
        sentAtMicros: fc.integer({ min: 0, max: 30_000 }),
      }),
      { maxLength: 400 },
    );
    fc.assert(
      fc.property(any, (sent) => {
        const messages = sent.map(({ from, to, sentAtMicros }, place) =>
          createTestMessage(from, to, place, sentAtMicros),
        );
        const { singles, groups } = groupMessagesInFlight(messages, null);
        const drawn = [...singles, ...groups.flatMap(({ members }) => members)];
        expect(drawn).toHaveLength(messages.length);
        expect(new Set(drawn)).toEqual(new Set(messages));
        for (const { members, from, to } of groups) {
          expect(members.length).toBeGreaterThan(1);
          expect(members.every((each) => each.from === from && each.to === to)).toBe(true);
        }
      }),
    );
  });

  it('keep their key when one message arrives', () => {
    const many = burst(20);
    const before = groupMessagesInFlight(many, null).groups[0];
    const after = groupMessagesInFlight(many.slice(1), null).groups[0];
    expect(after?.key).toBe(before?.key);
  });
});
