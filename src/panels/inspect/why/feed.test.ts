import { describe, expect, it } from 'vitest';
import { RunHistory } from '../../../session/history/run-history.ts';
import {
  createEventRecord,
  createInterventionRecord,
  feedEvents,
  minimalTestProtocol,
} from '../../../session/testing/records.ts';
import { ListedRecords } from '../../../sim/testing/listed-records.ts';
import { citationOf, eventFeedLines } from './feed.ts';

const told = {
  ...minimalTestProtocol,
  narrate: ({ kind }: { kind: string }) => (kind === 'timer' ? { text: 'does something' } : null),
};

const records = new ListedRecords([
  createEventRecord('timer', 0, { node: 'n1', timer: 'tick', byHand: false }),
  createEventRecord('diskDone', 1, { node: 'n1', stored: true }),
  createInterventionRecord(2, 0, { kind: 'cut', from: 'n1', to: 'n2' }),
  createInterventionRecord(3, 0, { kind: 'cut', from: 'n2', to: 'n1' }),
  createEventRecord('timer', 4, { node: 'n1', timer: 'tick', byHand: false }),
]);

const feed = (eventCount: number) => {
  const history = new RunHistory(told);
  feedEvents(history, records);
  return { records, history, eventCount };
};

const indices = (lines: ReturnType<typeof eventFeedLines>) =>
  lines.map(({ record: { index }, lastEvent }) => [index, lastEvent]);

describe('the feed', () => {
  it('lists narrated events newest first, and groups simultaneous cuts', () => {
    expect(indices(eventFeedLines(feed(5), false, 10))).toEqual([
      [4, 4],
      [2, 3],
      [0, 0],
    ]);
  });

  it('never lists events after the current time', () => {
    expect(indices(eventFeedLines(feed(3), false, 10))).toEqual([
      [2, 2],
      [0, 0],
    ]);
    expect(indices(eventFeedLines(feed(3), true, 10))).toEqual([
      [2, 2],
      [1, 1],
      [0, 0],
    ]);
  });

  it('keeps only the latest lines', () => {
    expect(indices(eventFeedLines(feed(5), false, 1))).toEqual([[4, 4]]);
    expect(indices(eventFeedLines(feed(5), true, 2))).toEqual([
      [4, 4],
      [3, 3],
    ]);
  });
});

describe('a citation', () => {
  const paper = { paper: 'Ongaro, In Search of …', section: '' };
  const rule = {
    id: 'raft/vote',
    title: 'One vote',
    claim: 'Only one.',
    citation: { ...paper, section: '§5.2' },
  };
  const protocol = { title: 'Raft', paper, rules: [rule] };

  it('names the protocol for its own paper, and the authors for another', () => {
    expect(citationOf(protocol, { citation: { ...paper, section: '§5.4' } })?.label).toBe(
      'Raft §5.4',
    );
    const other = { paper: 'Lamport, The Part-Time Parliament', section: '§2' };
    expect(citationOf(protocol, { citation: other })?.label).toBe('Lamport §2');
  });

  it('gives the rule’s claim, and defaults to the rule’s section of the paper', () => {
    expect(citationOf(protocol, { rule: 'raft/vote' })).toEqual({
      rule: 'raft/vote',
      label: 'Raft §5.2',
      claim: 'One vote. Only one.',
      url: null,
    });
    expect(citationOf(protocol, {})).toBeNull();
  });
});
