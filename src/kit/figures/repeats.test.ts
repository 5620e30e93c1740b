import { expect, it } from 'vitest';
import { messageIdOf } from '../../sim/run/record.ts';
import { findRepeats } from './repeats.ts';

/** Returns, for each lost message, the step that it repeats or else its own. */
const originalsOf = (types) => {
  const events = types.map((type, index) =>
    type === 'restart'
      ? { kind: 'intervention', index, sent: [] }
      : {
          kind: 'timer',
          index,
          sent: [{ from: 'n2', to: 'n1', sequence: index, message: { type } }],
        },
  );
  const messages = new Map(
    events.flatMap((event, step) =>
      event.sent.map((sent) => [messageIdOf(sent), { step, sent, isLost: true, end: { step } }]),
    ),
  );
  const repeats = findRepeats(events, messages);
  return [...messages.keys()].map((id) => messages.get(repeats.get(id) ?? id).step);
};

it('counts equal rounds at the first, and starts again after a restart', () => {
  expect(originalsOf(['vote', 'ask', 'ask', 'ask'])).toEqual([0, 1, 1, 1]);
  expect(originalsOf(['vote', 'ask', 'ask', 'restart', 'ask'])).toEqual([0, 1, 1, 4]);
});
