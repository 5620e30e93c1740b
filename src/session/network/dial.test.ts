import { expect, it } from 'vitest';
import { findSafeguard } from '../../hunt/safeguards/search.ts';
import { currentLeader } from '../../narration/cluster.ts';
import { findSufficientTimeoutScale } from '../../narration/dial/longer-timeouts.ts';
import {
  actionsToSetDial,
  currentDialStrengthOf,
  dialTimeoutMarkOf,
  dialTrialsRequestOf,
  initialDialStrengthOf,
} from '../../narration/dial.ts';
import { listWhatHappened } from '../../narration/results.ts';
import { scaleTimeoutsToDistances } from '../../narration/setup/change-placement.ts';
import { formatViolationLabel, violationToMarkAt } from '../../narration/violations.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { shortTimeoutsOf } from '../../scenario/timeout-notices.ts';
import { Run } from '../../sim/run/run.ts';
import { healAll } from '../actions/commands.ts';
import { sendRequestStep } from '../free-play/suggest-action.ts';
import { performFreePlayStep } from '../free-play/take-step.ts';
import { describeSetupChange } from '../setup/describe-change.ts';
import { suggestedMainAction } from '../testing/offered-step.ts';
import { openFreePlay } from '../testing/open-free-play.ts';
import { listNetworkFaults, networkFaultLabelOf } from './network-tags.ts';
import { startNetworkDial } from './start-dial.ts';

const DELAY = { axis: 'extraDelayMicros', ends: [] };
const LOSS = { axis: 'loss', ends: [] };

const open = async (id: string, settings = {}) => {
  const { run, session, settle, stop } = await openFreePlay(
    await loadProtocol(id),
    undefined,
    settings,
  );
  const finish = () => {
    settle();
    session.skipToEnding();
    settle();
  };
  const turn = (dial, strength) => {
    session.interveneAll(actionsToSetDial(run(), dial, strength));
    finish();
  };
  const take = (step) => {
    performFreePlayStep(session, step);
    finish();
  };
  return { finish, run, session, stop, take, turn };
};

it.each([
  ['raft', 150_000, 0.3, 3, 'a round trip can outlast the minimum election timeout (150 ms)'],
  [
    'chord',
    50_000,
    0.1,
    1,
    'a round trip can outlast the answer timeout (50 ms), on which safety depends',
  ],
  ['abd', 200_000, 0.3, 5, 'an exchange can outlast the client timeout (500 ms)'],
  [
    'virtual-synchrony',
    300_000,
    0.3,
    5,
    'a round trip can outlast the heartbeat interval × 3 (300 ms)',
  ],
])(
  'takes the first strengths and the mark of %s from its timeout',
  async (id, micros, loss, snapPoint, words) => {
    const { run } = await open(id);
    expect([DELAY, LOSS].map(({ axis }) => initialDialStrengthOf(run(), axis))).toEqual([
      micros,
      loss,
    ]);
    expect(dialTimeoutMarkOf(run(), DELAY)).toMatchObject({
      snapPoint,
      text: `From here, ${words}`,
    });
  },
);

it('begins above the setup’s own loss', async () => {
  const { run, session } = await open('abd', { network: { loss: 0.4 } });
  startNetworkDial(session, { ...LOSS, ends: ['n1', 'n2'] });
  expect(run().world.linkSettings('n2', 'n1').loss).toBe(0.5);
});

it.each([
  [[], 'Up to 300 ms slower', 'Slow network'],
  [['n2'], 'n2’s links: slow', 'n2’s links'],
  [['n1', 'n2'], 'n1 – n2: slow', 'n1 – n2'],
])(
  'gives the turns of the dial of %j one tag and one row, until Heal',
  async (ends, text, title) => {
    const { finish, run, session, turn } = await open('abd');
    const dial = { ...DELAY, ends };
    const [usual, band] = [run().world.linkSettings('n2', 'n1'), dialTrialsRequestOf(run(), dial)];
    startNetworkDial(session, dial);
    finish();
    turn(dial, 300_000);
    expect(networkFaultLabelOf(run(), true)).toMatchObject({ dial, text });
    const detail = `${ends.length > 0 ? '' : 'up to '}300 ms slower`;
    expect(listNetworkFaults(run())).toEqual([`${ends[0] ? title : 'All links'}: ${detail}`]);
    expect(listWhatHappened(run(), [])).toMatchObject([{ title, detail }]);
    expect(dialTrialsRequestOf(run(), dial)).toEqual(band);
    expect(suggestedMainAction(run()).kind).toBe('request');
    turn(dial, 0);
    expect(run().world.linkSettings('n2', 'n1')).toEqual(usual);
    expect(session.store.getState().dial.dial).toBe(dial);
    session.undo();
    finish();
    expect(currentDialStrengthOf(run(), dial)).toBe(300_000);
    healAll(session);
    expect(session.store.getState().dial).toBeNull();
  },
);

it('tries a band with the other faults, but not with a cut or a student’s code', async () => {
  const { run, session, turn } = await open('abd');
  turn(LOSS, 0.1);
  session.intervene({ kind: 'kill', node: 'n2' });
  expect(dialTrialsRequestOf(run(), DELAY)).toMatchObject({
    down: ['n2'],
    otherChanges: [{ betweenServers: { loss: 0.1 } }],
  });
  const { protocol, scenario, world } = run();
  expect(
    dialTrialsRequestOf({ scenario, world, protocol: { ...protocol, submission: {} } }, DELAY),
  ).toBeNull();
  session.intervene({ kind: 'cut', from: 'n1', to: 'n3' });
  expect(dialTrialsRequestOf(run(), DELAY)).toBeNull();
});

it.each([
  [300_000, 5],
  [1_000_000, 14],
])(
  'cures Raft’s delay of %i µs with timeouts %i times as long, at a price',
  async (micros, factor) => {
    const { run, session, take, turn } = await open('raft');
    turn(DELAY, micros);
    take(sendRequestStep(run()));
    expect(run().operations[0].outcome).not.toBe('ok');
    take(suggestedMainAction(run()));
    expect(run().operations[0].outcome).toBe('ok');
    expect(
      describeSetupChange(run().protocol, session.store.getState().setupChange).atEnding,
    ).toContain(`The price: a real failure takes ${factor} times as long to notice.`);
  },
);

it('offers no longer timeouts beyond their maximum, or to a client that had its reply', async () => {
  const raft = await loadProtocol('raft');
  expect(findSufficientTimeoutScale(raft, freePlayOf(raft).scenario, 1e10)).toBeUndefined();
  const { run, take, turn } = await open('abd');
  turn(DELAY, 200_000);
  take(sendRequestStep(run()));
  expect(suggestedMainAction(run()).kind).toBe('repair');
});

it('warns of an advisory timeout, but keeps the user’s value in a new placement', async () => {
  const dynamo = await loadProtocol('dynamo');
  const before = { ...freePlayOf(dynamo).scenario, parameters: { answerWithin: 70_000 } };
  const after = scaleTimeoutsToDistances(dynamo, before, {
    ...before,
    network: { latencyMicros: [90_000, 99_000] },
  });
  expect(after.parameters.answerWithin).toBe(70_000);
  expect(shortTimeoutsOf(dynamo, after)[0].fact).toContain('“Reply timeout” is 70 ms');
});

it.each([
  [DELAY, 200_000, 'remedy'],
  [LOSS, 0.6, 'reset'],
])('offers a dead ring only a remedy that works (%#)', async (dial, strength, kind) => {
  const { run, stop, take, turn } = await open('chord');
  turn(dial, strength);
  expect(stop().text).toContain('No ring is left');
  const { protocol, scenario, world } = run();
  const states = world.nodeIds.slice(0, scenario.nodes).map((id) => world.node(id).state);
  expect(protocol.describePart(states.length, states.length, states).able).toBe(false);
  expect(suggestedMainAction(run()).kind).toBe(kind);
  take(suggestedMainAction(run()));
  take(sendRequestStep(run()));
  expect(run().operations.at(-1).outcome).toBe('ok');
});

it('marks a disobeyed order as expected but red, and gives it no shield', async () => {
  const { run, take, turn } = await open('byzantine-generals');
  turn(DELAY, 200_000);
  take(sendRequestStep(run()));
  expect(violationToMarkAt(run()).isMild).toBe(false);
  expect(formatViolationLabel(violationToMarkAt(run()))).toBe(
    'Loyal commander’s order not followed (expected)',
  );
  expect(await findSafeguard(run().protocol, run().scenario)).toBeNull();
});

it('offers no restart to a ring whose members have all crashed', async () => {
  const { finish, run, session } = await open('chord');
  const servers = run().world.nodeIds.slice(0, run().scenario.nodes);
  session.interveneAll(servers.map((node) => ({ kind: 'kill', node })));
  finish();
  expect(suggestedMainAction(run()).kind).toBe('reset');
});

it.each(['raft', 'primary-backup', 'zab', 'multi-paxos'])(
  'asks for the band of %s that its link asks for, whoever leads by then',
  async (id) => {
    for (const seed of [1, 2, 3]) {
      const { finish, run, session, turn } = await open(id, { seed });
      const leader = currentLeader(run()).id;
      const dial = { ...DELAY, ends: seed === 1 ? [] : [leader] };
      const expectSameBand = () => {
        const reopened = Run.start(run().protocol, JSON.parse(JSON.stringify(run().scenario)));
        reopened.seekTo(run().nowMicros);
        expect(dialTrialsRequestOf(reopened, dial)).toEqual(dialTrialsRequestOf(run(), dial));
        return dialTrialsRequestOf(reopened, dial);
      };
      turn(dial, 500_000);
      session.playback.travel((each) => each.advanceTo(each.nowMicros + 1_500_000));
      turn(dial, 100_000);
      expect(expectSameBand().leader).toBe(dial.ends[0]);
      session.intervene({ kind: 'kill', node: currentLeader(run())?.id ?? leader });
      const atCrash = expectSameBand();
      finish();
      expect(expectSameBand()).toEqual(atCrash);
    }
  },
);
