import { describe, expect, it } from 'vitest';
import { isEmphasised } from '../../session/history/moment-narration.ts';
import { intervened, message, plainProtocol, record } from '../../session/testing/records.ts';
import type { ClientContext } from '../../sim/clients/client.ts';
import type { Operation } from '../../sim/clients/operation.ts';
import type { AnyEffect } from '../../sim/machine/effect.ts';
import { defaultClientSettings } from '../../sim/scenario/scenario.ts';
import { describeEvent, eventNarrationOf } from './events.ts';

const request = { client: 'c1', sequence: 1 };

const waiting = (operation: Operation, target = 'n2', asksAll = false) => ({
  value: 'waiting',
  context: {
    open: {
      request,
      operation,
      target,
      attempts: 1,
      invokedAtMicros: 0,
      asksAll,
      answers: [],
    },
    queue: [],
    settings: defaultClientSettings,
    believes: target,
    sequence: 1,
  } satisfies Partial<ClientContext>,
});

const put = { kind: 'put', key: 'x', value: '7' } as const;

const client = (effects: readonly AnyEffect[], operation: Operation = put) =>
  record('deliver', 0, {
    node: 'c1',
    before: waiting(operation),
    after: waiting(operation),
    effects,
    message: message('n2', 'c1', 1, 0),
  });

const completed = (more: Partial<Extract<AnyEffect, { kind: 'complete' }>>) =>
  [
    {
      kind: 'complete',
      request,
      outcome: 'ok',
      result: { kind: 'done' },
      reason: null,
      answeredBy: 'n2',
      ...more,
    },
  ] as const;

const textOf = (event: Parameters<typeof eventNarrationOf>[1]) =>
  eventNarrationOf(plainProtocol, event)?.text;

describe('an intervention', () => {
  it('is narrated as a full clause', () => {
    expect(eventNarrationOf(plainProtocol, intervened(0, 0, { kind: 'kill', node: 'n1' }))).toEqual(
      {
        text: 'n1 crashes',
      },
    );
  });

  it('names the client that sends the request', () => {
    const operation = intervened(0, 0, {
      kind: 'operation',
      client: 'c1',
      operation: put,
      to: 'n2',
    });
    expect(eventNarrationOf(plainProtocol, operation)).toEqual({
      text: 'c1 asks n2 to write x=7',
    });
  });
});

describe('a client operation', () => {
  it('is narrated when it is invoked', () => {
    expect(textOf(client([{ kind: 'invoke', request, operation: put }]))).toBe(
      'asks n2 to write x=7',
    );
  });

  it.each([
    [
      put,
      { result: { kind: 'done' } },
      'receives a reply from n2: the request to write x=7 succeeded',
    ],
    [
      { kind: 'get', key: 'x' },
      { result: { kind: 'value', value: '5' } },
      'receives a reply from n2: x=5',
    ],
    [
      { kind: 'get', key: 'x' },
      { result: { kind: 'value', value: null } },
      'receives a reply from n2: x is empty',
    ],
    [
      put,
      { outcome: 'fail', result: null, reason: 'not served' },
      'learns that its request to write x=7 failed: not served',
    ],
    [
      put,
      { outcome: 'unknown', result: null, reason: 'no answer after 6 attempts' },
      'gives up on its request to write x=7: no answer after 6 attempts',
    ],
  ] as const)('%j with %j reads: %s', (operation, more, text) => {
    expect(textOf(client(completed(more), operation))).toBe(text);
  });

  it('is emphasised when it does not succeed', () => {
    expect(isEmphasised(plainProtocol, client(completed({})))).toBe(false);
    expect(isEmphasised(plainProtocol, client(completed({ outcome: 'unknown' })))).toBe(true);
  });

  it('is narrated when the client tries another server', () => {
    const sent = [message('c1', 'n3', 1, 0, { message: { type: 'request' } })];
    const about = { node: 'c1', before: waiting(put), after: waiting(put, 'n3'), sent };
    expect(textOf(record('timer', 0, { ...about, timer: 'requestTimeout', byHand: false }))).toBe(
      'times out and asks n3 to write x=7',
    );
    expect(textOf(record('deliver', 0, { ...about, message: message('n2', 'c1', 1, 0) }))).toBe(
      'is redirected by n2 and asks n3 to write x=7',
    );
    const all = { ...about, after: waiting(put, 'n3', true) };
    expect(textOf(record('timer', 0, { ...all, timer: 'requestTimeout', byHand: false }))).toBe(
      'times out and asks all servers to write x=7',
    );
  });
});

describe('every event', () => {
  it('has a description in the full event list, even without narration', () => {
    const lost = record('lost', 0, { message: message('n1', 'n2', 1, 0), reason: 'cut' });
    expect(eventNarrationOf(plainProtocol, lost)).toBeNull();
    expect(describeEvent(plainProtocol, lost).text).toBe(
      'a message from n1 to n2 (ping) is lost: the link is cut',
    );
    const timer = record('timer', 0, { node: 'n1', timer: 'electionTimeout', byHand: true });
    expect(describeEvent(plainProtocol, timer).text).toBe('handles its election timeout early');
  });

  it('says when a message was ignored', () => {
    const arrived = record('deliver', 0, { node: 'n2', message: message('n1', 'n2', 1, 0) });
    expect(describeEvent(plainProtocol, arrived).text).toBe(
      'receives ping from n1 (ping), and ignores it',
    );
  });
});
