import { benchCheck } from '../../check/bench.ts';
import { benchHunt } from '../../hunt/bench.ts';
import { protocols } from '../../protocols/index.ts';
import { raft } from '../../protocols/raft/index.ts';
import { measureEngine } from './engine.ts';
import { measureGrowth } from './growth.ts';
import { measureHistory, measureLongRun, measureSeek } from './history.ts';
import { measureProtocols } from './protocols.ts';
import { benchScenario } from './scenario.ts';

/*
 * The benchmarks that run in their own process, built by Vite like the page. Start it with
 * `node --expose-gc measure.js <section>`; it prints its results as JSON.
 */

const collectGarbage = (): void => {
  if (globalThis.gc === undefined) throw new Error('Start it with node --expose-gc.');
  globalThis.gc();
};

const sections: Readonly<Record<string, () => unknown>> = {
  engine: () => measureEngine(raft),
  seek: () => measureSeek(raft),
  history: () => measureHistory(raft, collectGarbage),
  hour: () => measureLongRun(raft, collectGarbage),
  checks: () => benchCheck(() => performance.now()),
  growth: () => measureGrowth(protocols, collectGarbage),
  protocols: measureProtocols,
  hunt: () =>
    benchHunt(
      raft,
      benchScenario(5, 'writes', 5),
      ['raft/leader-completeness', 'linearizable'],
      () => performance.now(),
    ),
};

const [, , name = ''] = process.argv;
const section = sections[name];
if (section === undefined) throw new Error(`There is no section ${name}.`);
process.stdout.write(JSON.stringify(await section()));
