import { describe, expect, it } from 'vitest';
import { isEventEmphasised } from '../../session/history/moment-narration.ts';
import {
  createEventRecord,
  createInterventionRecord,
  createTestMessage,
  minimalTestProtocol,
} from '../../session/testing/records.ts';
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
  createEventRecord('deliver', 0, {
    node: 'c1',
    before: waiting(operation),
    after: waiting(operation),
    effects,
    message: createTestMessage('n2', 'c1', 1, 0),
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
  eventNarrationOf(minimalTestProtocol, event)?.text;

describe('an intervention', () => {
  it('is narrated as a full clause', () => {
    expect(
      eventNarrationOf(
        minimalTestProtocol,
        createInterventionRecord(0, 0, { kind: 'kill', node: 'n1' }),
      ),
    ).toEqual({
      text: 'n1 crashes',
    });
  });

  it('names the client that sends the request', () => {
    const operation = createInterventionRecord(0, 0, {
      kind: 'operation',
      client: 'c1',
      operation: put,
      to: 'n2',
    });
    expect(eventNarrationOf(minimalTestProtocol, operation)).toEqual({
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
    expect(isEventEmphasised(minimalTestProtocol, client(completed({})))).toBe(false);
    expect(isEventEmphasised(minimalTestProtocol, client(completed({ outcome: 'unknown' })))).toBe(
      true,
    );
  });

  it('is narrated when the client tries another server', () => {
    const sent = [createTestMessage('c1', 'n3', 1, 0, { message: { type: 'request' } })];
    const about = { node: 'c1', before: waiting(put), after: waiting(put, 'n3'), sent };
    expect(
      textOf(createEventRecord('timer', 0, { ...about, timer: 'requestTimeout', byHand: false })),
    ).toBe('times out and asks n3 to write x=7');
    expect(
      textOf(
        createEventRecord('deliver', 0, { ...about, message: createTestMessage('n2', 'c1', 1, 0) }),
      ),
    ).toBe('is redirected by n2 and asks n3 to write x=7');
    const all = { ...about, after: waiting(put, 'n3', true) };
    expect(
      textOf(createEventRecord('timer', 0, { ...all, timer: 'requestTimeout', byHand: false })),
    ).toBe('times out and asks all servers to write x=7');
  });
});

describe('every event', () => {
  it('has a description in the full event list, even without narration', () => {
    const lost = createEventRecord('lost', 0, {
      message: createTestMessage('n1', 'n2', 1, 0),
      reason: 'cut',
    });
    expect(eventNarrationOf(minimalTestProtocol, lost)).toBeNull();
    expect(describeEvent(minimalTestProtocol, lost).text).toBe(
      'a message from n1 to n2 (ping) is lost: the link is cut',
    );
    const timer = createEventRecord('timer', 0, {
      node: 'n1',
      timer: 'electionTimeout',
      byHand: true,
    });
    expect(describeEvent(minimalTestProtocol, timer).text).toBe(
      'handles its election timeout early',
    );
  });

  it('says when a message was ignored', () => {
    const arrived = createEventRecord('deliver', 0, {
      node: 'n2',
      message: createTestMessage('n1', 'n2', 1, 0),
    });
    expect(describeEvent(minimalTestProtocol, arrived).text).toBe(
      'receives ping from n1 (ping), and ignores it',
    );
  });
});
