import { describe, expect, it } from 'vitest';
import { replay } from '../../hunt/replay.ts';
import { encodeLink } from '../../scenario/links/encode-link.ts';
import { isSoak } from '../../sim/testing/soak.ts';
import { labHandlers } from '../grading/handlers.ts';
import { answers as abd } from '../ladder/abd/answers.testing.ts';
import { answers } from '../ladder/paxos/answers.testing.ts';
import { lab as paxos } from '../ladder/paxos/index.ts';
import { answers as elections } from '../ladder/raft-election/answers.testing.ts';
import { loadSubmission } from '../submission.ts';
import { edited, rewritten } from '../testing/answers.ts';
import { isBadLuck } from './luck.ts';

const correct = answers.solutions['the proposer announces'];
const RETRY = "node.setTimer('retry', [ms(150), ms(400)]);";

const explore = (check, source, share = 1) =>
  labHandlers.probeLab({ submission: { lab: 'paxos', source }, check, share });

const linkTo = ({ atMicros, scenario }) => encodeLink({ scenario, atMicros, eventCount: null }, []);

describe('the search by order', () => {
  it('finds a proposer that adopts the most common value, which takes five servers', async () => {
    const source = rewritten(
      correct,
      ['if (!state.promises.includes(from))', 'if (state.promises.includes(from)) return;'],
      [
        ' && accepted.ballot > (state.best?.ballot ?? 0)) state.best = accepted',
        ') (state.best ??= []).push(accepted)',
      ],
      [
        'state.sent = state.best?.value',
        `const count = (a) => state.best.filter((b) => b.value === a.value).length;
        state.sent = [...(state.best ?? [])].sort((a, b) => count(b) - count(a) || b.ballot - a.ballot)[0]?.value`,
      ],
    );
    const { failure } = await explore('orders', source);
    expect(failure).toMatchObject({ property: 'lab-paxos/agreement', scenario: { nodes: 5 } });
  });

  const superseded = Object.entries(answers.mistakes).filter(([, [, check]]) =>
    paxos.checks.some(({ isSuperseded, story }) => isSuperseded && story === check),
  );
  it.each(isSoak ? superseded : superseded.slice(0, 2))(
    'replaces the timed check for code that %s',
    async (_, [source, , sentence]) => {
      expect((await explore('orders', source)).failure?.sentence).toMatch(sentence);
    },
  );

  it.each([
    [
      'raft-election',
      'grants a vote for an earlier term',
      rewritten(
        Object.values(elections.solutions)[0],
        ['message.term === currentTerm && (votedFor', '(votedFor'],
        ["'vote', term: currentTerm", "'vote', term: message.term"],
      ),
    ],
    [
      'paxos',
      'compares accepted ballots as text',
      edited(
        correct,
        'accepted.ballot > (state.best?.ballot ?? 0)',
        'String(accepted.ballot) > String(state.best?.ballot ?? 0)',
      ),
    ],
    [
      'abd',
      'counts copies of an acknowledgement',
      edited(
        abd.solutions['two phases'],
        ' || open.replied.includes(from)',
        ' || (phase === "query" && open.replied.includes(from))',
      ),
    ],
  ])('finds code for %s that %s', async (lab, _, source) => {
    const { failure } = await labHandlers.probeLab({
      submission: { lab, source },
      check: 'orders',
      share: 1,
    });
    expect(failure).toMatchObject({ concerns: 'safety' });
  });

  it('says how far it went, and goes equally far every time', async () => {
    const result = await explore('orders', correct, 0.02);
    expect(result).toEqual({
      failure: null,
      extent: expect.stringMatching(/\d+ orders .* 3 and 5 servers/),
    });
    expect(await explore('orders', correct, 0.02)).toEqual(result);
  });

  it('does not blame code that fails only because the model has no clock', async () => {
    const source = edited(correct, RETRY, `${RETRY} if (node.now === 0) learn(node, 'never');`);
    expect((await explore('orders', source, 0.005)).failure).toBeNull();
  });

  it('gives the line of an exception after a restart', async () => {
    const source = edited(
      correct,
      'start: (node) =>',
      'start: (node) => node.state.accepted?.no.field ??',
    );
    const { failure } = await explore('orders', source);
    expect(failure).toMatchObject({ line: expect.any(Number) });
    expect(linkTo(failure)).toMatchObject({ kind: 'link' });
  });
});

it.each([
  ['gives up after 50 ballots', `if (round < 50) ${RETRY}`],
  ['gives up after 500 ballots', `if (round < 500) ${RETRY}`],
  ['doubles its delay without a limit', "node.setTimer('retry', ms(100) * 2 ** round);"],
])('a long outage fails a proposer that %s', async (_, retry) => {
  const { failure } = await explore('outages', edited(correct, RETRY, retry));
  expect(failure).toMatchObject({ property: 'lab-paxos/termination', concerns: 'progress' });
  expect(linkTo(failure)).toMatchObject({ kind: 'link' });
});

it.each([
  ['is excused if other timeouts would usually meet it', '[ms(500), ms(3_000)]', true],
  ['counts if no timeout could meet it', '[ms(2_100), ms(3_000)]', false],
])('a missed deadline %s', async (_, range, isExcused) => {
  const source = edited(Object.values(elections.solutions)[0], '[ms(150), ms(300)]', range);
  const { protocol } = await loadSubmission({ lab: 'raft-election', source });
  for (let seed = 1; seed <= 100; seed++) {
    const scenario = { ...protocol.scenarios[0].scenario, nodes: 3, seed, untilMicros: 3_000_000 };
    const { sighting } = replay(protocol, scenario, { kind: 'guaranteed', id: 'guaranteed' });
    if (sighting) return expect(isBadLuck(protocol, scenario, sighting)).toBe(isExcused);
  }
  expect.unreachable('No run missed the deadline.');
});
