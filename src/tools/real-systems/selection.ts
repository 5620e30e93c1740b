import { EXPERIMENTS, type Experiment } from './experiments.ts';
import { etcd } from './programs/etcd.ts';
import { mongodb } from './programs/mongodb.ts';
import { postgresql } from './programs/postgresql.ts';
import type { RealSystemProgram } from './programs/program.ts';
import { redis } from './programs/redis.ts';
import { zookeeper } from './programs/zookeeper.ts';

const PROGRAMS = [etcd, mongodb, redis, zookeeper, postgresql];

const USAGE = `Usage: npm run real-systems -- [SYSTEM...] [EXPERIMENT...]
       npm run real-systems -- distances
Systems: ${PROGRAMS.map(({ id }) => id).join(', ')}
Experiments: ${EXPERIMENTS.map(({ id }) => id).join(', ')}`;

/** Returns the named systems and experiments, by default all, or else a usage message. */
export const parseSelection = (
  names: readonly string[],
):
  | {
      readonly programs: readonly RealSystemProgram[];
      readonly experiments: readonly Experiment[];
      readonly isDistances?: true;
    }
  | string => {
  if (names.includes('--help')) return USAGE;
  if (`${names}` === 'distances') return { programs: [], experiments: [], isDistances: true };
  const unknown = names.find(
    (name) => ![...PROGRAMS, ...EXPERIMENTS].some(({ id }) => id === name),
  );
  if (unknown !== undefined) return `Unknown system or experiment "${unknown}".\n${USAGE}`;
  const select = <Item extends { readonly id: string }>(all: readonly Item[]): readonly Item[] => {
    const named = all.filter(({ id }) => names.includes(id));
    return named.length > 0 ? named : all;
  };
  return { programs: select(PROGRAMS), experiments: select(EXPERIMENTS) };
};
