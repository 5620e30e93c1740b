import { expect, it } from 'vitest';
import { parseScenarioFile } from '../../scenario/files/file.ts';
import { decodeLink } from '../../scenario/links/link.ts';
import { exploreCommand } from './command.ts';

const run = async (text: string) => {
  let out = '';
  let errors = '';
  const status = await exploreCommand(text.split(' '), {
    write: (words) => {
      out += words;
    },
    writeError: (words) => {
      errors += words;
    },
    progress: () => {},
  });
  return { status, out, errors };
};

const small = 'two-phase-commit/playground --servers 3 --crashes 0';

it('prints a counterexample as a scenario file and its link, and exits 1', async () => {
  const { status, out } = await run(`${small} --rules-off two-phase-commit/no-unilateral-abort`);
  expect(status).toBe(1);
  expect(out).toMatch(
    /two-phase-commit\/atomicity breaks after 6 moves \(a shortest counterexample\): n/,
  );
  const file = parseScenarioFile(out.slice(out.indexOf('{')));
  if (file.kind === 'problem') throw new Error(file.problem.sentence);
  expect(file.scenario.rulesOff).toEqual(['two-phase-commit/no-unilateral-abort']);
  const link = decodeLink(/^#.*$/m.exec(out)?.[0] ?? '');
  const { engineRevision, revision, ...scenario } = file.scenario;
  expect(engineRevision).toBe(2);
  expect(link).toMatchObject({ kind: 'scenario', scenario, revision });
});

it('reports the number of states and the properties that held, and exits 0', async () => {
  const { status, out } = await run('paxos/playground --servers 1 --timers 0 --crashes 0');
  expect(status).toBe(0);
  expect(out).toMatch(/^[\d,]+ states, .* The search is complete within these bounds\.$/m);
  expect(out).toMatch(/^Kept in every state: paxos\/agreement/m);
});

it.each([
  ['--timers 1', /Missing required argument/],
  ['paxos/playground --states none', /--states must be a whole number from 1/],
  ['paxos/playground --for paxos/none', /has no property paxos\/none.\sChoose from paxos\/agr/],
  ['paxos/playground --rules-off paxos/none', /paxos\/none/],
  ['paxos/playground --servers 99', /99/],
])('refuses %j and exits 2', async (text, why) => {
  const { status, errors } = await run(text);
  expect(status).toBe(2);
  expect(errors).toMatch(why);
});
