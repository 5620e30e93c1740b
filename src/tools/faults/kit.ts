import { inFile, type PlantedFault } from './fault.ts';

const durability = inFile(
  'src/kit/node/durability.ts',
  'src/kit/node/node.test',
  'src/kit/node/forced',
);
const interpreter = inFile(
  'src/kit/node/interpreter.ts',
  'src/kit/node/node.test',
  'src/kit/node/forced',
);
const context = inFile(
  'src/kit/node/step-context.ts',
  'src/kit/node/node.test',
  'src/kit/node/forced',
);
const monitors = inFile('src/kit/monitors/fact-monitors.ts', 'src/kit/monitors/facts');
const facts = inFile('src/kit/monitors/stable-facts.ts', 'src/kit/monitors/facts');
const channel = inFile('src/kit/replica/channel.ts', 'src/kit/replica/channel');
const liveness = inFile('src/kit/liveness/tasks.ts', 'src/kit/liveness');
const reach = inFile('src/kit/liveness/reachability.ts', 'src/kit/liveness');
const deadline = inFile('src/kit/liveness/deadline.ts', 'src/kit/liveness');
const acknowledged = inFile(
  'src/kit/monitors/durability-monitor.ts',
  'src/kit/monitors/durability-monitor',
);
const keyValue = inFile('src/kit/replica/key-value.ts', 'src/kit/replica/key-value');
const writes = inFile(
  'src/kit/replica/writes.ts',
  'src/kit/replica/writes',
  'src/kit/replica/key-value',
);
const log = inFile(
  'src/protocols/raft/algorithm/compacted-log.ts',
  'src/protocols/raft/testing/compacted-log',
);
const quorum = inFile('src/kit/replica/quorum.ts', 'src/kit/liveness');
const parameters = inFile('src/kit/protocol/parameters.ts', 'src/kit/protocol/parameters');
const merkle = inFile(
  'src/protocols/families/epidemic/merkle.ts',
  'src/protocols/families/epidemic/merkle',
);
const words = inFile('src/kit/presentation/words.ts', 'src/kit/presentation/words');
const stories = inFile('src/story/parse-story.ts', 'src/story/parse-story');
const commits = inFile(
  'src/protocols/families/commit/measures.ts',
  'src/protocols/two-phase-commit/testing/properties',
);

export const kitFaults: readonly PlantedFault[] = [
  durability('a message leaves before its disk write', "return 'first';", "return 'later';"),
  interpreter(
    'a node makes a transition that its chart does not list',
    'target !== before.role && !(target in targets)',
    'false',
  ),
  context(
    'a rule that is switched off stays on',
    'this.#before.self.rules[rule] !== false',
    'true',
  ),
  context('all draws of a step are one number', 'count === 0 ?', 'count >= 0 ?'),
  interpreter(
    're-entering a state skips its entry action',
    'checkSynchronous(enter?.[target]?.(node));',
    'if (target !== before.role) enter?.[target]?.(node);',
  ),
  context(
    'an earlier state is overwritten',
    'this.#copier.copy(this.#before, this.#keepsNotes)',
    'this.#before',
  ),
  facts(
    'volatile state counts after a crash',
    '          unstable.delete(record.entry.intervention.node);\n',
    '',
  ),
  facts(
    'a fact is recorded before its disk write',
    'this.#concluded.push({ facts: concluded, writes });',
    'this.#concluded.push({ facts: concluded, writes: 0 });',
  ),
  facts(
    'decisions of one node are reordered',
    'stores === 0 && (decided.length',
    '(decided.length',
  ),
  monitors(
    'a later fact of a name is compared with the one before, not with the first',
    'const found = differ(first, fact);',
    'const found = differ(first, fact);\n          firsts.set(name, fact);',
  ),
  channel(
    'a gap in a session is stepped over',
    'const isNext = sequence === arrived + 1;',
    'const isNext = sequence > arrived;',
  ),
  channel('a message of an earlier session is taken', '  if (age < 0) return false;\n', ''),
  channel(
    'a message for an earlier incarnation is accepted',
    '  if (to !== node.incarnation) return false;\n',
    '',
  ),
  channel(
    'an acknowledgement from another session is accepted',
    ' || session !== outgoing.session) {',
    ') {',
  ),
  channel('lost messages are not retransmitted', '    transmit(node, to, outgoing, 0, 1);\n', ''),
  liveness(
    'a server that has been answered for is still late',
    'if (task.name === name) tasks.cancel(record, other);',
    'if (task.name === name) continue;',
  ),
  deadline(
    'liveness is guaranteed outside the timing assumptions',
    '(brokenAssumption ?? slowness)',
    'brokenAssumption',
  ),
  reach('liveness relies on a Byzantine node', 'else this.#byzantine.add(action.node);', ''),
  acknowledged(
    'a write that is lost with the last disk is not missed',
    "return find(isGone, node, 'held the last copy');",
    'return null;',
  ),
  acknowledged(
    'a write that went before the latest is not looked for',
    'latest.epoch <= written.epoch',
    'latest.epoch < written.epoch',
  ),
  keyValue(
    'a retried request executes twice',
    'if (known !== null || isStaleRequest(store, request))',
    'if (isStaleRequest(store, request))',
  ),
  keyValue(
    'an old request that comes late is executed',
    'if (known !== null || isStaleRequest(store, request))',
    'if (known !== null)',
  ),
  writes(
    'a swap that expects nothing finds something else',
    '(values.get(key) ?? null) === operation.expected',
    'values.get(key) === operation.expected',
  ),
  writes(
    'list indices start at 1',
    'list.toSpliced(operation.index, 0,',
    'list.toSpliced(operation.index - 1, 0,',
  ),
  log(
    'the term of the last entry in a snapshot is forgotten',
    'index === log.start ? log.startTerm : null',
    'index === log.length ? log.startTerm : null',
  ),
  quorum('half taken for a majority', 'Math.floor(count / 2) + 1', 'Math.ceil(count / 2)'),
  parameters('a strict parameter order allows equality', 'isStrict ? a < b : a <= b', 'a <= b'),
  merkle('two subtrees that are swapped look alike', 'draw(left, right)', 'left ^ right'),
  words('a moment is rounded up', 'Math.floor(micros / 1_000)', 'Math.round(micros / 1_000)'),
  stories('errors are reported one line too early', 'number: place + 1', 'number: place'),
  commits(
    'an unblocked server counts as blocked forever',
    '      blockedSince.delete(node);\n',
    '',
  ),
];
