import { describe, expect, it } from 'vitest';
import { raft } from '../../protocols/raft/index.ts';
import { milliseconds } from '../../sim/data/time.ts';
import { Run } from '../../sim/run/run.ts';
import { causalFuture, causalPast } from '../history/causality.ts';
import { CausalHighlightTracker, highlightText, selectedEventOf } from './causal-highlight.ts';

const start = (): Run =>
  Run.start(raft, {
    protocol: 'raft',
    seed: 42,
    nodes: 5,
    clients: [{}],
    untilMicros: milliseconds(60_000),
    script: [],
  });

/** Returns the first event at or after `from` that sends messages. */
const firstSending = (run: Run, from = 0): number => {
  for (const record of run.records.between(from, run.records.length)) {
    if (record.sent.length > 0) return record.index;
  }
  throw new Error('Nothing was sent.');
};

describe('the highlighted events', () => {
  it('are the causes of the selected event', () => {
    const run = start();
    run.advanceTo(milliseconds(600));
    const event = run.eventCount - 1;
    const lit = new CausalHighlightTracker().highlightFor(run, event, 'past');
    expect([...(lit?.events ?? [])]).toEqual([...causalPast(run.events, event)]);
  });

  it('grow with the known run when they are its effects', () => {
    const run = start();
    run.advanceTo(milliseconds(300));
    const event = firstSending(run);
    const watcher = new CausalHighlightTracker();
    const early = watcher.highlightFor(run, event, 'future')?.events.size ?? 0;
    run.advanceTo(milliseconds(600));
    const late = watcher.highlightFor(run, event, 'future');
    expect(late?.events.size).toBeGreaterThan(early);
    expect([...(late?.events ?? [])]).toEqual([...causalFuture(run.events, event)]);
  });

  it('keep their identity until they change', () => {
    const run = start();
    run.advanceTo(milliseconds(600));
    const watcher = new CausalHighlightTracker();
    const event = firstSending(run);
    const past = watcher.highlightFor(run, event, 'past');
    run.advanceTo(milliseconds(900));
    expect(watcher.highlightFor(run, event, 'past')).toBe(past);
    const future = watcher.highlightFor(run, event, 'future');
    expect(future).not.toBe(past);
    expect(watcher.highlightFor(run, event, 'future')).toBe(future);
  });

  it('drop events invalidated by a change in the past', () => {
    const run = start();
    run.advanceTo(milliseconds(900));
    const watcher = new CausalHighlightTracker();
    const event = firstSending(run);
    const last = run.eventCount - 1;
    watcher.highlightFor(run, event, 'future');
    run.seekToEvent(event + 2);
    run.intervene({ kind: 'kill', node: 'n1' });
    expect([...(watcher.highlightFor(run, event, 'future')?.events ?? [])]).toEqual([
      ...causalFuture(run.events, event),
    ]);
    expect(watcher.highlightFor(run, last, 'past')).toBeNull();
  });
});

describe('the description of a highlight', () => {
  it('gives the direction and the event count', () => {
    expect(highlightText({ event: 4, direction: 'past', events: new Set([1, 4]) })).toBe(
      'Causes highlighted: 2 events.',
    );
    expect(highlightText({ event: 4, direction: 'future', events: new Set([4]) })).toBe(
      'Effects so far highlighted: this event alone.',
    );
  });
});

describe('the event for a selection', () => {
  const runWithMessage = () => {
    const run = start();
    run.advanceTo(milliseconds(100));
    while (run.world.messages().length === 0) run.stepForward();
    return run;
  };

  it('is the sending of a message in flight', () => {
    const run = runWithMessage();
    const [message] = run.world.messages();
    const id = `${message?.from}>${message?.to}#${message?.sequence}`;
    expect(selectedEventOf({ run, selection: { kind: 'message', id }, eventOfMessage: null })).toBe(
      message?.cause,
    );
  });

  it('comes from the message history when that is available', () => {
    const run = runWithMessage();
    const eventOfMessage = (_run: Run, id: string) => (id === 'n1>n2#1' ? 7 : null);
    const eventOf = (id: string) =>
      selectedEventOf({ run, selection: { kind: 'message', id }, eventOfMessage });
    expect(eventOf('n1>n2#1')).toBe(7);
    expect(eventOf('n1>n2#99')).toBeNull();
  });

  it('is null for nodes and links', () => {
    const run = start();
    expect(
      selectedEventOf({ run, selection: { kind: 'node', id: 'n1' }, eventOfMessage: null }),
    ).toBeNull();
    expect(
      selectedEventOf({ run, selection: { kind: 'event', index: 3 }, eventOfMessage: null }),
    ).toBe(3);
  });
});
