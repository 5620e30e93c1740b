import { beforeEach, describe, expect, it } from 'vitest';
import { raft } from '../protocols/raft/index.ts';
import { CausalHighlightTracker } from '../session/view/causal-highlight.ts';
import { milliseconds } from '../sim/data/time.ts';
import { type MessageInFlight, messageIdOf } from '../sim/run/record.ts';
import { Run } from '../sim/run/run.ts';
import { HighlightTracker } from './highlight.ts';

let run: Run;
/** The event that sends the first vote requests. */
let asks: number;
/** The arrival of one of these. */
let arrival: number;
let request: MessageInFlight;

beforeEach(() => {
  run = Run.start(raft, {
    protocol: 'raft',
    seed: 42,
    nodes: 5,
    clients: [{}],
    untilMicros: milliseconds(60_000),
    script: [],
  });
  run.advanceTo(milliseconds(600));
  for (const record of run.records) {
    if (record.kind === 'diskDone' && record.sent.length > 1) {
      asks = record.index;
      break;
    }
  }
  for (const record of run.records.between(asks, run.records.length)) {
    if (record.kind === 'deliver' && record.cause === asks) {
      arrival = record.index;
      request = record.message;
      break;
    }
  }
});

const lightOf = (
  event: number,
  direction: 'past' | 'future',
  message: string | null = null,
  watcher = new HighlightTracker(),
) => {
  const lit = new CausalHighlightTracker().highlightFor(run, event, direction);
  if (lit === null) throw new Error('There is no such event.');
  return watcher.highlightFor(run, lit, message);
};

describe('the causes of an event', () => {
  it('highlight their nodes and the links that their messages used', () => {
    run.seekToEvent(arrival + 1);
    const { nodes, links } = lightOf(arrival, 'past');
    expect([...nodes].sort()).toEqual([request.from, request.to].sort());
    expect(links).toEqual([[request.from, request.to]]);
  });

  it('highlight the message that led to it, but not others sent with it', () => {
    run.seekToEvent(asks + 1);
    const { hasMessage } = lightOf(arrival, 'past');
    const lit = run.world.messages().filter(hasMessage);
    expect(lit.map(messageIdOf)).toEqual([messageIdOf(request)]);
    expect(run.world.messages().length).toBeGreaterThan(1);
  });

  it('are highlighted only up to the current time', () => {
    run.seekToEvent(asks);
    expect(lightOf(arrival, 'past').links).toEqual([]);
    run.seekToEvent(asks + 1);
    expect(lightOf(arrival, 'past').links).toEqual([[request.from, request.to]]);
  });
});

describe('the effects of an event', () => {
  it('are highlighted further as the run advances, and less as it rewinds', () => {
    const watcher = new HighlightTracker();
    const lit = new CausalHighlightTracker().highlightFor(run, asks, 'future');
    if (lit === null) throw new Error('There is no such event.');
    const litNodes = (): readonly string[] => [...watcher.highlightFor(run, lit, null).nodes];
    run.seekToEvent(asks + 1);
    expect(litNodes()).toEqual([request.from]);
    run.seekToEvent(arrival + 1);
    expect(litNodes()).toEqual([request.from, request.to]);
    run.seekTo(milliseconds(600));
    expect([...litNodes()].sort()).toEqual(['n1', 'n2', 'n3', 'n4', 'n5']);
    run.seekToEvent(asks + 1);
    expect(litNodes()).toEqual([request.from]);
  });

  it('highlight every message that it sent', () => {
    run.seekToEvent(asks + 1);
    const { hasMessage } = lightOf(asks, 'future');
    const sent = run.world.messages().filter(({ cause }) => cause === asks);
    expect(run.world.messages().filter(hasMessage)).toEqual(sent);
    expect(sent).toHaveLength(4);
  });
});

describe('a selected message', () => {
  it('is highlighted with both endpoints, even before it arrives', () => {
    run.seekToEvent(asks + 1);
    const { nodes, links, hasMessage } = lightOf(asks, 'past', messageIdOf(request));
    expect([...nodes].sort()).toEqual([request.from, request.to].sort());
    expect(links).toEqual([[request.from, request.to]]);
    expect(run.world.messages().filter(hasMessage).map(messageIdOf)).toEqual([
      messageIdOf(request),
    ]);
  });
});

describe('the highlight', () => {
  it('keeps its identity while it is unchanged', () => {
    const watcher = new HighlightTracker();
    const lit = new CausalHighlightTracker().highlightFor(run, arrival, 'past');
    if (lit === null) throw new Error('There is no such event.');
    const before = watcher.highlightFor(run, lit, null);
    run.advanceTo(milliseconds(700));
    expect(watcher.highlightFor(run, lit, null)).toBe(before);
  });
});
