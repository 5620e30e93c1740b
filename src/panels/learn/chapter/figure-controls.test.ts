import { describe, expect, it } from 'vitest';
import { describeChange, findResult } from '../../../course/chapters/changes.ts';
import { parseChapter } from '../../../course/chapters/chapter.ts';
import { textIds } from '../../../course/chapters/library.ts';
import { matchAnswer } from '../../../scenario/stories/run-question.ts';
import {
  changedFigureEndMicros,
  parseWhenLineQuery,
  playFigureWithControls,
} from '../../../session/course/changed-figure.ts';
import { loadChapter } from './load-chapter.ts';
import { loadFigure, openFigure } from './load-figure.ts';

const STORY = `# Two reads (ends 600 ms)
on dynamo
with nodes 3, N 3, R 1, W 2, quorum strict, readRepair never, latency 10 ms, attempts 1, timeout 200 ms
10 ms partition n1 n2 c1 | n3 c2 "A partition separates n3."
50 ms c1 put x=1 to n1
200 ms c2 get x to n3
240 ms "The read returns no value."`;

const chapterOf = (...rows) =>
  `# Chapter: T\n\n\`\`\`story\n${STORY}\n${rows.join('\n')}\n\`\`\`\n`;
const open = async (rows, positions) => {
  const [part] = parseChapter(chapterOf(...rows)).parts;
  return openFigure(await loadFigure(part), part, positions);
};
const resultOf = async (rows, positions) =>
  (await open(rows, positions)).player.steps.at(-1).at(-1).text;
const PARTITION = 'control: switch "Partition": 10 ms partition n1 n2 c1 | n3 c2';

describe('a lecturer’s control', () => {
  it('starts at the position that the story has, and shows its captions there', async () => {
    const rows = [
      PARTITION,
      'Control: slider “W” 1 to 3: with W {}',
      '// control: choice "Crash" n1, n2: 20 ms crash {}',
    ];
    const { controls } = await loadFigure(parseChapter(chapterOf(...rows)).parts[0]);
    expect(controls.map(({ initial, positions }) => positions[initial].label)).toEqual([
      'on',
      '2',
      'none',
    ]);
    expect(await resultOf(rows, [1, 1, 0])).toBe('The read returns no value.');
  });

  it('removes the story’s action, and shows none of its captions', async () => {
    const stops = (await open([PARTITION], [0])).player.steps.map(([, changed]) => changed);
    expect(stops.at(-1).text).toMatch(/^c2 reads x ?= ?1 from n3\. “Linearizab\w+” holds/);
    expect(stops.map(({ text }) => text).join(' ')).not.toMatch(/partition|no value/);
  });

  it.each([
    'when off: 230 ms "So x is “1”."',
    'When ANY: at 0.23 s “So x is “1”.”',
    '// when on or off: 230ms "So x is “1”." ',
  ])('plays from where the runs part to the sentence in %j', async (row) => {
    const { steps, store } = (await open([PARTITION, row], [0])).player;
    expect(steps[0].map(({ atMicros }) => atMicros)).toEqual([9_999, 9_999]);
    expect(steps[store.getState().index][1]).toMatchObject({
      atMicros: 230_000,
      text: 'So x is “1”.',
    });
  });

  it('answers from the run, whatever value the author claims', async () => {
    expect(await resultOf([PARTITION, 'when off: outcome c2 1 is 99'], [0])).toMatch(
      /^c2 reads x ?= ?1 from n3\.$/,
    );
  });

  it('starts at a parameter’s default if the story does not set it', async () => {
    const [part] = parseChapter(
      chapterOf('control: slider "V" 1 to 3: with virtualNodes {}'),
    ).parts;
    expect((await loadFigure(part)).controls[0].initial).toBe(0);
    const [other] = parseChapter(
      '# Chapter: T\n```figure paxos/one-proposer\ncontrol: choice "R" off, on: with refusals {}\n```',
    ).parts;
    expect((await loadFigure(other)).controls[0].initial).toBe(1);
  });

  it('replaces the action of the story’s own value', async () => {
    const rows = ['control: slider "Read at" 20 ms, 200 ms: {} c2 get x to n3'];
    const { script } = (await open(rows, [0])).player.sides[1].session.currentPlace().scenario;
    expect(script.map(({ atMicros }) => atMicros)).toEqual([10_000, 20_000, 50_000]);
  });

  it('opens beside a changed run, and then names both runs by their positions', async () => {
    const [part] = parseChapter(chapterOf(PARTITION, 'control: open beside off')).parts;
    const figure = await loadFigure(part);
    const { sides } = (await openFigure(figure, part, figure.opening)).player;
    expect(sides.map(({ label }) => label)).toEqual(['Partition: on', 'Partition: off']);
  });

  it.each([
    [`${PARTITION}\ncontrol: open beside of`, /Unknown position "of"/],
    ['control: swich "A": 1 ms crash n1', /^Line 11: .*Did you mean "switch"/],
    ['control: toggle "A": 1 ms crash n1', /^Line 11: Unknown control "toggle"/],
    ['control: switch 1 ms crash n1', /^Line 11: .*label in quotes/],
    ['control: slider "R" 1 to 900000000: with R {}', /^Line 11: .*2 to 12 values/],
    ['control: slider "R" 1 to 3: with R 2', /^Line 11: Put \{\}/],
    ['control: until soon', /^Line 11: Cannot read this time/],
    [`${PARTITION}\nwhen on, 2: agree is yes`, /^Line 12: .*one position for each/],
    [`${PARTITION}\nwhen off: 3 weeks "A."`, /^Line 12: Cannot read this time/],
    [`${PARTITION}\nwhen off: 2 s "A."`, /Add "control: until 2 s"/],
    [`${PARTITION}\nwhen on or of: "A."`, /Unknown position "of"/],
    [`${PARTITION}\ncontrol: show diagram "Nope"`, /Unknown tab/],
    ['control: rule nonsense', /"nonsense": Unknown rule/],
    ['control: switch "A": 1 ms crsh n1', /"A": .*Did you mean "crash"/],
    ['control: switch "A": 1 ms crash n9', /"A": .*n9/],
    ['control: switch "A": with R 1', /would change nothing/],
    ['control: slider "R" 2 to 3: with R {}', /uses none of these values/],
    [`${PARTITION}\nwhen off: holds nonsense is yes`, /In the query "holds nonsense"/],
    [`${PARTITION}\nwhen of: agree is yes`, /Unknown position "of"/],
    [`${PARTITION}\nwhen off: vlue n1 is 1`, /In the query "vlue n1"/],
  ])('explains the mistake in %j', async (row, message) => {
    await expect(open([row], [0])).rejects.toThrow(message);
  });

  it('leaves a caption that starts with “Control:” or “When” alone', () => {
    const caption = 'Control: the same run without a fault.\nWhen n1 fails: the read is stale.';
    const [part] = parseChapter(
      `# Chapter: T\n\`\`\`figure raft/figure-8\n${caption}\n\`\`\``,
    ).parts;
    expect(part.caption).toBe(caption.replace('\n', ' '));
  });
});

it('tells once, in at most 12 steps, why Figure 8 goes wrong without its rule', async () => {
  const { parts } = await loadChapter('#/chapter/raft');
  const part = parts.filter(({ kind }) => kind === 'figure')[4];
  const figure = await loadFigure(part);
  const { steps } = (await openFigure(figure, part, [1 - figure.controls[0].initial])).player;
  expect(steps.length).toBeLessThanOrEqual(12);
  expect(steps.filter(([, changed]) => /merely because/.test(changed.text))).toHaveLength(1);
});

const combinations = ([first, ...rest]) =>
  first === undefined
    ? [[]]
    : first.positions.flatMap((_, index) => combinations(rest).map((tail) => [index, ...tail]));

describe.each(textIds)('the controls of the chapter %s', (id) => {
  it('play in every position, and each changes the result as the chapter says', async () => {
    for (const part of (await loadChapter(`#/chapter/${id}`)).parts) {
      if (part.kind !== 'figure' || part.whatIf.controls.length === 0) continue;
      const figure = await loadFigure(part);
      const { controls } = figure;
      const questions = part.whatIf.facts.map(({ query }) =>
        parseWhenLineQuery(figure.run, query, changedFigureEndMicros(figure, part)),
      );
      const moved = controls.map(({ initial, positions }) => (initial + 1) % positions.length);
      const { difference, steps } = (await openFigure(figure, part, moved)).player;
      const [[first], [last]] = [steps[0], steps.at(-1)];
      const authored = figure.stops.filter(
        ({ atMicros }) => atMicros > first.atMicros && atMicros < last.atMicros,
      );
      expect(steps.map(([{ text }]) => text)).toEqual(
        expect.arrayContaining(authored.map(({ text }) => text)),
      );
      expect(
        steps.slice(1).filter(([one, other]) => one.text === other.text && one.role !== 'fault'),
      ).toEqual([]);
      expect(
        steps.flat().filter(({ role, text }) => role && /(?<!read )\byour\b/i.test(text)),
      ).toEqual([]);
      expect(difference, `line ${part.line}`).not.toBeNull();
      for (const side of [0, 1]) {
        const times = steps.map((step) => step[side].atMicros);
        expect(times, `line ${part.line}`).toEqual(times.toSorted((a, b) => a - b));
      }
      const results = new Map();
      const keysBySentence = new Map();
      for (const positions of combinations(controls)) {
        const { run } = await playFigureWithControls(figure, part, positions);
        const labels = positions.map(
          (position, index) => controls[index].positions[position].label,
        );
        results.set(
          labels.join(),
          questions.map((question) => matchAnswer(run.protocol, run.scenario, question, []).answer),
        );
        if (describeChange(controls, positions) === '') continue;
        const written = findResult(controls, part.whatIf.results, positions);
        expect(written, `line ${part.line}: no sentence for ${labels}`).toBeDefined();
        keysBySentence.set(written, [...(keysBySentence.get(written) ?? []), labels.join()]);
      }
      for (const [{ text }, keys] of keysBySentence) {
        expect(new Set(keys.map((key) => `${results.get(key)}`)).size, `outcomes of: ${text}`).toBe(
          1,
        );
        expect(
          part.whatIf.facts.some(({ positions }) => keys.includes(positions.join())),
          `no test of: ${text}`,
        ).toBe(true);
      }
      part.whatIf.facts.forEach(({ positions, query, value }, index) => {
        const where = `line ${part.line}, when ${positions}: ${query}`;
        expect(results.get(positions.join())?.[index], where).toBe(value);
      });
      controls.forEach(({ label, positions }, index) => {
        const matters = [...results].some(([key, answers]) =>
          positions.some(
            (other) =>
              `${results.get(key.split(',').with(index, other.label).join())}` !== `${answers}`,
          ),
        );
        expect(matters, `line ${part.line}: “${label}” changes no answer`).toBe(true);
      });
    }
  });
});
