import { describe, expect, it } from 'vitest';
import { whatIfCommand } from './command.ts';

const whatIf = async (line: string) => {
  const output: string[] = [];
  const write = (text: string) => void output.push(text);
  const status = await whatIfCommand(line.split(' '), { write, writeError: write });
  return { status, text: output.join('') };
};

describe('quorate what-if', () => {
  it('prints the table for a changed setup', async () => {
    const { status, text } = await whatIf('dynamo --set W=1 --afterwards read');
    expect(status).toBe(0);
    expect(text).toMatch(/Sending PUT +Reads nothing \(stale\) +Reads nothing \(stale\)/);
  });

  it('prints JSON whose links ask the same question again', async () => {
    const report = JSON.parse(
      (await whatIf('two-phase-commit --servers 3 --role Participant --json')).text,
    );
    expect(report).toMatchObject({ servers: 3, question: 'What if a participant crashes?' });
    const again = JSON.parse(
      (await whatIf(`${report.rows[0].cells[0].results[0].link} --json`)).text,
    );
    expect(again).toEqual(report);
  });

  it('asks a protocol’s own question, and so do its links', async () => {
    const report = JSON.parse((await whatIf('multi-master --question both-sides --json')).text);
    const cell = report.rows[1].cells[1];
    expect(cell.reason.must).toBe('both');
    expect(JSON.parse((await whatIf(`${cell.results[0].link} --json`)).text)).toEqual(report);
  });

  it('prints a store’s failures, whose links ask the same question again', async () => {
    const report = JSON.parse(
      (await whatIf('abd --servers 3 --question region-fails --json')).text,
    );
    expect(report).toMatchObject({
      question: 'What if a region fails?',
      columns: ['c1 in Virginia', 'c2 in Dublin'],
    });
    const cutOff = report.rows.find(({ label }) => label === 'Dublin cut off').cells[1].results[0];
    expect(cutOff).toMatchObject({ label: 'No service', outcome: 'blocked' });
    expect(JSON.parse((await whatIf(`${cutOff.link} --json`)).text)).toEqual(report);
  });

  it('takes a real system’s name, and lists the other questions', async () => {
    const { text } = await whatIf('Postgres');
    expect(text).toMatch(/^What if the primary crashes\?/);
    expect(text).toContain('--question stale-read: Can a read miss a write?');
  });

  it('finds the rows of a user’s protocol that declares no phases', async () => {
    const { text } = await whatIf('quorum-register --protocol src/examples/quorum-register.ts');
    expect(text).toMatch(/Sending store +Not replicated +Partly replicated/);
    expect(text).toMatch(/After the reply +Replicated/);
  });

  it.each([
    ['rft', /Did you mean "raft"/],
    ['paxos --role leader', /Choose "the proposer" or "an acceptor"/],
    ['raft --fault melt', /crash, restart, isolate/],
    ['raft --question liars', /Choose "crashes", "minority", "region-fails" or "server-fails"/],
    ['two-phase-commit --question region-fails', /has no question "region-fails"/],
    ['raft --question crashes --fault lose', /cannot be used with/],
    ['raft --set speed=1', /no parameter speed/],
  ])('refuses %s', async (line, message) => {
    expect(await whatIf(line)).toEqual({ status: 2, text: expect.stringMatching(message) });
  });
});
