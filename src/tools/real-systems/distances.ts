import { changeSetupWithRegions } from '../../narration/setup.ts';
import { AROUND_THE_WORLD } from '../../protocols/families/stores/distances.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { systemSetupOf } from '../../scenario/real-systems.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { seconds } from '../../sim/data/time.ts';
import { Run } from '../../sim/run/run.ts';
import { regionsFor, roundTripMicros, type WorldRegion } from '../../sim/scenario/world-regions.ts';
import { ROUTER } from './host/network.ts';
import { withRealCluster } from './host/real-cluster.ts';
import { startRelay } from './host/relay.ts';
import { retry } from './host/shell.ts';
import { etcdAt, moveLeader } from './programs/etcd.ts';
import type { RealSystemProgram, ServerHost } from './programs/program.ts';

const WRITES = 31;
const LEADERS = ['n3', 'n4'];
const RELAY_PORTS = 23_800;

const regionOf = (id: NodeId): WorldRegion => AROUND_THE_WORLD[id] ?? 'virginia';

const summarize = (millis: readonly number[]): string => {
  const sorted = millis.toSorted((a, b) => a - b).map((each) => each.toFixed(1));
  return `${sorted[sorted.length >> 1]} ms (${sorted[0]} to ${sorted.at(-1)})`;
};

const timeModel = async (leader: NodeId): Promise<readonly number[]> => {
  const protocol = await loadProtocol('raft');
  if (protocol === null) throw new Error('Raft is missing.');
  const regions = regionsFor({ ...AROUND_THE_WORLD, c1: regionOf(leader) });
  const setup = changeSetupWithRegions(protocol, systemSetupOf(protocol, 'etcd'), {
    nodes: 5,
    regions,
  });
  const run = Run.start(protocol, setup);
  run.advanceTo(1);
  run.intervene({ kind: 'fireTimer', node: leader, timer: 'electionTimeout' });
  run.advanceTo(seconds(5));
  for (let count = 0; count < WRITES; count++)
    run.intervene({
      kind: 'operation',
      client: 'c1',
      operation: { kind: 'put', key: 'x', value: `${count}` },
    });
  run.advanceTo(seconds(30));
  return run.operations.map(({ answeredBy, completedAtMicros, invokedAtMicros }) => {
    if (answeredBy !== leader || completedAtMicros === null)
      throw new Error(`${leader} did not lead the model.`);
    return (completedAtMicros - invokedAtMicros) / 1_000;
  });
};

/** Prints the write times of five etcd servers around the world beside the model's, for a client next to each of two leaders. */
export const measureDistances = async (): Promise<void> => {
  const hosts = new Map<NodeId, ServerHost>();
  const program: RealSystemProgram = {
    ...etcdAt(({ number }) => `http://${ROUTER}:${RELAY_PORTS + number}`),
    configure: (host, all) => {
      hosts.set(`n${host.number}`, host);
      return startRelay(
        RELAY_PORTS + host.number,
        { host: host.address, port: 2380 },
        (address) => {
          const caller = all.find((each) => each.address === address) ?? host;
          return (
            roundTripMicros(regionOf(`n${caller.number}`), regionOf(`n${host.number}`)) / 1_000
          );
        },
      );
    },
  };
  console.log((await program.version()).split('\n')[0]);
  await withRealCluster(program, { nodes: 5, subnet: 0 }, async (cluster) => {
    for (const [leader, host] of [...hosts].filter(([id]) => LEADERS.includes(id))) {
      await retry(async () => {
        for (const [id, other] of hosts)
          if (id !== leader && (await cluster.status(id))?.leads) await moveLeader(other, host);
        return (await program.status(host)).leads;
      });
      await cluster.sleep(1);
      const millis: number[] = [];
      for (let count = 0; count < WRITES; count++) {
        const startMillis = performance.now();
        await program.write(host, `${count}`);
        millis.push(performance.now() - startMillis);
      }
      if (!(await program.status(host)).leads) throw new Error(`${leader} has stopped leading.`);
      console.log(
        `${regionOf(leader)}: etcd ${summarize(millis)}, model ${summarize(await timeModel(leader))}`,
      );
    }
  });
};
