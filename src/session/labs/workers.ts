import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Handlers, PoolWorker } from '../../workers/pool.ts';
import { studentCodeOf } from './protocol.ts';

/** Adapts a worker that searches or explores, so that it can load this protocol even if it is a lab's. */
export const workerThatLoadsProtocol = <Api extends Handlers>(
  protocol: Protocol,
  worker: PoolWorker<Api>,
): PoolWorker<Api> => {
  const submission = studentCodeOf(protocol);
  if (submission === null) return worker;
  return {
    stop: worker.stop,
    call: (name, ...[task, report]) =>
      worker.call(`${name}Lab` as typeof name, ...([{ submission, task }, report] as never)),
  };
};
