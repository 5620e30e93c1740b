import { existsSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { parseArgs } from 'node:util';
import { exitOnOutputError } from '../cli/standard-output.ts';
import { buildMeasurer, withBuiltPage, withFolder } from './bench/built.ts';
import { measureOpenCode } from './bench/code.ts';
import {
  buildCommitSite,
  type Commit,
  extractCommit,
  findCommit,
  installCommit,
} from './bench/commits.ts';
import { measureDiagram } from './bench/diagram.ts';
import { measureDrag } from './bench/drag.ts';
import { measureDrawing } from './bench/drawing.ts';
import { figureTable } from './bench/figure-table.ts';
import { type BuiltSite, measureFirstLoads } from './bench/first-load.ts';
import { measureHourPage } from './bench/hour-page.ts';
import { measurePresented, type PresentedOptions } from './bench/presented.ts';
import { measureRendering } from './bench/rendering.ts';
import { measureResponse } from './bench/response.ts';
import { isNodeSection, type NodeSection, nodeSections, pageSections } from './bench/sections.ts';
import { measureStudent } from './bench/student.ts';
import {
  diagramTable,
  drawingTable,
  firstLoadTable,
  hourTable,
  machineText,
} from './bench/tables.ts';
import { measureInTurns, startMeasurer } from './bench/turns.ts';
import { root, runMain, ToolingError } from './tooling/process.mjs';

exitOnOutputError();

const sectionNames = [...new Set([...Object.keys(nodeSections), ...pageSections])];

const THIS_CHECKOUT = 'this checkout';

/** A comparison needs several turns to tell a slowdown from noise. */
const LEAST_TURNS_COMPARED = 3;

const help = `Measures Quorate and prints Markdown tables.

  npm run bench -- [section ...] [options]

Sections: ${sectionNames.join(', ')}; all of them unless named.

  --against=COMMIT   Also measure this commit, tag or branch. Repeatable.
  --site=FOLDER      Measure this built site instead of a new build, in the sections
                     ${pageSections.join(', ')}. Repeatable.
  --only=node|page   Measure only in Node or only in the browser. The hour runs in both.
  --case=TEXT        In Node, presented and code, measure only the cases whose name starts
                     with TEXT, such as "5 nodes", "raft" or "slowed election".

In presented and code:
  --slowdown=N       Slow the CPU N times (default 4). Given a built site's folder, slow it
                     until that site presents at most 30 frames a second in a write.
  --rounds=N         Measure each site N times (default 5).
  --protocol=ID      Time the clicks in this protocol (default raft). Repeatable.
`;

const print = (text: string): void => {
  process.stdout.write(`${text}\n`);
};

const measureInNode = (
  sections: readonly NodeSection[],
  commits: readonly Commit[],
  prefix: string,
): Promise<void> =>
  withFolder(async (output) => {
    const builds: { readonly name: string; readonly script: string }[] = [];
    for (const { name, folder } of [{ name: THIS_CHECKOUT, folder: root }, ...commits])
      builds.push({ name, script: await buildMeasurer(folder, join(output, `${builds.length}`)) });
    for (const section of sections) {
      const { title, turns } = nodeSections[section];
      const measurers = builds.map(({ name, script }) => startMeasurer(name, script, section));
      const [current, ...earlier] = await measureInTurns(
        measurers,
        commits.length === 0 ? turns : Math.max(turns, LEAST_TURNS_COMPARED),
        prefix,
      ).finally(() => {
        for (const { stop } of measurers) stop();
      });
      if (current === undefined || current.failures.length > 0)
        throw new Error(current?.failures.join('\n'));
      if (current.figures.length === 0) print(`No case of ${section} starts with "${prefix}".\n`);
      else print(figureTable(title, current, earlier));
      for (const failure of earlier.flatMap(({ failures }) => failures)) print(`${failure}\n`);
    }
  });

const measureSites = async (
  asked: readonly string[],
  sites: readonly BuiltSite[],
  presented: PresentedOptions,
): Promise<void> => {
  if (asked.includes('size')) print(firstLoadTable(await measureFirstLoads(sites)));
  const printEach = async (measure: (folder: string) => Promise<string>): Promise<void> => {
    for (const { name, folder } of sites) {
      if (sites.length > 1) print(`${name}:\n`);
      print(await measure(folder));
    }
  };
  if (asked.includes('hour'))
    await printEach(async (folder) => hourTable(await measureHourPage(folder)));
  if (asked.includes('drawing'))
    await printEach(async (folder) => drawingTable(await measureDrawing(folder)));
  if (asked.includes('presented')) await measurePresented(sites, presented, print);
  if (asked.includes('code')) await measureOpenCode(sites, presented, print);
  if (asked.includes('diagram'))
    await printEach(async (folder) => diagramTable(await measureDiagram(folder)));
  if (asked.includes('response')) {
    const [first, ...others] = await measureResponse(sites);
    if (first !== undefined) print(figureTable('Longest task, slowed 4 times', first, others));
  }
  if (asked.includes('drag')) {
    const [first, ...others] = await measureDrag(sites);
    if (first !== undefined) print(figureTable('Main thread’s CPU time', first, others));
  }
  if (asked.includes('rendering')) {
    const [first, ...others] = await measureRendering(sites);
    if (first !== undefined) print(figureTable('At 12 frames a second', first, others));
  }
  if (!asked.includes('student')) return;
  const results = await measureStudent(sites);
  const [current, ...earlier] = results;
  if (current !== undefined) print(figureTable('What a student notices', current, earlier));
  for (const failure of results.flatMap(({ failures }) => failures)) print(`${failure}\n`);
};

const findSite = (name: string): BuiltSite => {
  const folder = resolve(name);
  if (existsSync(join(folder, 'index.html'))) return { name, folder };
  throw new ToolingError(`${folder} is not a built site. Name a folder such as dist.`);
};

await runMain(async () => {
  const { values, positionals } = parseArgs({
    allowPositionals: true,
    options: {
      against: { type: 'string', multiple: true, default: [] },
      site: { type: 'string', multiple: true, default: [] },
      only: { type: 'string' },
      case: { type: 'string', default: '' },
      slowdown: { type: 'string', default: '4' },
      rounds: { type: 'string', default: '5' },
      protocol: { type: 'string', multiple: true, default: ['raft'] },
      help: { type: 'boolean', short: 'h' },
    },
  });
  if (values.help) return print(help);
  const unknown = positionals.find((word) => !sectionNames.includes(word));
  if (unknown !== undefined)
    throw new ToolingError(`There is no section ${unknown}; there is ${sectionNames.join(', ')}.`);
  const { only } = values;
  if (only !== undefined && only !== 'node' && only !== 'page')
    throw new ToolingError(`--only takes "node" or "page", not "${only}".`);
  const asked = sectionNames.filter(
    (name) => positionals.length === 0 || positionals.includes(name),
  );
  const inNode = only === 'page' ? [] : asked.filter(isNodeSection);
  const inPage = only === 'node' ? [] : pageSections.filter((name) => asked.includes(name));
  if (inNode.length + inPage.length === 0)
    throw new ToolingError(`--only=${only} excludes every section that you named. Leave it out.`);
  const sites = values.site.map(findSite);
  const presented = {
    prefix: values.case,
    protocols: values.protocol,
    rounds: Number(values.rounds),
    slowdown: Number(values.slowdown) >= 1 ? Number(values.slowdown) : findSite(values.slowdown),
  };
  if (!Number.isInteger(presented.rounds) || presented.rounds < 1)
    throw new ToolingError(`--rounds takes a positive whole number, not "${values.rounds}".`);
  const commits = values.against.map((name) => findCommit(root, name));
  for (const commit of commits) {
    extractCommit(root, commit);
    installCommit(commit);
  }

  print(`Measured on ${machineText()}.\n`);
  if (inNode.length > 0) await measureInNode(inNode, commits, values.case);
  if (inPage.length === 0) return;
  const earlier = commits.map((commit) => ({ name: commit.name, folder: buildCommitSite(commit) }));
  if (sites.length > 0) return measureSites(inPage, [...sites, ...earlier], presented);
  await withBuiltPage((folder) =>
    measureSites(inPage, [{ name: THIS_CHECKOUT, folder }, ...earlier], presented),
  );
});
