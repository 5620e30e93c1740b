import { expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { operationText } from '../../sim/clients/operation.ts';
import { openFreePlay } from '../testing/open-free-play.ts';
import { racingRequests } from './arrange-tools.ts';
import { sendRacingRequests } from './race.ts';

const open = async (id: string) => {
  const { run, session } = await openFreePlay(await loadProtocol(id));
  const race = () => {
    sendRacingRequests(session, racingRequests(run(), undefined));
    return run().scenario.script.flatMap(({ intervention: { client, operation, to } }) =>
      operation ? `${client} ${operationText(operation)} ${to}` : [],
    );
  };
  return { race, run, session };
};

it.each([
  ['raft', ['c1 put x=1 n3', 'c2 put x=2 n3']],
  ['cops', ['c1 put x=1 n1', 'c2 put x=2 n3']],
])('sends two values for one key at one instant in %s, as one undo step', async (id, sent) => {
  const { race, run, session } = await open(id);
  expect(race()).toEqual(sent);
  const { nowMicros, operations } = run();
  expect(operations.map(({ invokedAtMicros }) => invokedAtMicros)).toEqual([nowMicros, nowMicros]);
  session.undo();
  expect(run().operations).toEqual([]);
});

it('keeps each request on its client’s side of a partition', async () => {
  const { race, session } = await open('raft');
  session.intervene({ kind: 'partition', groups: [['n5', 'c2']] });
  expect(race()).toEqual(['c1 put x=1 n3', 'c2 put x=2 n5']);
});

it.each([
  [{ kind: 'kill', node: 'c2' }, /^c2 is not running/],
  [{ kind: 'partition', groups: [['c2']] }, /^c2 cannot reach/],
  [
    { kind: 'operation', client: 'c2', operation: { kind: 'get', key: 'x' } },
    /^c2 is still waiting/,
  ],
])('sends neither request after %j, and says why', async (action, reason) => {
  const { race, session } = await open('raft');
  session.intervene(action);
  expect(race().join()).not.toContain('put');
  expect(session.store.getState().actionError.text).toMatch(reason);
});

it.each(['swim', 'plumtree'])('is not offered in %s', async (id) => {
  expect(racingRequests((await open(id)).run(), undefined)).toEqual([]);
});
