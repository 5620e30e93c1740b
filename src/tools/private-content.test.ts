// @vitest-environment happy-dom

/* Plants a marker in each kind of private content, and searches every output that students get for all of them. */

import { spawnSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { gunzipSync, strFromU8, strToU8, unzipSync } from 'fflate';
import { expect, it } from 'vitest';
import { courseCommand } from '../cli/course/command.ts';
import { temporaryFolder } from '../cli/testing/temporary-folder.ts';
import { courseAddress } from '../course/address.ts';
import { challengeAddress } from '../course/challenges/address.ts';
import { parseCourse } from '../course/course-text.ts';
import { designAddress } from '../course/design/address.ts';
import { PROBLEMS } from '../course/design/problems.ts';
import { createScormPackage } from '../course/export/scorm-package.ts';
import { exportHtml } from '../course/export/standalone-html.ts';
import { startOfLecture, startOfRun } from '../course/export/starts.ts';
import { loadCourse } from '../course/load-course.ts';
import { OWN_CHALLENGE, OWN_STORY, storyLink, submissionText } from '../course/testing/homework.ts';
import { labAddress } from '../labs/link.ts';
import { importFiles } from '../panels/author/script/import-file.ts';
import { expectEventually, findEnabledByRole, openPage } from '../panels/testing/open-page.tsx';
import { loadProtocol } from '../protocols/index.ts';
import { readRunnableFile } from '../scenario/files/read-file.ts';
import { unpackText } from '../scenario/links/payload.ts';
import { saveLabDraft } from '../session/labs/drafts.ts';
import { pageSession } from '../session/store.ts';
import { MANIFEST_PATH } from '../standalone/format.ts';

const MARKERS = {
  code: 'MODEL_SOLUTION',
  moves: 'wait 431 ms',
  solution: '"solution":',
  design: 'design=',
  comment: 'PRIVATE_COMMENT',
  script: 'PRIVATE_SCRIPT',
  answerKey: 'Answer key',
};

/** Returns a text or file, followed by whatever its archives, payloads and links contain at any depth. */
const decode = (output) => {
  if (typeof output !== 'string') {
    if (output[0] === 0x1f) return decode(gunzipSync(output));
    const isZip = strFromU8(output.subarray(0, 2)) === 'PK';
    return isZip
      ? Object.values(unzipSync(output)).map(decode).join('\n')
      : decode(strFromU8(output));
  }
  const payloads = (output.match(/[\w-]{12,}/g) ?? []).flatMap(
    (each) => unpackText(each).text ?? [],
  );
  const gzipped = (output.match(/H4sI[\w+/=]+/g) ?? []).map((each) => Buffer.from(each, 'base64'));
  return [output, ...[...payloads, ...gzipped].map(decode)].join('\n');
};

const markersIn = (output) => {
  const text = decode(output);
  return Object.keys(MARKERS).filter((name) => text.includes(MARKERS[name]));
};

const check = (title, lines) =>
  `~~~check\n# ${title} (ends 1 s)\nwith nodes 1\n10 ms c1 put x=7\n${lines}\n200 ms c1 get x\nexpect outcome c1 2 is 7\n~~~\n`;
const LAB = `# Lab: Value
~~~starter
export default { initialState: () => ({}), states: { running: {} } };
~~~
~~~judge
export default { clients: { operations: ['put', 'get'] }, invariants: [{ name: 'any', holds: () => true }] };
~~~
~~~search
runs 2
~~~
${check('Reads', '')}`;
const PRIVATE_CHECKS = `# Private checks: Value\n${check('Restarts', `100 ms crash n1\n150 ms restart n1, c1 put y=${MARKERS.script}`).replace('c1 2', 'c1 3')}`;
const FORGETFUL = `import { done, found } from 'quorate';
export default { initialState: () => ({ values: {} }), durable: [], states: { running: {
  request(node, { message: { request, operation: { kind, key, value } } }) {
    if (kind === 'put') node.state.values[key] = value;
    node.reply(request, kind === 'put' ? done : found(node.state.values[key] ?? null));
  } } } };`;

const CHALLENGE = `${OWN_CHALLENGE}// ${MARKERS.comment}\nsolution crash n3\n`;
const challenge = await readRunnableFile(CHALLENGE, loadProtocol);
const [problem] = PROBLEMS;
const attempt = { design: { ...problem.start, servers: Array(3).fill('virginia') }, dropped: [] };
const solvedDesign = designAddress({ problem, attempt });
const movesLink = challengeAddress('attack-alone', [MARKERS.moves]);

const ITEMS = `// ${MARKERS.comment}
\`\`\`slide Introduction
Read this first.
// ${MARKERS.comment}
\`\`\`
- ${labAddress({ lab: { markdown: LAB }, source: `// ${MARKERS.code}` })}
- ${movesLink}
- ${challengeAddress(challenge.scenario)}
- ${await storyLink(CHALLENGE.replace('One crash', 'A story with a goal'))}
- ${await storyLink(OWN_STORY.replace('One crash', 'A question'))}
`;
// Outside homework, an item with a design is there to show that design.
const COURSES = {
  assignment: `# Assignment: Week 1\n${ITEMS}- ${solvedDesign}\n`,
  lecture: `# Course: Week 1\n${ITEMS}`,
};

const PARTS = { entry: '', shared: [], protocols: {} };
const MANIFEST = JSON.stringify({ loader: { code: '', hash: '' }, page: PARTS, worker: PARTS });
const site = {
  custom: null,
  read: async (path) => strToU8(path === MANIFEST_PATH ? MANIFEST : ''),
};

/** Runs the command in a process of its own, since the threads that grade code do not start under happy-dom. */
const quorate = (args, { writeError }) =>
  writeError(
    `${spawnSync(process.execPath, ['--import', 'tsx', 'src/cli/quorate.ts', ...args]).stderr}`,
  );

/** Runs a command among some files, and returns what it writes to the folder `out`. */
const filesFrom = async (command, line, files) => {
  const folder = temporaryFolder(files);
  const args = line.split(' ').map((word) => (/[./]/.test(word) ? join(folder, word) : word));
  const errors = [];
  await command(args, { write: () => {}, writeError: (text) => errors.push(text) });
  expect(readdirSync(folder), errors.join('')).toContain('out');
  return Object.fromEntries(
    readdirSync(join(folder, 'out'), { recursive: true, withFileTypes: true })
      .filter((entry) => entry.isFile())
      .map(({ name, parentPath }) => [name, readFileSync(join(parentPath, name))]),
  );
};

it.each(Object.keys(COURSES))('leaves private content out of every export (%s)', async (kind) => {
  const course = await loadCourse(parseCourse(COURSES[kind]));
  const files = { 'week.txt': COURSES[kind] };
  const exported = (options) => filesFrom(courseCommand, `export week.txt ${options}`, files);
  const outputs = {
    link: courseAddress(course),
    handout: courseAddress(course, 'read'),
    marking: courseAddress(course, 'mark'),
    scorm: createScormPackage(course, new Map([['index.html', '<html>']])),
    html: await exportHtml(site, startOfLecture(course)),
    run: await exportHtml(site, startOfRun(challenge)),
    ...(await exported('--worksheet out/sheet.html --gift out/bank.txt')),
  };
  for (const [name, output] of Object.entries(outputs)) expect(markersIn(output), name).toEqual([]);

  // The search sees into each format, and finds whatever the lecturer asks for.
  for (const name of ['link', 'scorm', 'html'])
    expect(decode(outputs[name])).toContain('Read this');
  expect(markersIn(courseAddress(course, 'edit'))).toEqual(
    expect.arrayContaining(['code', 'moves', 'solution', 'comment']),
  );
  const withKey = await exported('--worksheet out/sheet.html --answer-key');
  expect(markersIn(withKey['sheet.html'])).toEqual(['answerKey']);
});

it('names a failed private check in feedback, without its script', async () => {
  const course = await loadCourse(parseCourse(COURSES.assignment));
  const handIn = submissionText(course, 'A', { [course.items[0].key]: { code: FORGETFUL } });
  const files = {
    'week.txt': COURSES.assignment,
    'A_101_assignsubmission_file_a.json': handIn,
    'sheet.csv': 'Identifier,Full name,Grade,Maximum Grade\nParticipant 101,A,,10\n',
    'private.md': PRIVATE_CHECKS,
    'lab.md': LAB,
    'a.ts': FORGETFUL,
  };
  const options = '--private private.md --workers 1';
  const outputs = {
    ...(await filesFrom(
      quorate,
      `course mark week.txt A_101_assignsubmission_file_a.json ${options} --sheet sheet.csv --upload out/upload --results out/results`,
      files,
    )),
    ...(await filesFrom(
      quorate,
      `lab check lab.md a.ts ${options} --gradescope out/results.json`,
      files,
    )),
  };
  for (const [name, output] of Object.entries(outputs)) expect(markersIn(output), name).toEqual([]);
  expect(decode(outputs['feedback.zip'])).toContain('Restarts (private)');
  expect(decode(outputs['results.json'])).toContain('Restarts');
});

it.each([
  ['#/labs/unique-ids', 'With my code', 'code'],
  [movesLink, 'At this moment', 'moves'],
  [solvedDesign, 'At this moment', 'design'],
])('shares the task at %s, and the work only on request', async (address, choice, marker) => {
  saveLabDraft('unique-ids', { source: `// ${MARKERS.code}`, passedSource: null });
  const page = await openPage(address);
  await page.press('Share');
  const shared = async () => markersIn((await findEnabledByRole('textbox', /^Link/)).value);
  expect(await shared()).toEqual([]);
  await page.click('radio', choice);
  await expectEventually(shared).toEqual([marker]);
});

it('shares an author’s challenge without its solution', async () => {
  const page = await openPage('#/abd/free-play');
  await importFiles([new File([CHALLENGE], 'a.story')], new AbortController().signal);
  await expectEventually(() => pageSession.store.getState().run.scenario.challenge).toBeDefined();
  await page.press('Share');
  expect(markersIn((await findEnabledByRole('textbox', /^Link/)).value)).toEqual([]);
});

it.each([
  ['labs', LAB],
  ['chapter', '# Chapter: Values\n\nA register holds a value.\n'],
])('leaves a dropped file’s comments out of its link to #/%s', async (route, text) => {
  await openPage('#/help');
  const commented = `// ${MARKERS.comment}\n${text}\n<!-- ${MARKERS.comment}\n\nMore -->\n\nWrite \`<!-- this -->\`.\n`;
  await importFiles([new File([commented], 'a.md')], new AbortController().signal);
  await expectEventually(() => location.hash).toContain(`#/${route}/`);
  expect(markersIn(location.hash)).toEqual([]);
  expect(decode(location.hash)).toContain('`<!-- this -->`');
});
