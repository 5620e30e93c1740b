import { writeCaptions } from '../../../cli/sim/captions.ts';
import { loadScenario } from '../../../cli/sim/load.ts';
import { runAndReport } from '../../../cli/sim/report.ts';
import { reportText } from '../../../cli/sim/text.ts';
import { readCourse, readCourseAddress } from '../../../course/address.ts';
import { formatCourse } from '../../../course/format-course.ts';
import { loadSlidePicture } from '../../../course/lecture/slide-figure.ts';
import { loadCourse, loadItem } from '../../../course/load-course.ts';
import { loadProtocol } from '../../../protocols/index.ts';
import { formatScenario } from '../../../scenario/files/file.ts';
import {
  fileProblemText,
  fileVocabulary,
  parseFile,
  readRunnableFile,
} from '../../../scenario/files/read-file.ts';
import { encodeLink } from '../../../scenario/links/encode-link.ts';
import { decodeLink } from '../../../scenario/links/link.ts';
import { withRevision } from '../../../scenario/revisions.ts';
import { blanksOf } from '../../../sim/changes/blank.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { World } from '../../../sim/world/world.ts';
import { storiesOfLibrary } from '../../../story/library-stories.ts';
import { printStory, storyOfScenario } from '../../../story/print-story.ts';
import { type Mutator, mutateJson, mutateLink, mutateText } from './mutate.ts';
import {
  allProtocols,
  defineReader,
  expectReadBack,
  type ParserWithSamples,
  ReadBackError,
  refuse,
} from './reader.ts';
import { collectSamples } from './samples.ts';

const readFile = async (text: string, read: typeof parseFile = readRunnableFile) => {
  const file = await read(text, loadProtocol);
  return file.kind === 'problem' ? refuse(fileProblemText(file.problem)) : file;
};

/** A busier run is only started, because narrating it takes as long as reading a hundred texts. */
const MAX_NARRATED_EVENTS = 300;

/** A run is narrated only if the damage has left one of these in it. */
const UNUSUAL = /constructor|toString|valueOf|🙂|4294967296|e\+21/;

type Runnable = { readonly protocol: Protocol; readonly scenario: Scenario };

/** Runs two virtual seconds, judges and narrates them, and reads back the scenario's printed forms. */
const useScenario = async ({ protocol, scenario }: Runnable): Promise<void> => {
  const untilMicros = Math.min(scenario.untilMicros, 2_000_000);
  const request = { protocol, scenario, seed: scenario.seed, untilMicros };
  const world = new World(protocol, scenario);
  while (world.eventCount < MAX_NARRATED_EVENTS && world.step(untilMicros));
  const data = JSON.stringify({ ...withoutProse(scenario), title: '' });
  if (world.eventCount < MAX_NARRATED_EVENTS && UNUSUAL.test(data)) {
    reportText(runAndReport(request), protocol, () => false);
    await writeCaptions({ ...request, scenario: { ...scenario, captions: [] } }, false, () => {});
  }
  await expectReadBack(
    'JSON',
    scenario,
    async () => (await readFile(formatScenario(scenario), parseFile)).scenario,
  );
  const link = encodeLink({ scenario, atMicros: 0, eventCount: null }, []);
  const decoded = link.kind === 'link' ? decodeLink(link.hash) : null;
  if (decoded?.kind === 'problem')
    throw new ReadBackError(`printed link is refused: ${decoded.problem.sentence}`);
  const print = (each: Scenario) => printStory(storyOfScenario(each), fileVocabulary(protocol));
  const story = print(scenario);
  // Settings may come back in another order.
  const partsOf = (text: string) => text.split(/\nwith |\n|, /).sort();
  await expectReadBack('story', partsOf(story), async () =>
    partsOf(print((await readFile(story, parseFile)).scenario)),
  );
};

const library = async (
  print: (protocol: Protocol, story: ReturnType<typeof storyOfScenario>) => string,
) =>
  (await allProtocols()).flatMap((protocol) =>
    storiesOfLibrary(protocol.scenarios, [])
      .filter(({ scenario }) => scenario.nodes <= 7)
      .map((story) =>
        print(protocol, { ...story, scenario: withRevision(protocol, story.scenario) }),
      ),
  );

const withoutProse = ({ captions: _, ...scenario }: Scenario): Scenario => scenario;
const STORY_FOLDERS = ['docs', 'story', 'scenario', 'cli/sim'];

/** Damages one line that has a shape, and leaves the rest. */
const mutateLine =
  (shape: RegExp): Mutator =>
  (text, other, draw) =>
    text.replace(shape, (line) => mutateText(line, shape.exec(other)?.[0] ?? '', draw));

const STATE = /(?<=\bdisk (?:(?:n\d+|all) )+)[{"[].*/;
const FORMULA = /(?<=^change \S+ to ").*(?=")/m;

const formulaStories = async (): Promise<readonly string[]> =>
  (await allProtocols()).flatMap((protocol) => {
    const [first] = protocol.scenarios;
    if (first === undefined) return [];
    return blanksOf(protocol).flatMap(({ id, original, suggestions }) =>
      [original, ...suggestions].map((formula) =>
        printStory(
          storyOfScenario(withRevision(protocol, withoutProse(first.scenario))),
          fileVocabulary(protocol),
        )
          .replace(/^(?:expect|would) .*\n/gm, '')
          .replace(/^with .*/m, (line) => `${line}\nchange ${id} to "${formula}"`),
      ),
    );
  });

const PAGE = /^#\/(?:compare|sweep|experiment|challenge|design|labs|chapter|exercise|lesson)\//;
const links = (folders: readonly string[]) => collectSamples(['docs', ...folders], /^#\/\S+$/);

/** The readers of scenarios, links and courses, which load protocols and simulate. */
export const runReaders: readonly ParserWithSamples[] = [
  defineReader(
    'story',
    async () => [
      ...(await library((protocol, story) =>
        printStory(
          story.scenario.seed % 4 ? { ...story, scenario: withoutProse(story.scenario) } : story,
          fileVocabulary(protocol),
        ),
      )),
      ...collectSamples(STORY_FOLDERS, /^#[\s\S]*^on /m).filter(
        (text) => !/ends \d{2,} s/.test(text),
      ),
    ],
    mutateText,
    readFile,
    useScenario,
  ),
  defineReader(
    'scenario-json',
    () =>
      library((_, { scenario }) =>
        formatScenario(scenario.seed % 4 ? withoutProse(scenario) : scenario),
      ),
    mutateJson,
    readFile,
    useScenario,
  ),
  defineReader(
    'initial-state',
    () => collectSamples([...STORY_FOLDERS, 'protocols'], STATE),
    mutateLine(STATE),
    readFile,
    useScenario,
  ),
  defineReader('formula', formulaStories, mutateLine(FORMULA), readFile, useScenario),
  defineReader(
    'run-link',
    () => links(['scenario/links']).filter((link) => !PAGE.test(link) && /\/\d\/|\?/.test(link)),
    mutateLink,
    async (link) => {
      // Any other text would be taken as the name of a file.
      const loaded = await loadScenario(link.startsWith('#') ? link : `#${link}`, () => {});
      return loaded.kind === 'problem' ? refuse(loaded.sentence) : loaded;
    },
    useScenario,
  ),
  defineReader(
    'page-link',
    () =>
      links(['course', 'compare', 'labs']).filter((link) => PAGE.test(link) || /with=/.test(link)),
    mutateLink,
    (link) => loadItem({ link, title: '' }),
  ),
  defineReader(
    'course-link',
    () => links(['course']).filter((link) => /^#\/course\/.*\d\//.test(link)),
    mutateLink,
    readCourseAddress,
  ),
  defineReader(
    'course',
    () => collectSamples(['docs', 'course'], /^# (?:course|assignment|lecture)/i),
    mutateText,
    readCourse,
    async (course) => {
      const printed = formatCourse(course);
      await expectReadBack('course', printed.split('\n'), () =>
        formatCourse(readCourse(printed)).split('\n'),
      );
      await loadCourse(course);
    },
  ),
  defineReader(
    'slide-figure',
    () =>
      collectSamples(['docs', 'course/lecture', 'course/testing']).flatMap(
        (text) => text.match(/(?<=^figure: ).*|^(?:history|map|quorums?|states) [\s\S]*/gm) ?? [],
      ),
    mutateText,
    (text) => loadSlidePicture(text),
  ),
];
