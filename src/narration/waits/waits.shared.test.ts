import { expect } from 'vitest';
import { layoutWaitDiagram } from '../../panels/inspect/wait/layout-wait.ts';
import { waitAxisOf } from '../../panels/inspect/wait/wait-axis.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { regressionSeedsOf } from '../../protocols/testing/every-folder/conformance-of.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { sum } from '../../sim/data/arithmetic.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import { draw, pick, streamKey } from '../../sim/data/random.ts';
import { messageIdOf } from '../../sim/run/record.ts';
import { Run } from '../../sim/run/run.ts';
import { parseMicros } from '../../text/time.ts';
import { namedOperationsOf, operationForButton } from '../cluster/named-operations.ts';
import { setupVariantsOf } from '../setup/modes.ts';
import { changeSetup, isSetupChangeValid } from '../setup/setup.ts';
import { describeClientWait, describeWaitBreakdown, listWaitStepsAsText } from './describe-wait.ts';
import { traceRequestWait } from './trace-wait.ts';
import { formatWaitDuration } from './wait-time.ts';

const ACTIONS_PER_WALK = 16;
const PAUSES_MICROS = [3_000, 12_000, 25_000, 60_000, 300_000];

export const appliesTo = (protocol) =>
  namedOperationsOf(protocol).length > 0 && freePlayOf(protocol).scenario.clients.length > 0;

const drawRequest = (run, choose) => ({
  kind: 'operation',
  client: choose(run.world.nodeIds.filter((id) => !isServerId(id))),
  operation: operationForButton(run, choose(namedOperationsOf(run.protocol).slice(0, 2)), null),
});

const drawFault = ({ world }, choose) => {
  const servers = world.nodeIds.filter(isServerId);
  const stopped = servers.find((id) => world.node(id).status !== 'up');
  if (stopped)
    return { kind: world.node(stopped).status === 'down' ? 'restart' : 'resume', node: stopped };
  if (world.isHolding) return { kind: 'release' };
  const node = choose(servers);
  return choose([
    { kind: 'kill', node },
    { kind: 'pause', node },
    { kind: 'hold' },
    world.cutLinks().length > 0 ? { kind: 'heal' } : { kind: 'partition', groups: [[node]] },
    { kind: 'setLink', settings: { loss: 0.1, duplication: 0.1, reordering: 0.1 } },
    ...world
      .messages()
      .slice(0, 1)
      .map((each) => ({ kind: 'delay', message: messageIdOf(each), byMicros: 90_000 })),
    ...world
      .node(node)
      .timers.slice(0, 1)
      .map(({ name }) => ({ kind: 'fireTimer', node, timer: name })),
  ]);
};

/** Whether the run's records show what a step claims. `endMicros` includes a pause that follows it. */
const isRecorded = (records, step, endMicros) =>
  records.some(({ atMicros, entry, kind, message, node, timer }) => {
    if (step.kind === 'queued')
      return (
        atMicros === step.toMicros &&
        entry?.intervention.kind === { paused: 'resume', held: 'release' }[step.reason]
      );
    if (node !== step.node || atMicros !== endMicros) return false;
    if (step.kind === 'other') return true;
    if (step.kind === 'disk') return kind === 'diskDone';
    if (step.kind === 'timer') return timer === step.timer;
    return (
      kind === 'deliver' &&
      messageIdOf(message) === step.message &&
      message.sentAtMicros === step.fromMicros &&
      message.arrivesAtMicros === step.toMicros &&
      (step.kind === 'client') === step.message.includes('c')
    );
  });

const checkPath = (run, wait) => {
  const { micros, origin, parts, request, steps } = wait;
  const records = [...run.records.between(request.invokedByEvent, request.completedByEvent + 1)];
  expect([...steps.map(({ fromMicros }) => fromMicros), request.completedAtMicros]).toEqual([
    request.invokedAtMicros,
    ...steps.map(({ toMicros }) => toMicros),
  ]);
  for (const [index, step] of steps.entries()) {
    const [before, next] = [steps[index - 1], steps[index + 1]];
    const ends = [step.toMicros, ...(next?.kind === 'queued' ? [next.toMicros] : [])];
    expect(
      ends.some((end) => isRecorded(records, step, end)),
      JSON.stringify(step),
    ).toBe(true);
    if (step.kind === 'other') expect([index, origin === null]).toEqual([0, false]);
    if (before || !origin)
      expect(step.message?.split('>')[0] ?? step.node).toBe(before?.node ?? request.client);
  }
  expect(sum(parts.map((part) => part.micros))).toBe(micros);
  expect(sum(describeWaitBreakdown(wait).map(({ time }) => parseMicros(time, '')))).toBe(
    parseMicros(formatWaitDuration(micros), ''),
  );
};

const checkMessages = ({ messageDelays, messages, quorums }) => {
  expect(messages.filter(({ role }) => role === 'critical')).toHaveLength(messageDelays);
  for (const { from, role, status, to, toMicros } of messages) {
    const follows = ({ atMicros, members, node }) =>
      node === to && !members.includes(from) && atMicros <= toMicros;
    const precedes = ({ atMicros, members, node }) =>
      members.includes(node === to ? from : to) && toMicros <= atMicros;
    if (role === 'late') expect(quorums.some(follows)).toBe(true);
    if (role === 'counted') expect([status, quorums.some(precedes)]).toEqual(['delivered', true]);
  }
};

/** Checks the marks on the lanes against the world at their moments. */
const checkLanes = (run, { elections, outages, request, spread }) => {
  const statusAt = (node, atMicros) => {
    run.seekTo(atMicros);
    return run.world.node(node).status;
  };
  for (const { fromMicros, node, status, toMicros } of outages)
    if (toMicros !== fromMicros) expect(statusAt(node, fromMicros)).toBe(status);
  for (const { atMicros } of elections)
    expect(atMicros).toBeGreaterThanOrEqual(request.invokedAtMicros);
  if (spread) expect(spread.atMicros).toBeGreaterThanOrEqual(request.completedAtMicros);
};

const checkDrawing = (wait) => {
  const { height, sections, width } = layoutWaitDiagram(
    wait,
    waitAxisOf([wait]),
    { width: 360, height: 200 },
    'green',
  );
  expect(
    JSON.stringify([sections, describeClientWait(wait), listWaitStepsAsText(wait)]),
  ).not.toMatch(/NaN|undefined|Infinity/);
  const texts = sections[0].shapes.filter(({ kind }) => kind === 'text');
  expect(texts.filter(({ x, y }) => !(x >= 0 && x <= width && y > 0 && y < height))).toEqual([]);
};

const waitsOf = (run) => run.operations.flatMap(({ id }) => traceRequestWait(run, id) ?? []);

const checkWalk = (protocol, seed) => {
  let draws = 0;
  const choose = (items) => pick(draw(streamKey(seed, protocol.id), draws++), items);
  const usual = { ...freePlayOf(protocol).scenario, seed };
  const mode = changeSetup(
    protocol,
    usual,
    choose([{ changes: {} }, ...setupVariantsOf(protocol, usual)]).changes,
  );
  const size = { nodes: mode.nodes + choose([0, 0, 2]) };
  const setup = isSetupChangeValid(protocol, mode, size) ? changeSetup(protocol, mode, size) : mode;
  const run = Run.start(protocol, setup, { monitors: false });
  run.advanceTo(600_000);
  const moments = Array.from({ length: ACTIONS_PER_WALK }, (_, step) => {
    run.intervene((step % 2 === 0 ? drawRequest : drawFault)(run, choose));
    const pauseMicros = step === ACTIONS_PER_WALK - 1 ? 2_500_000 : choose(PAUSES_MICROS);
    run.live(() => run.advanceTo(run.nowMicros + pauseMicros));
    return { atMicros: run.nowMicros, eventCount: run.eventCount, waits: waitsOf(run) };
  });
  const checked = [moments.at(-1), choose(moments), choose(moments)];
  for (const wait of new Set(checked.flatMap(({ waits }) => waits))) {
    if (wait.request.outcome !== 'open') checkPath(run, wait);
    checkMessages(wait);
    checkDrawing(wait);
  }
  const sought = Run.start(protocol, run.scenario, { monitors: false });
  sought.seekTo(run.nowMicros);
  for (const moment of checked) {
    sought.seekToMoment(moment);
    expect(moment.waits).not.toEqual([]);
    expect(waitsOf(sought)).toEqual(moment.waits);
  }
  checkLanes(sought, choose(checked[0].waits));
};

export const tests: SharedTests = (protocol) => {
  randomSearch(
    'divides each wait into contiguous, true parts, whether it is played or sought',
    { count: 3, regressions: regressionSeedsOf(protocol, 'waits') },
    (seeds) => {
      for (const seed of seeds) checkWalk(protocol, seed);
    },
  );
};
