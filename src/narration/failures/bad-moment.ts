import type { NodeId } from '../../sim/data/identifiers.ts';
import { subsetsOf } from '../../sim/data/subsets.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Run } from '../../sim/run/run.ts';
import { currentLeader } from '../cluster/leader.ts';
import { wasAnsweredAfterTimeout } from './contacts.ts';
import type { RegionOrServerFailure } from './failure.ts';
import {
  advanceRunBy,
  dropMessagesBetween,
  type EntryServer,
  type FailureTrialSetup,
  injectFailure,
  longestRoundTrip,
  nextUniqueWrite,
  roundTripBetween,
  sendClientRequest,
  startTrialRun,
  stepUntil,
} from './trial-setup.ts';

/** The write that comes just before a failure. */
export interface WriteBeforeFailure {
  readonly client: NodeId;
  readonly key: string;
  /** How long the write is known to take. */
  readonly writeMicros: Micros;
  /** The server to which the client sends the write. */
  readonly entry: EntryServer;
  /** If set, a run whose reply had to wait for a timeout is discarded, and this is called instead. */
  readonly onTimeout?: () => void;
}

/** Adds to the latency of the links from some servers to others. */
export const addLinkLatency = (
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
 * Completes a write while the `deaf` servers hear nothing from the failing ones, and then applies the failure. Returns
 * null if the write is not acknowledged.
 */
const saveAndFail = (
  trialSetup: FailureTrialSetup,
  failure: RegionOrServerFailure,
  { client, entry, key, onTimeout, writeMicros }: WriteBeforeFailure,
  deaf: readonly NodeId[],
): Run | null => {
  const { leader, servers, setup, stepMicros, tripMicros } = trialSetup;
  const run = startTrialRun(trialSetup);
  const journeyMicros = Math.floor(roundTripBetween(setup, client, entry.server) / 2);
  // For a distant client, cut the links only when its request arrives. Otherwise the servers could notice the silence
  // while the request is on its way.
  const isDistant = journeyMicros > longestRoundTrip(setup, servers);
  const cut = (): void => {
    dropMessagesBetween(run, failure.servers, deaf);
    // If the servers are allowed to notice the silence, it is a failure in its own right. Cut both directions then,
    // which is what the stage shows as a cut link.
    if (!onTimeout) dropMessagesBetween(run, deaf, failure.servers);
  };
  if (!isDistant) cut();
  const write = sendClientRequest(run, client, nextUniqueWrite(run, key), entry.server);
  if (isDistant) {
    advanceRunBy(run, journeyMicros - 1);
    cut();
  }
  // Give up if the leader is replaced, because the failure would then no longer be the first one.
  const isDeposed = (): boolean => leader !== undefined && currentLeader(run)?.id !== leader;
  // The servers may first wait for a timeout, as when they shrink a set of replicas.
  const limitMicros = 2 * (stepMicros + writeMicros) + (servers.length + 2) * tripMicros;
  const isOver = (): boolean => write()?.outcome !== 'open';
  stepUntil(run, limitMicros, () => isOver() || isDeposed());
  // The reply may have left before the takeover.
  if (isDistant && !isOver()) stepUntil(run, journeyMicros, isOver);
  const reply = write();
  if (reply?.outcome !== 'ok') return null;
  if (onTimeout && wasAnsweredAfterTimeout(trialSetup, run, reply, entry)) {
    onTimeout();
    return null;
  }
  injectFailure(trialSetup, run, failure);
  return run;
};

/**
 * Yields the worst runs in which a failure comes just after the reply to a write. The failing servers' messages reach
 * only the fewest other servers that the reply needs, for every choice of those servers. If the leader fails, each
 * server that lacks the write also tries to succeed it.
 */
export function* listWorstTimedFailureRuns(
  trialSetup: FailureTrialSetup,
  failure: RegionOrServerFailure,
  write: WriteBeforeFailure,
): Generator<Run> {
  const { leader, protocol, servers, stepMicros } = trialSetup;
  const others = servers.filter((id) => !failure.servers.includes(id));
  const save = (receivers: readonly NodeId[]): Run | null =>
    saveAndFail(
      trialSetup,
      failure,
      write,
      others.filter((id) => !receivers.includes(id)),
    );

  const alone = save([]);
  if (alone) {
    yield alone;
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
      yield natural;
      const lacking = failsLeader ? others.filter((id) => !receivers.includes(id)) : [];
      for (const node of lacking) {
        const run = save(receivers);
        const timer = run?.world.node(node).timers.find(({ name }) => name === protocol.ringTimer);
        if (!run || !timer) continue;
        run.intervene({ kind: 'fireTimer', node, timer: timer.name });
        yield run;
      }
      // Firing a timer early achieves nothing if the others must first agree that the leader is gone. So also try
      // delaying the servers that have the write, until those without it elect a leader.
      const slowed = 2 * lacking.length > servers.length ? save(receivers) : null;
      if (slowed) {
        addLinkLatency(slowed, receivers, lacking, 2 * stepMicros);
        stepUntil(slowed, 2 * stepMicros, () => currentLeader(slowed, lacking) !== null);
        addLinkLatency(slowed, receivers, lacking, -2 * stepMicros);
        yield slowed;
      }
    }
    if (isEnough) return;
  }
}
