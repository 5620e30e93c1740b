import fc from 'fast-check';
import { describe, expect, it } from 'vitest';
import { LogicalClocks } from '../../check/run/logical-clocks.ts';
import {
  concurrentPairs,
  consistentCuts,
  formatCut,
  judgeCut,
} from '../../protocols/messages/properties/events.ts';
import { CourseError } from '../course.ts';
import { generateExercise } from '../exercises/library.ts';
import { proofAddress } from '../exercises/proof.ts';
import { DIAGRAM_PREFIX } from '../exercises/titles.ts';
import { runStory } from '../lessons/compile-story.ts';
import { loadItem } from '../load-course.ts';
import { cutSizesOf, type MessageDiagram } from './diagram.ts';
import { applyEdit, chooseSpot, openDiagram, typeText, undo } from './editor.ts';
import { addMessage, removeEvent, withEventAt } from './edits.ts';
import { formatDiagram, packDiagram, parseDiagram, unpackDiagram } from './notation.ts';
import { stampEvents, storyOf } from './run-diagram.ts';

const TEXTBOOK = 'P1: a b\nP2: c d\nP3: e f\nb -> c, d -> f';

const stampsOf = (text: string) =>
  Object.fromEntries(
    stampEvents(parseDiagram(text)).map(({ name, lamport, vector }) => [
      name,
      `${lamport} ${vector.join('')}`,
    ]),
  );

describe('a diagram', () => {
  it('gets the textbook’s timestamps and concurrent pairs', () => {
    expect(stampsOf(TEXTBOOK)).toEqual({
      ...{ a: '1 100', b: '2 200', c: '3 210' },
      ...{ d: '4 220', e: '1 001', f: '5 222' },
    });
    const pairs = concurrentPairs(stampEvents(parseDiagram(TEXTBOOK)));
    expect(pairs).toEqual(['a ∥ e', 'b ∥ e', 'c ∥ e', 'd ∥ e']);
  });

  it('can have a multicast, and a message that overtakes another', () => {
    expect(stampsOf('p: a b; q: c d; r: e; a -> d, b -> c, a -> e')).toEqual({
      ...{ a: '1 100', b: '2 200', c: '3 210', d: '4 220', e: '2 101' },
    });
  });

  it.each([
    ['b e', 'The cut {a, b, e} is consistent', 'The message of b is in transit.'],
    ['{a, c}', 'The cut {a, c} is inconsistent', 'the receipt c, but not its send b.'],
    ['', 'The cut {} is consistent', 'No message is in transit.'],
  ])('judges the cut "%s"', (cut, start, end) => {
    const diagram = parseDiagram(`${TEXTBOOK}\ncut: ${cut}`);
    const { sentence } = judgeCut(stampEvents(diagram), cutSizesOf(diagram));
    expect([sentence.startsWith(start), sentence.endsWith(end)], sentence).toEqual([true, true]);
  });

  it('can use story keywords and node names as its own names', () => {
    expect(stampsOf("n2: to and 1; cut1: n1 e' α; to -> n1")).toMatchObject({ α: '4 13' });
  });
});

const spot = fc.record({ processIndex: fc.nat(2), slot: fc.nat(8) });
const drawn = fc
  .array(fc.tuple(spot, spot), { maxLength: 9 })
  .map(
    (strokes) =>
      strokes.reduce(
        (state, [start, end]) =>
          applyEdit(state, '', (diagram) =>
            start.processIndex === end.processIndex
              ? withEventAt(diagram, start)[0]
              : addMessage(diagram, start, end),
          ),
        openDiagram(parseDiagram('P1:\nP2:\nP3:')),
      ).diagram,
  );

/** The direct causes of an event, from the diagram alone. */
const causesOf = ({ messages, processes }: MessageDiagram, name: string): string[] => [
  ...processes.flatMap(({ events }) => events[events.indexOf(name) - 1] ?? []),
  ...messages.flatMap(({ from, to }) => (to === name ? from : [])),
];

it('agrees with the definitions and the space-time panel on any drawn diagram', async () => {
  await fc.assert(
    fc.asyncProperty(drawn, async (diagram) => {
      const pastOf = (name: string): string[] => [name, ...causesOf(diagram, name).flatMap(pastOf)];
      const chainOf = (name: string): number =>
        1 + Math.max(0, ...causesOf(diagram, name).map(chainOf));
      const lines = diagram.processes.map(({ events }) => events);
      const events = stampEvents(diagram);
      expect(events.map(({ name }) => name).sort()).toEqual(lines.flat().sort());
      for (const { name, lamport, vector } of events) {
        const past = pastOf(name);
        expect(lamport).toBe(chainOf(name));
        expect(vector).toEqual(lines.map((line) => line.filter((e) => past.includes(e)).length));
      }
      const closedSets = lines
        .reduce<string[][]>(
          (sets, line) =>
            sets.flatMap((set) => [set, ...line.map((_, i) => [...set, ...line.slice(0, i + 1)])]),
          [[]],
        )
        .filter((set) => set.flatMap((e) => causesOf(diagram, e)).every((e) => set.includes(e)));
      expect(consistentCuts(events, 3, Infinity).map((cut) => formatCut(events, cut))).toEqual(
        closedSets.map((set) => `{${set.join(', ')}}`),
      );
      const clocks = new LogicalClocks();
      for (const record of (await runStory(storyOf(diagram))).records) clocks.observe(record);
      expect(clocks.events.map(({ lamport }) => lamport)).toEqual(events.map((e) => e.lamport));
      expect(unpackDiagram(packDiagram(diagram))).toEqual(diagram);
    }),
    { numRuns: 20 },
  );
});

describe('the notation', () => {
  it.each([
    '\ufeffP1: a, b\r\nP2:\u00a0c d  # the middle\r\n\r\nP3 : e f\r\nb → c; d –> f.',
    'b->c\nd-->f\nP1: a b; P2: c d; P3: e f',
  ])('reads %j like the clean text', (text) => {
    expect(formatDiagram(parseDiagram(text))).toBe(TEXTBOOK);
  });

  it('keeps the labels of messages', () => {
    const text = 'P1: a\nP2: b\nm1: a -> b\ncut: a';
    expect(formatDiagram(parseDiagram(text))).toBe(text);
  });

  it.each([
    ['P1: a b', 'A diagram has 2 to 8 processes'],
    ['P1: a\nP2: a', 'Line 2: Two events are called a.'],
    ['P1: a\nP1: b', 'Line 2: The process P1 is listed twice.'],
    ['P1: a\nBob b', 'Line 2: Cannot read "Bob b". Expected a process'],
    ['P1: <b\nP2: c', 'is not a name'],
    [`${TEXTBOOK}\na -> x`, 'Line 5: There is no event x.'],
    [`${TEXTBOOK}\na -> b`, 'Line 5: a and b are events of the same process.'],
    [`${TEXTBOOK}\na -> c`, 'Line 5: c already receives a message.'],
    [`${TEXTBOOK}\nc -> e`, 'Line 5: c would be both a receipt and a send.'],
    [`${TEXTBOOK}\na -> e -> c`, 'Line 5: Cannot read "a -> e -> c". Write each message as'],
    ['P1: a b\nP2: c d\nb -> c, d -> a', 'Line 3: The messages form a cycle'],
    [`P1: ${Array.from({ length: 61 }, (_, index) => `e${index}`)}\nP2:`, 'at most 60 events'],
    ['x'.repeat(4_001), 'at most 4,000 characters'],
  ])('refuses mistake %#', (text, message) => {
    expect(() => parseDiagram(text)).toThrow(CourseError);
    expect(() => parseDiagram(text)).toThrow(message);
  });
});

describe('the editor', () => {
  const start = openDiagram(parseDiagram(`${TEXTBOOK}\ncut: b`));

  it('sends a message from the selected event to a new one, and undoes it', () => {
    const sent = chooseSpot(chooseSpot(start, { processIndex: 0, slot: 1 }), {
      processIndex: 2,
      slot: 2,
    });
    expect(sent.text).toContain('P3: e g f\nb -> c, d -> f, a -> g');
    expect(undo(sent).text).toBe(start.text);
  });

  it('refuses a message into the past and keeps the diagram', () => {
    const first = chooseSpot(start, { processIndex: 2, slot: 4 });
    const sent = chooseSpot(chooseSpot(first, { processIndex: 2, slot: 5 }), {
      processIndex: 0,
      slot: 0,
    });
    expect([sent.text, sent.editProblem]).toEqual([first.text, expect.stringContaining('cycle')]);
  });

  it('keeps invalid text beside the last valid diagram', () => {
    expect(typeText(start, 'P1: a a')).toMatchObject({ text: 'P1: a a', diagram: start.diagram });
  });

  it('deletes an event with its message, and leaves the cut in place', () => {
    expect(formatDiagram(removeEvent(start.diagram, 'b'))).toMatch(/\nd -> f\ncut: a$/);
  });
});

describe('the exercise on a diagram', () => {
  const kind = `${DIAGRAM_PREFIX}${packDiagram(parseDiagram(`${TEXTBOOK}\ncut: a c`))}`;

  it('asks for the timestamps, two relations and the cut, and shows no answer', async () => {
    const { fields, figure } = await generateExercise(kind, 1);
    const answers = fields.map(({ answer }) => answer);
    expect(answers.slice(0, 5)).toEqual(['1, 2', '3, 4', '1, 5', '2, 1, 0', '2, 2, 2']);
    expect(answers.slice(5).sort()).toEqual([
      'No',
      'They are concurrent',
      expect.stringMatching(/^[a-c] happened before [cdf]$/),
    ]);
    expect(JSON.stringify(figure)).not.toMatch(/above|below|bad/);
    expect(await proofAddress(fields[0])).toMatch(/^#\/[\w-]+\/s\//);
  });

  it('is marked as an item of an assignment', async () => {
    const item = await loadItem({ link: `#/exercise/${kind}?seed=1`, title: '' });
    expect(await item.mark({ responses: ['1 2', '1 2'] })).toMatchObject([{ score: 1 / 8 }]);
  });

  it('refuses a damaged link', async () => {
    await expect(generateExercise(kind.slice(0, -4), 1)).rejects.toThrow('damaged');
  });
});
