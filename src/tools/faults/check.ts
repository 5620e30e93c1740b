import { inFile, type PlantedFault } from './fault.ts';

const linearizable = inFile(
  'src/check/linearizability/linearizable.ts',
  'src/check/linearizability/linearizable.test',
);
const search = inFile(
  'src/check/linearizability/linear-search.ts',
  'src/check/linearizability/linearizable.test',
  'src/check/linearizability/multi-key',
);
const unique = inFile(
  'src/check/linearizability/unique-writes.ts',
  'src/check/linearizability/unique-writes',
);
const sequential = inFile(
  'src/check/consistency/sequential.ts',
  'src/check/consistency/sequential',
);
const causal = inFile('src/check/consistency/causal.ts', 'src/check/consistency/causal.test');
const sessions = inFile(
  'src/check/consistency/session-guarantees.ts',
  'src/check/consistency/session-guarantees',
);
const lostWrites = inFile(
  'src/check/durability/lost-writes.ts',
  'src/check/durability/lost-writes',
);
const convergence = inFile('src/check/replicas/convergence.ts', 'src/check/replicas/convergence');
const staleness = inFile('src/check/metrics/staleness.ts', 'src/check/metrics/staleness');
const availability = inFile('src/check/metrics/availability.ts', 'src/check/metrics/availability');
const elections = inFile('src/check/metrics/elections.ts', 'src/check/metrics/elections');

export const checkFaults: readonly PlantedFault[] = [
  linearizable(
    'the later of two violations is reported',
    'judgement.brokenAtMicros() < earliest.brokenAtMicros()',
    'judgement.brokenAtMicros() > earliest.brokenAtMicros()',
  ),
  linearizable(
    'a failed operation may take effect',
    ".filter((index) => operations[index]?.outcome !== 'fail')",
    '',
  ),
  search(
    'an operation without an answer must have been done',
    "at(index).outcome === 'ok'",
    "at(index).outcome !== 'fail'",
  ),
  search(
    'the search cache confuses two states',
    'state & 0xffff, Math.floor(state / 65536)',
    '0, 0',
  ),
  unique(
    'a value read before it was written',
    'if (writer === undefined || start(writer) > rank) return',
    'if (writer === undefined) return',
  ),
  unique(
    'a value read that was refused',
    '    if (failed.has(cluster)) return violated([writer, index], index);\n',
    '',
  ),
  sequential(
    'a merged order that does not keep the order of each client',
    'return keepsSessions(history, order) ? order : null;',
    'return order;',
  ),
  causal(
    'a stale read not noticed where a newer write caused it',
    'if (order.isBefore(readsFrom, write)) return',
    'if (order.isBefore(write, readsFrom)) return',
  ),
  causal(
    'conflicts not looked for under causal convergence',
    "return criterion === 'causal-convergence'",
    "return criterion === 'causal'",
  ),
  sessions(
    'of a register the first write is demanded, not the last',
    'known.write.invokedAtMicros < invokedAtMicros',
    'known.write.invokedAtMicros > invokedAtMicros',
  ),
  sessions(
    'an older value of one register is demanded of who has seen a newer one',
    '      if (isSameRegister) continue;\n',
    '',
  ),
  lostWrites(
    'a write is lost though it was seen again',
    'if (read.invokedAtMicros > seenUntil) shownBy = read;',
    'shownBy = read;',
  ),
  lostWrites(
    'a write is lost though a replica holds it',
    'if (shownBy !== null && !isHeld(write))',
    'if (shownBy !== null)',
  ),
  convergence(
    'replicas that differ before their time is up',
    'atMicros >= dueAtMicros && groupByState',
    'groupByState',
  ),
  staleness(
    'a write under way makes a read stale',
    '        if (endOf(write) >= read.invokedAtMicros) break;\n',
    '',
  ),
  availability(
    'waiting for an answer that comes in time counts',
    '    if (!this.#wasLetDown && !this.#isOverdue(micros)) return this.#spells;\n',
    '',
  ),
  availability(
    'time without service counted once for each client',
    'lengthOf(joined(clients.flatMap(({ spells }) => spells)))',
    'lengthOf(clients.flatMap(({ spells }) => spells))',
  ),
  elections(
    'a deposed leader counts as effective',
    'return epoch === null || epoch >= this.#highestEpoch;',
    'return epoch === null || epoch <= this.#highestEpoch;',
  ),
  elections('a leader without a quorum counts as effective', '.able !== false', '.able !== null'),
];
