import { loadProtocol } from '../../protocols/index.ts';
import { Run } from '../../sim/run.ts';
import { setUpColumn } from '../setup.ts';
import { defaultWorkload } from '../workload.ts';

/** Plays a comparison story with one protocol up to a time. */
export const runUntil = async (
  story: string,
  id: string,
  micros: number,
  servers = 5,
): Promise<Run> => {
  const { protocol, scenario } = await setUpColumn(
    { story, servers, workload: defaultWorkload },
    { protocol: id },
    loadProtocol,
  );
  const run = Run.start(protocol, scenario);
  run.advanceTo(micros);
  return run;
};
