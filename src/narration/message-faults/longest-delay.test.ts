import { expect, it } from 'vitest';
import { describeMessageFaults } from './describe-message-faults.ts';

it('gives the longest delay of several late messages', () => {
  const protocol = { describeMessage: () => ({ label: 'YES' }) };
  const messages = [120, 340, 200].map((millis, index) => ({
    from: `n${index + 2}`,
    to: 'n1',
    message: { type: 'yes' },
    sentAtMicros: 1_000_000,
    arrivesAtMicros: 1_000_000 + millis * 1_000,
  }));
  expect(describeMessageFaults(protocol, messages)).toMatch(
    /^3 messages .* take up to 340\sms to arrive$/,
  );
});
