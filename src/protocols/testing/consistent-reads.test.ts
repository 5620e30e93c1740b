import { describe, expect, it } from 'vitest';
import { judgeRun } from '../../check/run/judge-run.ts';
import { found } from '../../kit/internal.ts';
import { paxosCommit } from '../paxos-commit/index.ts';
import { threePhaseCommit } from '../three-phase-commit/index.ts';
import { twoPhaseCommit } from '../two-phase-commit/index.ts';
import { mutantOf } from './mutants.ts';
import { storyRun } from './scenario-runs.ts';

const judge = (protocol, text: string) =>
  judgeRun(storyRun(protocol, `# (ends 3 s)\n${text}`), {
    properties: [`${protocol.id}/consistent-reads`],
  })[0];

/** A mutant that gives every forwarded read this value. */
const answering = (protocol, value: string | null) =>
  mutantOf(protocol, 'read', (node, { message }) => node.reply(message.request, found(value)));

describe.each([twoPhaseCommit, threePhaseCommit, paxosCommit])('reads in $title', (protocol) => {
  it.each([1, 2, 3])('are consistent beside transactions and a restart, with seed %i', (seed) => {
    const verdict = judge(
      protocol,
      `with nodes 4, seed ${seed}, c1 c2 c3 transaction get get on a b c every 10 ms to 60 ms
      ${500 + 7 * seed} ms crash n2
      900 ms restart n2`,
    );
    expect(verdict).toMatchObject({ status: 'holds', promised: true });
  });

  it('must not return an overwritten value', () => {
    const verdict = judge(
      answering(protocol, '1'),
      `with by-hand
      20 ms c1 transaction b=1 c=1 to n1
      200 ms c1 transaction b=2 c=2 to n1
      400 ms c2 get b to n3`,
    );
    expect(verdict).toMatchObject({ status: 'violated', promised: true });
  });

  it('must not return the value of an aborted transaction', () => {
    const verdict = judge(
      answering(protocol, '1'),
      'with by-hand, refuses n3\n20 ms c1 transaction b=1 c=1 to n1\n400 ms c2 get b to n3',
    );
    expect(verdict.status).toBe('violated');
  });

  it('must not see half of a transaction whose client has had no reply', () => {
    const script = (firstRead: string) =>
      `with by-hand\n20 ms c1 transaction b=1 c=1 to n1\n35 ms crash c1\n${firstRead}\n400 ms c2 get b to n3`;
    const mutant = answering(protocol, null);
    expect(judge(mutant, script('300 ms c2 get c to n3')).status).toBe('violated');
    expect(judge(mutant, script('')).status).toBe('holds');
  });
});
