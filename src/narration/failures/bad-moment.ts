import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Run } from '../../sim/run/run.ts';
import { currentLeader } from '../cluster/leader.ts';
import { type Drill, fail, nextWrite, openRun, send, stepUntil } from './drill.ts';
import type { Failure } from './failure.ts';

/** A run in which a failure has just followed the reply to a write. */
export interface BadMoment {
  readonly run: Run;
  /** The servers outside the failure that heard from those inside it. */
  readonly receivers: readonly NodeId[];
}

const subsetsOf = (ids: readonly NodeId[], size: number): readonly (readonly NodeId[])[] =>
  size === 0
    ? [[]]
    : ids.flatMap((id, index) =>
        subsetsOf(ids.slice(index + 1), size - 1).map((rest) => [id, ...rest]),
      );

/** Adds to the latency of the links from some servers to others. */
export const slowDown = (
  run: Run,
  senders: readonly NodeId[],
  receivers: readonly NodeId[],
  byMicros: Micros,
): void => {
  for (const from of senders)
    for (const to of receivers) {
      const [least, most] = run.world.linkSettings(from, to).latencyMicros;
      const latencyMicros = [least + byMicros, most + byMicros] as const;
      run.intervene({ kind: 'setLink', from, to, settings: { latencyMicros } });
    }
};

/**
 * Yields the worst runs in which a failure follows a saved write. The failing servers' messages reach only the fewest
 * others that the reply needs, in every choice of them. If the leader fails, each server that lacks the write tries to succeed it.
 *
 * @param writeMicros how long the client's write is known to take
 */
export function* listBadMoments(
  drill: Drill,
  failure: Failure,
  client: NodeId,
  key: string,
  writeMicros: Micros,
): Generator<BadMoment> {
  const { leader, protocol, servers, stepMicros, tripMicros } = drill;
  const others = servers.filter((id) => !failure.servers.includes(id));
  const save = (receivers: readonly NodeId[]): Run | null => {
    const run = openRun(drill);
    for (const from of failure.servers)
      for (const to of others)
        if (!receivers.includes(to)) run.intervene({ kind: 'cut', from, to });
    const write = send(run, client, nextWrite(run, key));
    // After a takeover, the failure would no longer be the first.
    const isDeposed = (): boolean => leader !== undefined && currentLeader(run)?.id !== leader;
    // The servers may first wait for a timeout, as when they shrink a set of replicas.
    const limitMicros = 2 * (stepMicros + writeMicros) + (servers.length + 2) * tripMicros;
    stepUntil(run, limitMicros, () => write()?.outcome !== 'open' || isDeposed());
    if (write()?.outcome !== 'ok') return null;
    fail(drill, run, failure);
    return run;
  };

  const alone = save([]);
  if (alone) {
    yield { run: alone, receivers: [] };
    return;
  }
  const needed = others.filter((id) => !save(others.filter((each) => each !== id)));
  const optional = others.filter((id) => !needed.includes(id));
  const failsLeader = leader !== undefined && failure.servers.includes(leader);
  for (let size = needed.length > 0 ? 0 : 1; size <= optional.length; size++) {
    let isEnough = false;
    for (const chosen of subsetsOf(optional, size)) {
      const receivers = others.filter((id) => needed.includes(id) || chosen.includes(id));
      const natural = save(receivers);
      if (!natural) continue;
      isEnough = true;
      yield { run: natural, receivers };
      const lacking = failsLeader ? others.filter((id) => !receivers.includes(id)) : [];
      for (const node of lacking) {
        const run = save(receivers);
        const timer = run?.world.node(node).timers.find(({ name }) => name === protocol.ringTimer);
        if (!run || !timer) continue;
        run.intervene({ kind: 'fireTimer', node, timer: timer.name });
        yield { run, receivers };
      }
      // An early timeout achieves nothing where the others must first agree that the leader is gone.
      const slowed = 2 * lacking.length > servers.length ? save(receivers) : null;
      if (slowed) {
        slowDown(slowed, receivers, lacking, 2 * stepMicros);
        stepUntil(slowed, 2 * stepMicros, () => currentLeader(slowed, lacking) !== null);
        slowDown(slowed, receivers, lacking, -2 * stepMicros);
        yield { run: slowed, receivers };
      }
    }
    if (isEnough) return;
  }
}
