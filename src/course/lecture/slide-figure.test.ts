import fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { setUpExperiment } from '../../narration/experiments/set-up.ts';
import { loadExperiments } from '../../narration/setup.ts';
import { experimentId } from '../../scenario/experiment-id.ts';
import { systemSetupOf } from '../../scenario/real-systems.ts';
import { readCourse } from '../address.ts';
import { slideBlocksOf } from '../course.ts';
import { startOfLecture } from '../export/starts.ts';
import { loadCourse } from '../load-course.ts';
// The file and its link stand for those that users already have. Never regenerate them.
import FILE from '../testing/slide-figures-version-1.txt?raw';
import LINK from '../testing/slide-figures-version-1-link.txt?raw';
import { checkSlide } from './check-slide.ts';
import { parseSlide } from './slide-content.ts';
import { loadSlidePicture } from './slide-figure.ts';

const load = (lines: string) => loadSlidePicture(parseSlide(`figure: ${lines}`).figures[0].value);
const describeFigure = async (lines: string): Promise<string> => (await load(lines)).description;

const WRITE = 'c1: write x=1 [0, 6]';
const STALE = `${WRITE}; c2: read x=0 [1, 4]; c3: read x=0 [7, 11]`;
const STALE_TEXT =
  'A history of operations. c1 wrote x = 1. c2 read x = 0, concurrently with “c1 wrote x = 1”. Afterwards, c3 read x = 0.';
const BARS = `c1: |------ write x=1 ------|
c2:    |-- read x=0 --|
c3:                            |-- read x=0 --|`;

test.each([
  ['file', FILE],
  ['link', LINK],
])('a stored %s has the same figures and rows, and exports their protocols', async (_, text) => {
  const course = await loadCourse(readCourse(text));
  expect(startOfLecture(course).protocols).toEqual(['dynamo', 'raft']);
  const slides = slideBlocksOf(course).map((block) => parseSlide(block.text));
  const pictures = await Promise.all(
    slides.flatMap(({ figures }) => figures).map(({ value }) => loadSlidePicture(value)),
  );
  expect(pictures.map(({ description }) => description)).toEqual(
    [
      /^(?!.*inearizable).*Afterwards, c3 read x = 0/,
      /Linearizable, in the order “P2 R\(x\)0”, “P1 W\(x\)1”, “P3 R\(x\)1”/,
      /Not linearizable: .*“c2 read x = 1” and “c3 read x = nothing”/,
      /Write quorum: n1 and n2. Read quorum: n2 and n3/,
      /One majority: n1 to n3. Another majority: n3 to n5/,
      /Stored the entry: n1 to n3. Voted: n3 to n5/,
      /regions. Round trips from Tokyo: California 110 ms/,
      /Virginia has n1 and c1.*Pune has n4.*n1 is the leader/,
      /Dublin has n3 and n4. n3 is the leader. Round trips from Dublin/,
      /Tokyo has n3 and c1. n3 is the leader/,
    ].map((pattern) => expect.stringMatching(pattern)),
  );
  expect(slides.at(-1).prose).toContain('- 3*f+1 servers\n  - 2*f+1 answer\n\n| Protocol | Round');
});

describe('a history', () => {
  test.each([
    `history ${STALE}`,
    `History:  ${STALE.replaceAll(';', ',').replaceAll(' ', '  ')}`,
    `HISTORY, ${STALE.replaceAll('read', 'Read')};`,
    `history initially 0; ${STALE}`,
    `history\n${BARS}`,
    `history\n// Ask first\n${BARS}\ncaption: Is it linearizable?\nText`,
  ])('hides its verdict in %j', async (lines) => {
    expect(await load(lines)).toMatchObject({ verdict: undefined, description: STALE_TEXT });
  });

  test.each([
    `history ${STALE} answer`,
    `history ${STALE}, with the Answer.`,
    `history answer: ${STALE}`,
    `History, answer\n${BARS}\n\nText`,
  ])('names the stale read in %j', async (lines) => {
    expect(await describeFigure(lines)).toBe(
      `${STALE_TEXT} Not linearizable: no legal order explains “c1 wrote x = 1” and “c3 read x = 0”.`,
    );
  });

  test('keeps the notation of textbooks, and gives a legal order', async () => {
    expect(await describeFigure('history P1: W(x)1 [0,5]; P2: R(x)0 [1,2] answer')).toContain(
      'Linearizable, in the order “P2 R(x)0”, “P1 W(x)1”.',
    );
  });

  test('is linearizable unless a read of the old value starts after the write', async () => {
    await fc.assert(
      fc.asyncProperty(fc.nat(12), fc.nat(5), async (start, length) => {
        const { verdict } = await load(
          `history ${WRITE}; c2: read x=0 [${start}, ${start + length}] answer`,
        );
        expect(verdict.kind).toBe(start > 6 ? 'violated' : 'holds');
      }),
      { seed: 1, numRuns: 40 },
    );
  });

  test('of a story ends at its stop, or at a link’s moment', async () => {
    const story = 'history dynamo/open-write-seen';
    const whole = await load(`${story} answer`);
    expect(whole).toMatchObject({ protocol: { id: 'dynamo' }, verdict: { kind: 'violated' } });
    expect((await load(story)).verdict).toBeUndefined();
    expect((await load('History ABD/first-visit, Stop 5, answer')).read.history).toHaveLength(1);
    expect((await load('history abd/first-visit?t=0.45')).read.history).toHaveLength(2);
  });
});

describe('the map', () => {
  const placement = {
    n1: 'virginia',
    n2: 'virginia',
    c1: 'virginia',
    n3: 'dublin',
    n4: 'dublin',
    n5: 'california',
  };

  test.each([
    'map three regions',
    'Map: “Three  Regions”.',
    'map virginia n1 n2 c1 | dublin n3 n4 | california n5, leader n1',
    'MAP Virginia N1, N2, C1, Dublin n3 and n4, California n5 with leader in Virginia',
    'map virginia n1 n2 c1; dublin n3 n4; california n5; leader: n1',
  ])('places the same nodes for %j', async (line) => {
    const { leader, origin, placement: found } = await load(line);
    expect([found, leader, origin]).toEqual([placement, 'n1', 'virginia']);
  });

  test('gives the round trips from any region', async () => {
    expect(await describeFigure('map from São Paulo')).toBe(
      'A map of regions. Round trips from São Paulo: California 174 ms, Virginia 121 ms, Dublin 174 ms, Pune 307 ms, Tokyo 265 ms, Sydney 297 ms.',
    );
  });

  test('takes the nodes and the first leader from a link', async () => {
    expect(await load('map raft/free-play?try=fail-over-around-the-world')).toMatchObject({
      placement: { c1: 'tokyo', n3: 'tokyo' },
      leader: 'n3',
      origin: 'tokyo',
      protocol: { id: 'raft' },
    });
  });
});

describe('quorums', () => {
  test.each(['quorums N=3 W=2 R=2', 'Quorum: r = 2, w = 2 and n = 3.', 'quorums N3 R2 W2'])(
    'overlap in %j',
    async (line) => {
      expect(await describeFigure(line)).toBe(
        'Two quorums of 3 servers. Write quorum: n1 and n2. Read quorum: n2 and n3. 2 + 2 > 3, so they share at least 1 server.',
      );
    },
  );

  test.each([
    ['N=4', '3 + 3 > 4, so they share at least 2 servers.'],
    ['N=4 W=3 R=1', '3 + 1 ≤ 4, so they need not overlap.'],
    ['N=5, “Stored <b>” 4, ‘Voted’ = 2', 'Stored <b>: n1 to n4. Voted: n4 and n5.'],
  ])('of %s are described', async (sizes, text) => {
    expect(await describeFigure(`quorums ${sizes}`)).toContain(text);
  });
});

test('any words after a figure’s kind give a picture or a message', async () => {
  const words =
    'answer|leader|from|tokyo|n1|c1:|W(x)1|read x=0|[0,1]|N=3|R=2|"a"|"|;|,|{|\n|0|='.split('|');
  await fc.assert(
    fc.asyncProperty(
      fc.constantFrom('history', 'map', 'quorums'),
      fc.array(fc.constantFrom(...words)),
      async (kind, rest) => {
        const { problem } = await checkSlide({ text: `A\nfigure: ${kind} ${rest.join(' ')}` });
        expect(problem ?? 'Line 2: ').toMatch(/^Line \d+: (?!.*undefined)/);
      },
    ),
    { seed: 1, numRuns: 200 },
  );
});

test.each([
  ['histroy c1: W(x)1', 'Did you mean "history"'],
  ['history', 'Name a story'],
  ['history c1: W(x)1; c2: R(x)0', 'its start and end'],
  ['history c1: W(x)1 [0,1]; c2: R(x) [2,3]', 'give the value'],
  ['history\nc1: |--W(x)1--|\nc2: |--R(x)0--', 'is not closed'],
  ['history\nc1: |--W(x)1--|\nWhich value may it read?', 'after a blank line'],
  [`history c1: ${'W(x)1 '.repeat(600)}`, 'can draw 12 operations'],
  ['history abd/first-visit stop 1', 'later stop'],
  ['history abd/first-visit stop 99', 'has stops 1 to'],
  ['history abd/first-visit stage', 'Only a stop and "answer"'],
  ['history raft/free-play?t=3000', 'events|later stop'],
  ['history pair/who-answers', 'not a pair'],
  ['map of Europe', 'around the world'],
  ['map arond the world', 'Did you mean "around the world"'],
  ['map from sidney', 'Did you mean "sydney"'],
  ['map virgina n1', 'Did you mean "virginia"'],
  ['map virginia n1 | tokyo n1', 'placed twice'],
  ['map virginia n1 c1, leader c1', 'Use one of: n1'],
  ['map from pune from tokyo', 'twice'],
  ['map tokyo n1-n900', 'can draw 9 nodes'],
  ['map raft/figure-8', 'no servers on the map'],
  ['map raft/free-play?try=nothing', 'Unknown experiment'],
  ['raft/free-play?try=nothing stage', 'Unknown experiment'],
  ['history raft/free-play?system=etdc', 'Unknown system'],
  ['quorums', 'Give N once'],
  ['quorums N=3 W=2', 'both quorums'],
  ['quorums N=3 W=2 R=1.5', 'Unexpected'],
  ['quorums N=3 W=4 R=1', 'from 1 to 3'],
  ['quorums N=999999', '1 to 10 servers'],
])('reports the last line of case %#, with its fix', async (lines, message) => {
  const { problem } = await checkSlide({ text: `A\nText\nfigure: ${lines}` }, true);
  expect(problem).toMatch(new RegExp(`^Line ${2 + lines.split('\n').length}: .*(?:${message})`));
});

test.each([
  ['design/orders', 'as an item of its own'],
  ['map design/orders', 'as an item of its own'],
  ['map london n1', 'The regions are california, virginia'],
])('says what to write instead of "%s"', async (figure, advice) => {
  await expect(load(figure)).rejects.toThrow(advice);
});

test('draws the experiment or the real system that a link names', async () => {
  const { played, protocol } = await load('raft/free-play?try=split-the-vote stage');
  const experiment = (await loadExperiments(protocol)).find(
    (each) => experimentId(each) === 'split-the-vote',
  );
  expect(played).toEqual(setUpExperiment(protocol, experiment).scenario);
  const system = await load('raft/free-play?system=etcd stage');
  expect(system.played).toEqual(systemSetupOf(protocol, 'etcd'));
  expect([played, system.played]).not.toContainEqual((await load('raft/free-play stage')).played);
});

test.each(['try=nothing', 'system=etdc'])('a stored slide with %s still opens', async (query) => {
  const figure = `raft/free-play?${query} stage`;
  expect(await checkSlide({ text: `A\nfigure: ${figure}` })).toEqual({ protocol: 'raft' });
  expect((await load(figure)).played).toEqual((await load('raft/free-play stage')).played);
});
