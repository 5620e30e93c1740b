import { loadProtocol, protocols } from '../../protocols/index.ts';
import { measurePlayDurationMillis } from '../../session/bench.ts';
import { type BenchCase, rowCase } from './case.ts';

/** Measures how long a visitor watches each protocol's first request. The figures do not depend on the machine. */
export const playCases: readonly BenchCase[] = protocols.map(({ id }) =>
  rowCase(id, async () => {
    const protocol = await loadProtocol(id);
    if (protocol === null) throw new Error(`There is no protocol ${id}.`);
    const plain = await measurePlayDurationMillis(protocol, false);
    const faulty = await measurePlayDurationMillis(protocol, true);
    return plain === null || faulty === null
      ? {}
      : { request: [plain, 'ms'], 'crash and request': [faulty, 'ms'] };
  }),
);
