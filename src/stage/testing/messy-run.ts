import { clusterMembersOf, nextDefaultWrite } from '../../narration/cluster.ts';
import { sendOperation } from '../../session/actions/commands.ts';
import { partitionNodes, withAdjacentClients } from '../../session/network/create-partition.ts';
import { presetPartitions, sidesWithRunningServer } from '../../session/network/sides.ts';
import { openFreePlay, type TestFreePlaySession } from '../../session/testing/open-free-play.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { draw, pick, randomBelow, shuffled } from '../../sim/data/random.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';

/** How a messy run differs from what its seed would choose. */
interface Choices {
  readonly nodes?: number;
  readonly crashes?: boolean;
  /** The index of one of the toolbar's partitions. */
  readonly partition?: number;
}

/** Writes a word, crashes a server, partitions the cluster and writes on each side. It calls `appearance` after each step. */
export const playWriteCrashAndPartition = async (
  protocol: Protocol,
  seed: number,
  { nodes, crashes = true, partition }: Choices = {},
  appearance: (play: TestFreePlaySession) => void = () => {},
): Promise<TestFreePlaySession> => {
  const play = await openFreePlay(protocol, undefined, nodes === undefined ? {} : { nodes });
  const { run, session, settle } = play;
  const wait = (millis: number): void => {
    settle();
    session.seekTo(run().nowMicros + 1_000 * millis);
    settle();
    appearance(play);
  };
  const write = (value: string, server: NodeId | null): void => {
    const usual = nextDefaultWrite(run());
    const operation = usual?.kind === 'put' ? { ...usual, value } : usual;
    if (operation) sendOperation(run(), operation, { client: null, server }, 'stage', session);
  };
  wait(600);
  write('tea', null);
  wait(300);
  const { servers } = clusterMembersOf(run().world);
  if (crashes) session.intervene({ kind: 'kill', node: pick(draw(seed, 1), servers) });
  wait(600);
  const sides = [
    ...presetPartitions(run(), null).map((ready) => ready.servers),
    shuffled(draw(seed, 2), servers).slice(0, Math.floor(servers.length / 2)),
  ];
  const side = sides[partition ?? randomBelow(draw(seed, 3), sides.length)];
  partitionNodes(withAdjacentClients(new Set(side), session), session);
  wait(700);
  for (const [index, { target }] of sidesWithRunningServer(run()).entries()) {
    write(index === 0 ? 'milk' : 'cocoa', target);
    wait(40 + randomBelow(draw(seed, 4 + index), 120));
  }
  return play;
};
