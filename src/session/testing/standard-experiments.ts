import { currentLeader } from '../../narration/cluster/leader.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Run } from '../../sim/run/run.ts';
import { sendDefaultWrite } from '../actions/instant-requests.ts';
import { partitionNodes, withAdjacentClients } from '../network/create-partition.ts';
import { createSession } from '../store.ts';

/** The experiments that a person tries first. */
export const STANDARD_EXPERIMENTS = ['write', 'crash', 'partition'] as const;

const STEP_MICROS = 1_000_000;

/** Performs an experiment as a user would. Returns the run, and the times at which each action had played out. */
export const performExperiment = (
  protocol: Protocol,
  experiment: (typeof STANDARD_EXPERIMENTS)[number],
  { scenario, opensAtMicros = 0 } = freePlayOf(protocol),
): { readonly run: Run; readonly pausesMicros: readonly Micros[] } => {
  const session = createSession();
  const settle = (): void => {
    while (session.store.getState().pendingSeek !== null) session.frame(16);
  };
  session.open(protocol, scenario, opensAtMicros, { isPausePressed: true });
  settle();
  const run = session.playback.theRun;
  const pausesMicros: Micros[] = [];
  const wait = (steps: number): void => {
    session.seekTo(run().nowMicros + steps * STEP_MICROS);
    settle();
    pausesMicros.push(run().nowMicros);
  };
  const write = (server: NodeId | null): void =>
    sendDefaultWrite({ client: null, server }, session);
  const servers = run().world.nodeIds.filter((id) => run().world.node(id).kind === 'server');
  const first = currentLeader(run())?.id ?? 'n1';
  if (experiment === 'write') write(null);
  else if (experiment === 'crash') {
    session.intervene({ kind: 'kill', node: first });
    wait(1);
    write(null);
    wait(1);
    session.intervene({ kind: 'restart', node: first });
  } else {
    const others = servers.filter((id) => id !== first);
    const minority = new Set([
      first,
      ...others.slice(0, Math.max(0, Math.ceil(servers.length / 2) - 2)),
    ]);
    const majority = servers.filter((id) => !minority.has(id));
    partitionNodes(withAdjacentClients(minority, session), session);
    write(first);
    wait(1);
    const leader = currentLeader(run())?.id ?? first;
    write(majority.includes(leader) ? leader : (majority[0] ?? null));
    wait(2);
    session.intervene({ kind: 'heal' });
  }
  wait(3);
  return { run: run(), pausesMicros };
};
