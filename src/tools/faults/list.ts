import { checkFaults } from './check.ts';
import { inFile, type PlantedFault } from './fault.ts';
import { kitFaults } from './kit.ts';
import { narrationFaults } from './narration.ts';
import { regressionFaults } from './regressions.ts';
import { sampledFaults } from './sampled.ts';
import { teachingFaults } from './teaching.ts';

const run = inFile('src/sim/run/run.ts', 'src/sim/run/seeking');
const past = inFile('src/sim/run/event-history.ts', 'src/sim/run/seeking');
const checkpoint = inFile('src/sim/world/checkpoint.ts', 'src/sim/run/seeking');
const operations = inFile('src/sim/clients/operations-log.ts', 'src/sim/clients/operations-log');
const network = inFile(
  'src/sim/world/network.ts',
  'src/sim/world/network',
  'src/sim/world/world.test',
  'src/sim/world/surroundings',
);
const fingerprint = inFile('src/sim/world/network.ts', 'src/sim/world/fingerprint');
const hash = inFile('src/sim/run/fingerprint.ts', 'src/sim/run/fingerprint.test');
const step = inFile(
  'src/sim/world/step.ts',
  'src/sim/run/seeking',
  'src/sim/world/world.test',
  'src/sim/world/timers',
  'src/sim/world/operations',
  'src/sim/world/fingerprint',
  'src/sim/world/hold',
);
const effects = inFile(
  'src/sim/world/effects.ts',
  'src/sim/world/operations',
  'src/sim/world/surroundings',
  'src/sim/world/world.test',
);
const timers = inFile(
  'src/sim/world/timers.ts',
  'src/sim/world/timers',
  'src/sim/world/surroundings',
  'src/sim/world/world.test',
);
const interventions = inFile(
  'src/sim/world/interventions.ts',
  'src/sim/world/world.test',
  'src/sim/world/hold',
  'src/sim/world/modes',
  'src/sim/world/timers',
  'src/sim/world/surroundings',
);
const client = inFile('src/sim/clients/client.ts', 'src/sim/clients/client');
const queue = inFile('src/sim/world/queue.ts', 'src/sim/world/queue');
const random = inFile('src/sim/data/random.ts', 'src/sim/data/random');
const selectors = inFile('src/sim/world/selectors.ts', 'src/sim/world/selectors');
const signature = inFile(
  'src/sim/machine/signature.ts',
  'src/sim/machine/signature',
  'src/sim/world/modes',
);
const spread = inFile('src/sim/scenario/distributions.ts', 'src/sim/scenario/distributions');
const slicing = inFile('src/stage/partitions/slicing.ts', 'src/stage/partitions/slicing');
const messagePool = inFile('src/stage/messages/message-pool.ts', 'src/stage/messages/message-pool');
const lossCrosses = inFile('src/stage/messages/loss-crosses.ts', 'src/stage/messages/message-pool');
const picking = inFile(
  'src/panels/inspect/diagram/picking.ts',
  'src/panels/inspect/diagram/picking',
);
const availability = inFile(
  'src/session/history/service-history.ts',
  'src/panels/inspect/availability',
);
const downtime = inFile('src/session/history/downtime.ts', 'src/panels/inspect/availability');
const replay = inFile('src/hunt/replay.ts', 'src/hunt/replay');

/** Realistic mutations of the engine, the views, the kit and the checkers. */
export const faults: readonly PlantedFault[] = [
  run(
    'a checkpoint one event off when seeking',
    'const checkpoint = this.#past.checkpointBefore(goal);',
    'const checkpoint = this.#past.checkpointBefore(goal + 1);',
  ),
  past(
    'a checkpoint that says one event too few',
    'return this.#checkpointOf(this.#numberOf(eventCount));',
    'return { ...this.#checkpointOf(this.#numberOf(eventCount)), eventCount: Math.max(0, this.#checkpointOf(this.#numberOf(eventCount)).eventCount - 1) };',
  ),
  past(
    'the replay world of the old future kept after a change in the past',
    '    this.#world = null;\n',
    '',
  ),
  past(
    'records of the old future kept after a change in the past',
    'stretch.records.length = Math.min(stretch.records.length, left);',
    '',
  ),
  past(
    'checkpoints of the old future kept after a change in the past',
    'this.#checkpoints = this.#checkpoints.filter((each) => each.eventCount <= eventCount);',
    '',
  ),
  past(
    'a replay resumes from the wrong interval',
    'if (world.eventCount !== fromEvent + records.length) {',
    'if (false) {',
  ),
  past('discarded records are not reported', 'this.#givenUp.note(eventCount);', ''),
  past('columns of the old future kept', 'this.columns.truncate(eventCount);', ''),
  past(
    'the common prefix of two runs is overstated',
    'if (print !== fingerprint.toString()) break;',
    '',
  ),
  checkpoint(
    'checkpoints that forget steps within an instant',
    '  instantSteps: world.instantSteps,',
    '  instantSteps: 0,',
  ),
  checkpoint(
    'steps within an instant not restored',
    '  world.instantSteps = checkpoint.instantSteps;\n',
    '',
  ),
  checkpoint(
    'the time of the last event not restored',
    '  world.lastEventMicros = checkpoint.lastEventMicros;\n',
    '',
  ),
  checkpoint('the order of events not restored', '  world.order = checkpoint.order;\n', ''),
  checkpoint(
    'the place in the script not restored',
    '  world.scriptPlace = checkpoint.scriptPlace;\n',
    '',
  ),
  checkpoint(
    'the defaults of links not restored',
    '  world.linkDefaults = checkpoint.linkDefaults;\n',
    '',
  ),
  checkpoint(
    'links shared with a checkpoint',
    'links: node.links.map(copyLink),',
    'links: node.links,',
  ),
  checkpoint(
    'timers shared with a checkpoint',
    'timers: new Map(node.timers),',
    'timers: node.timers,',
  ),
  checkpoint(
    'disk writes shared with a checkpoint',
    '({ ...write, held: [...write.held] })',
    'write',
  ),
  checkpoint(
    'the queue shared with a checkpoint',
    'world.queue = checkpoint.queue.copy();',
    'world.queue = checkpoint.queue;',
  ),
  checkpoint(
    'the fingerprint shared with a checkpoint',
    'world.fingerprint = checkpoint.fingerprint.copy();',
    'world.fingerprint = checkpoint.fingerprint;',
  ),
  operations(
    'operations not opened again when time goes back before their answer',
    'this.#records[index] = reopened(operation);',
    'reopened(operation);',
  ),
  operations(
    'operations of the old future kept',
    'while ((this.#records.at(-1)?.invokedByEvent ?? -1) >= eventCount)',
    'while (false)',
  ),
  operations(
    'an answer known one event early',
    'completedByEvent === null || completedByEvent < eventCount;',
    'completedByEvent === null || completedByEvent <= eventCount;',
  ),
  operations(
    'an operation known one event early',
    '.filter(({ invokedByEvent }) => invokedByEvent < eventCount)',
    '.filter(({ invokedByEvent }) => invokedByEvent <= eventCount)',
  ),
  network(
    'loss drawn from the same number as latency',
    'const LOSS_DRAW = 1;',
    'const LOSS_DRAW = 0;',
  ),
  network(
    'the place of a loss drawn from the same number as latency',
    'const LOSS_POINT_DRAW = 2;',
    'const LOSS_POINT_DRAW = 0;',
  ),
  network(
    'reordering drawn from the same number as loss',
    'const REORDERING_DRAW = 3;',
    'const REORDERING_DRAW = 1;',
  ),
  network(
    'duplication drawn from the same number as reordering',
    'const DUPLICATION_DRAW = 5;',
    'const DUPLICATION_DRAW = 3;',
  ),
  network(
    'duplication drawn from the same number as latency',
    'const DUPLICATION_DRAW = 5;',
    'const DUPLICATION_DRAW = 0;',
  ),
  network(
    'a duplicate reuses the original latency',
    'const DUPLICATE_LATENCY_DRAW = 6;',
    'const DUPLICATE_LATENCY_DRAW = 0;',
  ),
  network('messages share draws', 'const DRAWS_PER_MESSAGE = 8;', 'const DRAWS_PER_MESSAGE = 1;'),
  network('links share draws', 'world.scenario.seed, `link ', 'world.scenario.seed, `link` || `'),
  network(
    'messages overtake each other',
    'if (arrivesAtMicros < link.lastArrivalMicros) arrivesAtMicros = link.lastArrivalMicros;',
    '',
  ),
  network('a cut link delivers', 'if (link.cut) {', 'if (false) {'),
  fingerprint(
    "a fingerprint without the messages' content",
    '  fingerprint.message(message);\n',
    '',
  ),
  fingerprint(
    'a fingerprint without when messages arrive',
    '  fingerprint.number(arrivesAtMicros);\n',
    '',
  ),
  hash('a hash without the keys of objects', 'in value) {\n      this.text(key);', 'in value) {'),
  hash('messages are hashed without their content', '        this.value(value);\n', ''),
  hash('a hash that forgets where lists end', '    this.#fold(length);\n', ''),
  hash(
    'a hash that forgets the second half of a number',
    '    this.#fold(bytes.getInt32(4));\n',
    '',
  ),
  step(
    'events without their node in the fingerprint',
    'fingerprint.number(kind + place * 16);',
    'fingerprint.number(kind);',
  ),
  step(
    'a paused node receives messages',
    "if (receiver === undefined || receiver.status !== 'paused') return item;",
    'return item;',
  ),
  step(
    'a postponed timer fires at its original time',
    'if (timer.firesAtMicros > item.dueMicros) {',
    'if (false) {',
  ),
  step(
    'an entry after a step comes one step late',
    'return stepsAt(world, atMicros) >= afterStep ? placed : undefined;',
    'return stepsAt(world, atMicros) > afterStep ? placed : undefined;',
  ),
  step(
    'an entry comes before what is due at its time',
    'if (atMicros > item.dueMicros || afterStep === undefined) return undefined;',
    'if (atMicros > item.dueMicros) return undefined;\n  if (afterStep === undefined) return placed;',
  ),
  step(
    'a restart keeps its incarnation',
    '  node.incarnation += 1;\n',
    '  node.incarnation = Math.max(0, node.incarnation);\n',
  ),
  step(
    'a message forgets the operation it serves',
    '  world.currentOperation = item.operation;\n',
    '',
  ),
  effects('a reply does not wait for the disk', 'if (node.writes.length > 0) break;', ''),
  effects(
    'a later write done before an earlier one',
    ': Math.max(earliest, startMicros + took),',
    ': startMicros + took,',
  ),
  effects(
    'a lost disk write is stored',
    'if (write.willStore) node.durable = write.durable;',
    'node.durable = write.durable;',
  ),
  effects(
    'an effect waiting for the disk loses its operation',
    '    world.currentOperation = operation;\n',
    '',
  ),
  timers(
    'timers ignore a fast clock',
    'span === 0 ? 0 : Math.max(1, Math.round(span / clockRate));',
    'span + 0 * clockRate;',
  ),
  timers(
    'running timers do not follow a clock',
    '    schedule(world, node, name, { ...timer, firesAtMicros: nowMicros + worldSpan(left, rate) });',
    '    void [left, rate, name];',
  ),
  timers(
    'a timer fired by hand fires again',
    "    queuedOrder: order,\n    queuedMicros: world.nowMicros,\n  });\n  world.queue.push({\n    kind: 'timer',\n    dueMicros: world.nowMicros,",
    "    queuedMicros: world.nowMicros,\n  });\n  world.queue.push({\n    kind: 'timer',\n    dueMicros: world.nowMicros,",
  ),
  interventions('a crash keeps timers', '  node.timers = new Map();\n', ''),
  interventions('a crash keeps unfinished writes', '  node.writes = [];\n', ''),
  interventions(
    'a partition cuts clients that it does not name',
    "if (node.kind === 'server' && !groupOf.has(node)) groupOf.set(node, groups.length);",
    'if (!groupOf.has(node)) groupOf.set(node, groups.length);',
  ),
  interventions(
    'a partition does not heal links within its groups',
    'linkBetween(world, from, to).cut = fromGroup !== toGroup;',
    'if (fromGroup !== toGroup) linkBetween(world, from, to).cut = true;',
  ),
  interventions(
    'a message that is delayed starts anew',
    'delayed: { atMicros: nowMicros, share: fractionTravelled(way, nowMicros) },',
    '',
  ),
  interventions(
    'a resumed node drops queued events',
    '  for (const event of inbox) {',
    '  for (const event of inbox.slice(1)) {',
  ),
  interventions(
    'peers are not told of a removal',
    "    node.status = 'removed';\n    announcePeers(world);",
    "    node.status = 'removed';",
  ),
  client(
    'a retry under a new request',
    ' attempts: open.attempts + 1,',
    ' attempts: open.attempts + 1, request: { ...open.request, sequence: open.request.sequence + 1 },',
  ),
  client(
    'a reply to an earlier request is accepted',
    'event.message.request.sequence === context.open.request.sequence',
    'event.message.request.sequence <= context.open.request.sequence',
  ),
  client(
    'one attempt too many',
    'open.attempts >= settings.attempts &&',
    'open.attempts > settings.attempts &&',
  ),
  client(
    'values written twice',
    'String(context.sequence * context.clientCount + context.place + 1)',
    'String(context.sequence + 1)',
  ),
  queue(
    'events of one time in any order',
    '(this.#orders[one] as number) < (this.#orders[other] as number)',
    'true',
  ),
  random(
    'a draw never reaches the end of its range',
    'range[1] - range[0] + 1',
    'range[1] - range[0]',
  ),
  client('one reply counts as a quorum', 'if (needed <= 1) return true;', 'return true;'),
  client(
    'answers of one server counted twice',
    '...answers.filter((each) => each.from !== from), { from, outcome }',
    '...answers, { from, outcome }',
  ),
  client(
    'answers that differ counted as alike',
    'isSameValue(each.outcome, outcome),',
    'each.outcome.kind === outcome.kind,',
  ),
  client('a token dropped', 'token === undefined || open === null', 'true || open === null'),
  client(
    'a retry that asks one server alone',
    "asksAll = settings.firstServer === 'all' || (settings.answersNeeded ?? 1) > 1",
    'asksAll = false',
  ),
  step(
    'a message that is held arrives',
    'if (world.isHolding && item.isTold !== true) {',
    'if (false) {',
  ),
  step(
    'deliverNow does not deliver a held message',
    'if (world.isHolding && item.isTold !== true) {',
    'if (world.isHolding) {',
  ),
  checkpoint(
    'a checkpoint forgets that messages are held',
    '  world.isHolding = checkpoint.isHolding;\n',
    '',
  ),
  interventions(
    'a release lets messages arrive before their time',
    'Math.max(world.nowMicros, item.arrivesAtMicros)',
    'world.nowMicros',
  ),
  interventions(
    'a Byzantine node does not receive its mode',
    "...(isTold && node.status === 'up'",
    '...(false',
  ),
  interventions(
    'a clock that jumps the wrong way',
    'node.clockShowedMicros += intervention.byMicros;',
    'node.clockShowedMicros -= intervention.byMicros;',
  ),
  effects('a queue of writes that begins them all at once', 'dueMicros: queue', 'dueMicros: false'),
  effects(
    'a disk whose failures are drawn from its latencies',
    'draw(node.diskKey ^ FAILURE_STREAM, count)',
    'draw(node.diskKey, node.diskDraws++)',
  ),
  timers(
    'jitter drawn from the spans',
    'draw(node.timerKey ^ JITTER_STREAM, node.jitterDraws++)',
    'draw(node.timerKey, node.timerDraws++)',
  ),
  inFile('src/sim/scenario/regions.ts', 'src/sim/world/surroundings')(
    'regions taken the wrong way round',
    '[regionIndexOf(regions, from)]?.[regionIndexOf(regions, to)]',
    '[regionIndexOf(regions, to)]?.[regionIndexOf(regions, from)]',
  ),
  network(
    'a latency distribution ignores its minimum',
    'latencyMicros[0] + sampleDistribution(',
    'sampleDistribution(',
  ),
  spread(
    'quantiles are not interpolated',
    'low + Math.floor(((high - low) * within) / SPREAD_UNIT)',
    'low + 0 * within',
  ),
  selectors(
    'half of the servers taken for a majority',
    '2 * partOf(server, running).size > all.length',
    '2 * partOf(server, running).size >= all.length',
  ),
  selectors(
    'the leader of the lowest epoch',
    '(other.epoch ?? 0) - (one.epoch ?? 0)',
    '(one.epoch ?? 0) - (other.epoch ?? 0)',
  ),
  selectors(
    'a one-way cut counts as connected',
    'from.links[to.place]?.cut === true || to.links[from.place]?.cut === true',
    'from.links[to.place]?.cut === true',
  ),
  selectors(
    'followers counted with their leader',
    'runningServers(world).filter((node) => node !== leader)',
    'runningServers(world).filter((node) => node !== undefined || leader)',
  ),
  signature(
    'nested signatures are not checked',
    '    signaturesIn(inner, found);\n',
    '    if (!isSignature(value)) signaturesIn(inner, found);\n',
  ),
  signature('forged signatures are accepted', 'else if (!signed.has(name)) {', 'else if (false) {'),
  slicing(
    'a slice that ends where it was drawn, short of the edges',
    'const far = 8 * (size.width + size.height);',
    'const far = 0 * size.width;',
  ),
  random('a draw that has changed', '0x85ebca6b', '0x85ebca6d'),
  messagePool(
    'the pool of message marks never frees',
    '    this.#free.get(slot.shape)?.push(slot);\n',
    '',
  ),
  lossCrosses(
    'the cross of a lost message misplaced',
    'const share = atCut ? cutShare(from, to) : fractionTravelled(message, atMicros);',
    'const share = fractionTravelled(message, atMicros);',
  ),
  lossCrosses(
    'the cross of a lost message where it would have arrived',
    'const share = atCut ? cutShare(from, to) : fractionTravelled(message, atMicros);',
    'const share = atCut ? cutShare(from, to) : 1;',
  ),
  picking('picks the last line in reach instead of the nearest', '      distance = away;\n', ''),
  downtime(
    'availability is not recomputed after rewinding',
    ' && cached.eventCount <= eventCount',
    '',
  ),
  availability(
    'availability keeps what a change in the past undid',
    '    this.#events = this.#events.filter(({ index }) => index < eventCount);\n',
    '',
  ),
  replay(
    'a replay is not judged at its end',
    '    const sighting = watch.seen() ?? watch.atEnd(world);\n    return sighting === null',
    '    const sighting = watch.seen();\n    return sighting === null',
  ),
  replay(
    'a lenient replay stops at its last entry',
    '    playTo(world, scenario.untilMicros);\n',
    '',
  ),
  replay(
    'a lenient replay is not judged at its end',
    '    const sighting = watch.seen() ?? watch.atEnd(world);\n    return { sighting',
    '    const sighting = watch.seen();\n    return { sighting',
  ),
  ...kitFaults,
  ...checkFaults,
  ...narrationFaults,
  ...regressionFaults,
  ...sampledFaults,
  ...teachingFaults,
];
