import { mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { afterAll, expect, it } from 'vitest';
import { loadFigureRun } from '../course/chapters/embeds.ts';
import { loadProtocol, protocols } from '../protocols/index.ts';
import { formatScenario } from '../scenario/files/file.ts';
import { noticeText, readRunnableFile } from '../scenario/files/read-file.ts';
import { REAL_SYSTEMS, systemSetupOf } from '../scenario/real-systems.ts';
import { withRevision } from '../scenario/revisions.ts';
import { findUnmetNeed } from '../sim/protocol/parameter-needs.ts';
import { parametersOf } from '../sim/world/nodes.ts';
import { compareCommand } from './compare/command.ts';
import { exploreCommand } from './explore/command.ts';
import { huntCommand } from './hunt/command.ts';
import { simCommand } from './sim/command.ts';
import { loadScenario } from './sim/load.ts';
import { sweepCommand } from './sweep/command.ts';
import { whatIfCommand } from './what-if/command.ts';

const folder = mkdtempSync(join(tmpdir(), 'quorate-idle-'));
afterAll(() => rmSync(folder, { recursive: true }));

const save = (text) => {
  const path = join(folder, 'run.txt');
  writeFileSync(path, text);
  return path;
};

const run = async (command, ...args) => {
  let errors = '';
  const writeError = (text) => {
    errors += text;
  };
  return { status: await command(args, { write: () => {}, writeError }), errors };
};

const refusal = (pattern) => ({ status: 2, errors: expect.stringMatching(pattern) });

it.each([
  ['redis\nwith nodes 3, minInSync 2', /Line 3: "minInSync" has no effect.*set "failover"/],
  ['raft\nwith world virginia n1 | tokyo n2, latency 5 ms', /Line 3: "latency" has no effect/],
  ['raft\nwith world virginia n1 | tokyo n2, next random', /Line 3: "next" has no effect/],
  ['raft\nchange second-vote to "false"\nwithout one-vote-a-term', /Line 3: The formula of/],
  ['raft\nwith rules-off-from 900 ms', /Line 3: "rules-off-from" has no effect/],
  ['cassandra\nwith replication_factor=5', /Line 3: .*no longer QUORUM/],
  ['raft\nwith heartbeatInterval 40000', /Line 3: 40000 is read as microseconds/],
  ['raft\n0.5 s c1 get x.', /Line 3: The final "."/],
  ['raft\nwith disk n1 {"term": 2}, disk n1 {"log": "1"}', /Line 3: This state replaces/],
  ['raft\nexpect role n1 at 9 s is leader', /Line 3: 9 s is after the run’s end/],
])('refuses %j in a command, but runs it on the page with the error', async (lines, message) => {
  const text = `# Test (ends 1 s)\non ${lines}`;
  expect(await run(simCommand, save(text))).toEqual(refusal(message));
  const read = await readRunnableFile(text, loadProtocol);
  expect(read.kind).toBe('scenario');
  expect(read.notices.map(noticeText)).toEqual([expect.stringMatching(/^Error in line 3: /)]);
});

it.each([
  [simCommand, 'raft/playground --set snapshotAfter=5'],
  [huntCommand, 'raft/playground --for any --set snapshotAfter=5'],
  [exploreCommand, 'raft/model-check --set snapshotAfter=5'],
  [whatIfCommand, 'raft --set snapshotAfter=5'],
  [compareCommand, '--story leader-dies --protocols raft,raft:snapshotAfter=5'],
])('refuses a flag that has no effect (%#)', async (command, line) => {
  expect(await run(command, ...line.split(' '))).toEqual(refusal(/"snapshotAfter" has no effect/));
});

it('refuses a sweep of a parameter that never has an effect', async () => {
  const levels = [5, 9].map((value) => ({
    label: `${value}`,
    set: { 'parameters.snapshotAfter': value },
  }));
  const sweep = {
    title: 'Snapshots',
    question: 'Do they matter?',
    scenario: 'raft/playground',
    vary: [{ name: 'entries', levels }],
    trials: 1,
    measures: ['messages'],
  };
  expect(await run(sweepCommand, save(JSON.stringify(sweep)))).toEqual(
    refusal(/"snapshotAfter" has no effect/),
  );
});

/** JSON cannot tell a preset's value from a typed one, so this avoids the default, which presets often repeat. */
const otherValue = ({ parameters }, name) => {
  const { choices, default: usual, kind, maximum } = parameters.find((each) => each.name === name);
  if (kind === 'choice') return choices.findLast(({ value }) => value !== usual).value;
  return kind === 'switch' ? !usual : usual + (usual < maximum ? 1 : -1);
};

it.each(protocols.map(({ id }) => id))(
  'refuses each idle parameter of %s in a typed file, but runs a file that Quorate saved',
  async (id) => {
    const protocol = await loadProtocol(id);
    const { nodes } = protocol.scenarios[0].scenario;
    const bare = { protocol: id, seed: 1, nodes, clients: [], script: [], untilMicros: 1000 };
    expect(await run(simCommand, save(formatScenario(bare)))).toMatchObject({ status: 0 });
    const values = parametersOf(protocol, bare);
    for (const { name } of protocol.parameters.filter((each) => findUnmetNeed(each, values))) {
      const scenario = { ...bare, parameters: { [name]: otherValue(protocol, name) } };
      expect(await run(simCommand, save(formatScenario(scenario)))).toEqual(
        refusal(new RegExp(`"${name}" has no effect`)),
      );
      const saved = formatScenario(withRevision(protocol, scenario));
      expect(await run(simCommand, save(saved))).toMatchObject({ status: 0 });
    }
  },
);

it.each([huntCommand, exploreCommand])(
  'refuses a formula whose rule is off (%#)',
  async (command) => {
    const flags = ['--change', 'second-vote=false', '--rules-off', 'raft/one-vote-a-term'];
    expect(
      await run(command, 'raft/model-check', '--for', 'raft/election-safety', ...flags),
    ).toEqual(refusal(/"second-vote" has no effect while raft\/one-vote-a-term/));
  },
);

it.each(REAL_SYSTEMS)(
  'runs $id when a link names it, in a command and a chapter',
  async (system) => {
    const link = `#/${system.protocol}/free-play?system=${system.id}`;
    const expected = systemSetupOf(await loadProtocol(system.protocol), system.id);
    expect((await loadScenario(link)).scenario).toEqual(expected);
    expect((await loadFigureRun({ source: { kind: 'link', link } })).scenario).toEqual(expected);
    expect((await loadScenario(`${link}x`)).sentence).toContain('Unknown system');
  },
);
