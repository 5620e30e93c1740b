import { protocols } from '../../protocols/index.ts';
import type { NamedSweep } from '../../sim/protocol/sweep.ts';
import { loadEvaluation } from '../table/compared-protocol.ts';
import { costSweeps } from './costs.ts';
import { throughputSweeps } from './throughput.ts';

/** The sweeps listed under one heading. */
export interface SweepGroup {
  readonly title: string;
  readonly sweeps: readonly NamedSweep[];
}

/** The sweeps that involve several protocols. All others live in their protocol's folder. */
export const crossProtocolGroup: SweepGroup = {
  title: 'Across protocols',
  sweeps: [...throughputSweeps, ...costSweeps],
};

const loadGroup = async ({ load, title }: (typeof protocols)[number]): Promise<SweepGroup> => ({
  title,
  sweeps: (await loadEvaluation(await load())).sweeps ?? [],
});

/** Loads every protocol and returns all named sweeps, grouped by protocol. */
export const loadSweepGroups = async (): Promise<readonly SweepGroup[]> =>
  [crossProtocolGroup, ...(await Promise.all(protocols.map(loadGroup)))].filter(
    ({ sweeps }) => sweeps.length > 0,
  );

/** Loads every protocol and returns all named sweeps. */
export const loadSweeps = async (): Promise<readonly NamedSweep[]> =>
  (await loadSweepGroups()).flatMap(({ sweeps }) => sweeps);

/** Returns the sweep with this ID, or null. Loads only the protocols that its first word suggests, if they have it. */
export const findSweep = async (id: string): Promise<NamedSweep | null> => {
  const findIn = (groups: readonly SweepGroup[]): NamedSweep | null =>
    groups.flatMap(({ sweeps }) => sweeps).find((each) => each.id === id) ?? null;
  const likely = protocols.filter((protocol) => protocol.id.split('-')[0] === id.split('-')[0]);
  return (
    findIn([crossProtocolGroup, ...(await Promise.all(likely.map(loadGroup)))]) ??
    findIn(await loadSweepGroups())
  );
};
