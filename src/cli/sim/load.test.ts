import { mkdtemp, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { expect, it, onTestFinished } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { encodeLink } from '../../scenario/links/encode-link.ts';
import { storyCommand } from '../story/command.ts';
import { simCommand } from './command.ts';
import { loadScenario } from './load.ts';

const run = async (input: string, command: typeof simCommand = simCommand) => {
  const out: string[] = [];
  const errors: string[] = [];
  const status = await command([input], {
    write: (text) => out.push(text),
    writeError: (text) => errors.push(text),
  });
  return { status, out: out.join(''), errors: errors.join('') };
};

const linkWithMissingMessage = (revision: number | undefined): string => {
  const script = [{ atMicros: 1, intervention: { kind: 'drop', message: 'n1>n2#99' } }] as const;
  const scenario = { protocol: 'raft', seed: 1, nodes: 3, clients: [], script, untilMicros: 1_000 };
  const link = encodeLink({ scenario, atMicros: 0, eventCount: null, revision }, []);
  return link.kind === 'link' ? link.hash : '';
};

it('opens a link made before a correction, says so, and skips steps that no longer apply', async () => {
  expect(await run(linkWithMissingMessage(1))).toEqual({
    status: 0,
    errors: expect.stringContaining('Raft has been corrected'),
    out: expect.stringContaining('skipped'),
  });
});

it('treats the same step as an error in a current link', async () => {
  const raft = await loadProtocol('raft');
  expect(await run(linkWithMissingMessage(raft?.revision))).toMatchObject({
    status: 2,
    errors: expect.not.stringContaining('corrected'),
  });
});

it('names ignored parameters, apart from tracking', async () => {
  expect((await run('#/Raft/figure-8?t=0&seed=7&t=1&fbclid=x')).errors).toMatch(
    /^Ignored in this link: seed=7, t=1\. /,
  );
});

it('does not call a comparison link damaged', async () => {
  expect((await run('#/compare/calm/raft,paxos')).errors).toContain('opens a comparison');
});

it('keeps the ID, description and opening time of a file with # in its name', async () => {
  const folder = await mkdtemp(join(tmpdir(), 'quorate-'));
  onTestFinished(() => rm(folder, { recursive: true }));
  const text = '# mine: Café (opens 1 s, ends 2 s)\nA description.\non raft\n';
  await writeFile(join(folder, 'Lecture #3.txt'), text);
  expect((await run(join(folder, 'Lecture #3.txt'), storyCommand)).out).toBe(
    `${text}with revision 3, engine-revision 2\n`,
  );
});

it('runs the first cluster of a pair, and gives a link that runs the second', async () => {
  const { errors } = await run('pair/who-blocks');
  expect(errors).toContain('only the first (Two-phase commit) is run');
  expect((await run(/'(#.*)'/.exec(errors)?.[1] ?? '')).out).toMatch(/three-phase.commit/i);
});

it('lists the prepared pairs when a name is wrong', async () => {
  expect(await run('#/pair/who-answer')).toMatchObject({
    status: 2,
    errors: expect.stringContaining('Choose one of who-answers,'),
  });
});

it('keeps the time of a link for an export', async () => {
  expect(await loadScenario('#/raft/free-play?t=1')).toMatchObject({
    saved: { atMicros: 1_000_000 },
  });
  expect(await loadScenario('#/raft/first-visit')).not.toHaveProperty('saved.atMicros');
});
