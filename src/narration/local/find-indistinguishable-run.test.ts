import { expect, it } from 'vitest';
import { freePlayOf } from '../../protocols/free-play.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { messageIdOf } from '../../sim/run/record.ts';
import { Run } from '../../sim/run/run.ts';
import { namedOperationsOf, operationForButton } from '../cluster.ts';
import { findIndistinguishableRun } from './find-indistinguishable-run.ts';
import { describeLastHeard, LastHeardLog } from './last-heard.ts';
import { explainWaitWithGlobalFacts, locallyKnownWaitOf, watchedPeersOf } from './own-wait.ts';

const start = async (id: string, settings = {}): Promise<Run> => {
  const protocol = await loadProtocol(id);
  const run = Run.start(protocol, { ...freePlayOf(protocol).scenario, ...settings });
  run.advanceTo(1_000_000);
  return run;
};
const wait = (run: Run, millis: number) => run.advanceTo(run.nowMicros + millis * 1_000);
const request = (run: Run, to: string) => {
  const operation = operationForButton(run, namedOperationsOf(run.protocol)[0], to);
  run.intervene({ kind: 'operation', client: 'c1', operation, to });
};
const indistinguishableRunOf = ({ nowMicros, protocol, scenario }: Run, observer: string) =>
  findIndistinguishableRun(protocol, { atMicros: nowMicros, eventCount: null, observer, scenario });
const stepUntilSent = (run: Run, from: string, to: string) => {
  for (;;) {
    const sent = run.stepForward().sent.find((each) => each.from === from && each.to === to);
    if (sent) return messageIdOf(sent);
  }
};
const heardBy = (run: Run, id: string, peers = watchedPeersOf(run, id)) => {
  const log = new LastHeardLog();
  for (const record of run.records.between(0, run.eventCount)) log.observe(record);
  return describeLastHeard(run, log, id, peers)?.summary;
};

/** Stops the coordinator once every participant has sent its Yes vote. */
const block = async (settings = {}, fault = { kind: 'kill', node: 'n1' }): Promise<Run> => {
  const run = await start('two-phase-commit', settings);
  request(run, 'n1');
  const [asked, voted] = [new Set(), new Set()];
  while (asked.size === 0 || voted.size < asked.size)
    for (const { from, to } of run.stepForward().sent) {
      if (from === 'n1') asked.add(to);
      if (asked.has(from)) voted.add(from);
    }
  run.intervene(fault);
  wait(run, 900);
  return run;
};

it.each([3, 4, 5])(
  'offers a run that commits when all have voted Yes and the coordinator of %i servers crashes undecided',
  async (nodes) => {
    for (let seed = 1; seed <= 10; seed++) {
      const run = await block({ nodes, seed });
      const blocked = run.world.nodeIds.filter(
        (id) => id[0] === 'n' && locallyKnownWaitOf(run, id),
      );
      expect(blocked.length).toBeGreaterThan(1);
      for (const id of blocked) {
        const indistinguishableRun = indistinguishableRunOf(run, id);
        expect(indistinguishableRun?.claim, `seed ${seed}`).toBe(
          'n1 is only cut off, and c1 has been told “committed”',
        );
        const other = Run.start(run.protocol, indistinguishableRun.scenario);
        other.advanceTo(indistinguishableRun.atMicros);
        expect([run, other].map(({ operations }) => operations[0].outcome === 'ok')).toEqual([
          false,
          true,
        ]);
        expect(
          indistinguishableRun.scenario.script.map(({ intervention }) => intervention.kind),
        ).toEqual(['operation', 'partition']);
      }
    }
  },
);

it('offers nothing for a fault that has not changed the node’s inputs', async () => {
  const run = await start('two-phase-commit');
  run.intervene({ kind: 'kill', node: 'n1' });
  wait(run, 900);
  expect(indistinguishableRunOf(run, 'n3')).toBeNull();
});

it('explains a stale leader’s partition by crashes', async () => {
  const run = await start('raft');
  run.intervene({ kind: 'partition', groups: [['n3', 'n4']] });
  wait(run, 600);
  expect(indistinguishableRunOf(run, 'n3')?.claim).toBe('n1, n2 and n5 have crashed');
});

it.each([
  { kind: 'pause', node: 'n2' },
  { kind: 'cut', from: 'n2', to: 'n3' },
])('explains a $kind by a crash', async (fault) => {
  const run = await start('raft');
  run.intervene(fault);
  wait(run, 300);
  expect(indistinguishableRunOf(run, 'n3')?.claim).toBe('n2 has crashed');
});

it.each([
  [{ kind: 'drop' }, /never reached n2$/],
  [{ kind: 'delay', byMicros: 500_000 }, /from n2 was lost$/],
])('finds another fate for a vote after %o', async (fault, claim) => {
  const run = await start('two-phase-commit');
  request(run, 'n1');
  run.intervene({ ...fault, message: stepUntilSent(run, 'n2', 'n1') });
  wait(run, 30);
  expect(indistinguishableRunOf(run, 'n1')?.claim).toMatch(claim);
});

it('leaves out a later action that the other run makes impossible', async () => {
  const run = await start('raft');
  run.intervene({ kind: 'partition', groups: [['n3', 'n4']] });
  wait(run, 20);
  run.intervene({ kind: 'fireTimer', node: 'n1', timer: 'electionTimeout' });
  wait(run, 600);
  expect(indistinguishableRunOf(run, 'n3')?.claim).toBe('n1, n2 and n5 have crashed');
});

it('finds a twin for the stale leader of a story', async () => {
  const protocol = await loadProtocol('raft');
  const { scenario } = protocol.scenarios.find(({ id }) => id === 'wrong-side');
  expect(indistinguishableRunOf({ nowMicros: 1_284_000, protocol, scenario }, 'n5')?.claim).toMatch(
    /have crashed$/,
  );
});

it('tells a stale replica that nobody may have written', async () => {
  const run = await start('multi-master');
  run.intervene({ kind: 'partition', groups: [['n3']] });
  request(run, 'n1');
  wait(run, 300);
  expect(indistinguishableRunOf(run, 'n3')?.claim).toBe(
    'nobody has written since the network failed',
  );
});

it.each([
  ['c1', 'n3', /x=1” arrived, and any reply was lost$/],
  ['n3', 'c1', /x=1” never arrived$/],
])(
  'swaps a client’s lost request and lost reply when %s cannot reach %s',
  async (from, to, claim) => {
    const run = await start('raft');
    run.intervene({ kind: 'cut', from, to });
    request(run, 'n3');
    wait(run, 90);
    expect(indistinguishableRunOf(run, 'c1')?.claim).toMatch(claim);
  },
);

it('states a blocked participant’s wait without its cause, which only Why? tells', async () => {
  const run = await block();
  const own = locallyKnownWaitOf(run, 'n3');
  expect(own).toEqual({ statement: 'for the decision on c1#1', peers: ['n1', 'n2', 'n4'] });
  expect(explainWaitWithGlobalFacts(run, 'n3', own)).toContain('n1 is down');
  expect(heardBy(run, 'n3')).toMatch(/^0\.9 s ago from n1; /);
});

it('notices that a follower’s leader has fallen silent, and forgets that in a restart', async () => {
  const run = await start('raft');
  expect(heardBy(run, 'n1')).toBeUndefined();
  stepUntilSent(run, 'n1', 'n3');
  run.intervene({ kind: 'kill', node: 'n3' });
  wait(run, 110);
  expect(heardBy(run, 'n1')).toBe('0.1 s ago from n3');
  for (const kind of ['kill', 'restart']) run.intervene({ kind, node: 'n1' });
  wait(run, 1);
  expect(heardBy(run, 'n1', ['n3'])).toBeUndefined();
});

it('measures silence in message delays, on the node’s own clock', async () => {
  const run = await start('two-phase-commit', { network: { latencyMicros: [80_000, 100_000] } });
  request(run, 'n1');
  stepUntilSent(run, 'n3', 'n1');
  run.intervene({ kind: 'partition', groups: [['n3']] });
  wait(run, 400);
  expect(heardBy(run, 'n3', ['n1'])).toBeUndefined();
  run.intervene({ kind: 'setClock', node: 'n3', rate: 2 });
  wait(run, 400);
  expect(heardBy(run, 'n3', ['n1'])).toBe('1.2 s ago from n1');
});

const PAUSE = { kind: 'pause', node: 'n1' };
const ISOLATE = { kind: 'partition', groups: [['n1', 'c1']] };

it.each([PAUSE, ISOLATE])(
  'offers the run that commits after a $kind while the last vote travels',
  async (fault) => {
    for (let seed = 1; seed <= 5; seed++)
      expect(
        indistinguishableRunOf(await block({ seed }, fault), 'n3')?.claim,
        `seed ${seed}`,
      ).toMatch(/, and c1 has been told “committed”$/);
  },
);

it.each([PAUSE, ISOLATE, { kind: 'kill', node: 'n1' }])(
  'offers the run that aborts if a $kind hides a commit',
  async (fault) => {
    const run = await start('two-phase-commit');
    request(run, 'n1');
    let decisions = [];
    while (decisions.length === 0)
      decisions = run.stepForward().sent.filter(({ message }) => message.type === 'commit');
    for (const message of decisions) run.intervene({ kind: 'drop', message: messageIdOf(message) });
    run.intervene(fault);
    wait(run, 900);
    expect(indistinguishableRunOf(run, 'n3')?.claim).toMatch(/, and n1 has decided to abort$/);
  },
);

it('says that a leader which is only cut off still leads beside its successor', async () => {
  const run = await start('raft');
  run.intervene({ kind: 'kill', node: 'n3' });
  wait(run, 900);
  expect(indistinguishableRunOf(run, 'n1')?.claim).toBe(
    'n3 is only cut off, and n3 still leads term 1',
  );
});

it.each([1, 2, 3, 4, 5])(
  'explains the silence of a leader on a lossy network by its crash (seed %i)',
  async (seed) => {
    const run = await start('raft', { seed });
    run.intervene({ kind: 'setLink', settings: {}, betweenServers: { loss: 0.5 } });
    let step = run.stepForward();
    while (step.timer !== 'electionTimeout') step = run.stepForward();
    expect(indistinguishableRunOf(run, step.node)?.claim).toBe(
      `${step.before.context.leaderId} has crashed`,
    );
  },
);
