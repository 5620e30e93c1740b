/*
 * A second model of the simulated world, which reads only event records and shares no code with the engine.
 * Fingerprints show that a run repeats; this shows that it is possible.
 */
import { draw, pick, streamKey } from '../../data/random.ts';
import type { Protocol } from '../../protocol/protocol.ts';
import { crossesCut, type EventRecord, messageIdOf } from '../../run/record.ts';
import { Run } from '../../run/run.ts';
import type { Intervention } from '../../scenario/intervention.ts';
import type { Scenario } from '../../scenario/scenario.ts';
import { LinkLaws } from './links.ts';
import { NodeLaws } from './nodes.ts';

const TURNS = 80;
const MAX_EVENTS = 2_500;

type Choose = <Item>(items: readonly Item[]) => Item;

/** Draws an action that the page would allow now. Pauses are frequent, and aimed at the receivers of messages. */
const drawAction = ({ scenario, world }: Run, choose: Choose): Intervention => {
  const ids = world.nodeIds.filter((id) => world.node(id).status !== 'removed');
  const servers = ids.filter((id) => id.startsWith('n'));
  const flying = world.messages().toSorted((a, b) => a.cause - b.cause);
  const sent = flying.length > 0 ? choose(flying) : undefined;
  const node = choose([choose(servers), ...servers.filter((id) => id === sent?.to)]);
  const [from, to] = sent ? [sent.from, sent.to] : [node, choose(ids.filter((id) => id !== node))];
  const micros = choose([1_000, 30_000, 300_000]);
  const link = ids.includes(from) && ids.includes(to) ? { from, to } : undefined;
  const message = sent && messageIdOf(sent);
  // The script could not make a paused server Byzantine.
  const isTurning = scenario.script.some(
    ({ atMicros, intervention }) =>
      atMicros >= world.nowMicros && intervention.kind === 'betray' && intervention.node === node,
  );
  const stop = isTurning ? 'kill' : 'pause';
  const actions: readonly (Intervention | undefined | false | '')[] = [
    ...([stop, stop, 'kill'] as const).map((kind) => ({ kind, node })),
    ...servers.flatMap((id): readonly Intervention[] => {
      const { status } = world.node(id);
      const action = { kind: status === 'down' ? 'restart' : 'resume', node: id } as const;
      return status === 'up' ? [] : [action, action];
    }),
    ...(['heal', 'heal', 'hold', 'release', 'release', 'release'] as const).map((kind) => ({
      kind,
    })),
    { kind: 'partition', groups: [[node]] },
    link && { kind: 'cut', ...link },
    link && { kind: 'setLink', ...link, settings: { latencyMicros: [micros, 2 * micros] } },
    { kind: 'setLink', settings: { latencyMicros: [micros / 10, micros / 5] } },
    { kind: 'setLink', settings: {}, betweenServers: { loss: 0.3, extraDelayMicros: micros } },
    { kind: 'heal', resetsLinks: true },
    { kind: 'setClock', node, rate: choose([0.5, 1, 3]) },
    {
      kind: 'setDisk',
      node,
      settings: { latencyMicros: [micros / 10, micros], queue: choose([false, true]) },
    },
    ...(['drop', 'duplicate', 'deliverNow'] as const).map((kind) => message && { kind, message }),
    message && { kind: 'delay', message, byMicros: micros },
  ];
  return choose(
    actions.flatMap((each) => (each && !(sent && crossesCut(world, each, sent)) ? each : [])),
  );
};

const viewOf = (run: Run): string =>
  JSON.stringify([
    run.fingerprint(),
    run.world.messages().map(messageIdOf).sort(),
    run.world.nodeIds.map((id) => run.world.node(id).waiting),
  ]);

/**
 * Plays a scenario's script from its start, takes random actions after each of a few short waits, and then seeks back
 * through the run. Returns the laws that it broke.
 */
export const auditPhysics = (protocol: Protocol, scenario: Scenario): readonly string[] => {
  const broken: string[] = [];
  let nowMicros = 0;
  const report = (law: string, subject: string): void =>
    void broken.push(`${law}: ${subject} at ${nowMicros} µs`);
  const nodes = new NodeLaws(scenario, report);
  const links = new LinkLaws(scenario, nodes, report);
  const onNewRecord = (record: EventRecord): void => {
    if (record.atMicros < nowMicros) report('time runs backwards', `event ${record.index}`);
    nowMicros = record.atMicros;
    nodes.observe(record);
    links.observe(record);
  };
  let draws = 0;
  const choose: Choose = (items) => pick(draw(streamKey(scenario.seed, 'physics'), draws++), items);
  const run = Run.start(protocol, scenario, { monitors: false, onNewRecord });
  run.advanceSome(choose([1, scenario.untilMicros / 4]), MAX_EVENTS / 2);
  const views = new Map<number, string>();
  for (let turn = 0; turn < TURNS && run.eventCount < MAX_EVENTS; turn++) {
    if (!run.advanceSome(run.nowMicros + choose([300, 3_000, 3_000, 50_000]), MAX_EVENTS)) break;
    nowMicros = run.nowMicros;
    nodes.inspect(nowMicros);
    links.inspect(run.world);
    if (turn % 10 === 9) views.set(nowMicros, viewOf(run));
    else run.intervene(drawAction(run, choose));
  }
  for (const [atMicros, view] of [...views].reverse()) {
    run.seekTo(atMicros);
    if (viewOf(run) !== view) report('a seek differs from play', `${atMicros} µs`);
  }
  return broken;
};
