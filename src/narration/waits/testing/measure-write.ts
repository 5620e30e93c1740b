import { preferenceList } from '../../../protocols/dynamo/algorithm/ring.ts';
import { freePlayOf } from '../../../protocols/free-play.ts';
import { loadProtocol } from '../../../protocols/index.ts';
import type { Operation } from '../../../sim/clients/operation.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import { seconds } from '../../../sim/data/time.ts';
import { Run } from '../../../sim/run/run.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { serverIds } from '../../../sim/world/nodes.ts';
import { currentLeader } from '../../cluster/leader.ts';
import type { RequestWaitBreakdown, WaitCategory } from '../request-wait.ts';
import { traceRequestWait } from '../trace-wait.ts';
import type { DesignWithWaitFormula, ExpectedWait, LatencyBetweenNodes } from './arithmetic.ts';

/** Starts a design's free play with instant disks and a fixed latency on each link, and lets it elect a leader. */
export const startWithLatencyMatrix = async (
  { parameters = {}, protocol: id }: Omit<DesignWithWaitFormula, 'waitOf'>,
  latency: LatencyBetweenNodes,
  changes: Partial<Scenario>,
): Promise<Run> => {
  const protocol = await loadProtocol(id);
  if (protocol === null) throw new Error(`There is no protocol ${id}.`);
  const { positions: _positions, ...scenario } = { ...freePlayOf(protocol).scenario, ...changes };
  const ids = [...serverIds(scenario), 'c1', 'c2'];
  const regions = {
    names: ids.map((node) => ({ name: `at${node}`, nodes: [node] })),
    latencyMicros: ids.map((from) =>
      ids.map((to) => [latency(from, to), latency(from, to)] as const),
    ),
  };
  const run = Run.start(
    protocol,
    { diskMicros: [0, 0], ...scenario, parameters, regions },
    { monitors: false },
  );
  run.advanceTo(seconds(1));
  return run;
};

const replicasOf = (run: Run): readonly NodeId[] => {
  const servers = serverIds(run.scenario);
  if (run.protocol.id === 'dynamo') return preferenceList(servers, 'x').slice(0, 3);
  // The last server is the chain's master.
  if (run.protocol.id === 'chain-replication') return servers.slice(0, -1);
  return [...new Set([currentLeader(run)?.id ?? 'n1', ...servers])];
};

/** A transaction has a key at every server. */
const writeFor = ({ protocol, scenario }: Run): Operation =>
  protocol.id.endsWith('commit')
    ? {
        kind: 'transaction',
        writes: [...'abcdefghi'.slice(0, scenario.nodes)].map((key) => ({ key, value: '1' })),
      }
    : { kind: 'put', key: 'x', value: '1' };

/** Sends a write, to a server of the client's choice unless one is given, and returns its wait two seconds later. */
export const measureWriteWait = (run: Run, client: NodeId, to?: NodeId): RequestWaitBreakdown => {
  run.intervene({ kind: 'operation', client, operation: writeFor(run), ...(to && { to }) });
  run.advanceTo(run.nowMicros + seconds(2));
  const wait = traceRequestWait(run, run.operations.at(-1)?.id ?? '');
  if (wait?.request.outcome !== 'ok') throw new Error(`The write of ${client} did not succeed.`);
  return wait;
};

/** Returns a write's traced wait beside the one that arithmetic gives. The two must be equal. */
export const compareWaitWithFormula = (
  run: Run,
  { messageDelays, micros, parts, request }: RequestWaitBreakdown,
  design: DesignWithWaitFormula,
  latency: LatencyBetweenNodes,
): Readonly<Record<'traced' | 'expected', ExpectedWait & { readonly micros: number }>> => {
  const contact = run.records.at(request.invokedByEvent)?.sent[0]?.to ?? '';
  const expected = design.waitOf({
    latency,
    client: request.client,
    contact,
    replicas: replicasOf(run),
  });
  const part = (wanted: WaitCategory): number =>
    parts.find(({ kind }) => kind === wanted)?.micros ?? 0;
  return {
    traced: { micros, clientMicros: part('client'), serversMicros: part('servers'), messageDelays },
    expected: { ...expected, micros: expected.clientMicros + expected.serversMicros },
  };
};
