import { formatInteger } from '../../kit/presentation/words.ts';
import { LIMITS } from '../limits.ts';
import { CONSTANTS } from './constants.ts';
import { GUEST_API } from './guest-api.ts';
import { LAZY_STATE } from './lazy-state.ts';
import { STRICT_READS } from './strict-reads.ts';

/**
 * The script that runs in QuickJS before any other code. It evaluates to a function of the host's
 * callbacks, which returns the entry point. It is text so that no bundler rewrites it.
 *
 * A call is lines of text, which `wire.ts` writes and reads. All built-in objects are frozen, and a module is
 * evaluated afresh for every call unless it is inert and frozen too, so nothing outside the state outlives a step.
 */
export const RUNTIME = String.raw`(function (hostRandom, isOverdue, hostCall) {
'use strict';
const LIMITS = ${JSON.stringify(LIMITS)};
const { parse, stringify } = JSON;
let ticks, stopped, effects, effectSize, output, lines, returnLine, targets;
// The indices of the fields that a step touched, and whether its result depends on nothing else.
let reads, isRepeatable;

const hide = (owner, name, value) =>
  Object.defineProperty(owner, name, { value, configurable: true });
hide(Map.prototype, 'toJSON', function () { return { $map: [...this] }; });
hide(Set.prototype, 'toJSON', function () { return { $set: [...this] }; });
const revive = (_, value) =>
  value === null || typeof value !== 'object' ? value
  : value.$map ? new Map(value.$map)
  : value.$set ? new Set(value.$set)
  : value.$number ? Number(value.$number) : value;
const decode = (json) => json === '' ? undefined : json.includes('{"$') ? parse(json, revive) : parse(json);
const replace = (_, value) => {
  if (typeof value === 'function') throw new Error('A state or message cannot contain a function.');
  return typeof value === 'number' && !Number.isFinite(value) ? { $number: String(value) } : value;
};
// A replacer is slow. It is needed only for NaN and Infinity, which would otherwise become null.
const encode = (value, unchanged) => {
  if (value === null) return 'null';
  const json = stringify(value);
  if (json === undefined) return stringify(value, replace) ?? '';
  return json !== unchanged && json.includes('null') ? stringify(value, replace) : json;
};

// Once stopped, every tick throws again, so that catching the error does not help.
const stop = (message, line) => {
  stopped ??= { message, line, stack: new Error().stack };
  ticks = -1;
  throw new Error(stopped.message);
};
const tick = (line) => {
  if ((--ticks & 255) !== 0 && ticks > 0) return;
  if (ticks <= 0) stop('This step does not end: it made ${formatInteger(LIMITS.stepTicks)} loop iterations and calls.', line);
  if (isOverdue()) stop('This step is too slow.', line);
};
const ran = (line) => { (lines ??= new Set()).add(line); };
const returned = (line, value) => { returnLine = line; return value; };
const emit = (...effect) => {
  const json = encode(effect);
  effectSize += json.length;
  if (effects.push(json) > LIMITS.stepEffects)
    stop('This step floods the network: it has more than ' + LIMITS.stepEffects + ' messages, timers and replies.');
  if (effectSize > LIMITS.effectCharacters)
    stop('The messages of this step are too large: their JSON exceeds ${formatInteger(LIMITS.effectCharacters)} characters.');
};

${CONSTANTS}
const show = (value, depth = 0) => {
  if (typeof value === 'string') return depth === 0 ? value : stringify(value);
  if (typeof value === 'function') return '[function]';
  if (typeof value !== 'object' || value === null || value instanceof Error) return String(value);
  if (depth > 5) return '…';
  const list = (items, format) => [...items].map((item) => (tick(), format(item))).join(', ');
  const entry = ([key, item]) => show(key) + ': ' + show(item, depth + 1);
  if (value instanceof Map) return 'Map {' + list(value, entry) + '}';
  if (!(Symbol.iterator in value)) return '{' + list(Object.entries(value), entry) + '}';
  return (value instanceof Set ? 'Set [' : '[') + list(value, (item) => show(item, depth + 1)) + ']';
};
const log = (...values) => {
  if (output.length > LIMITS.consoleLines) return;
  const text = values.map((value) => show(value)).join(' ');
  const most = LIMITS.consoleLineCharacters;
  if (output.length === LIMITS.consoleLines) output.push('The rest of the output of this step is left out.');
  else output.push(text.length > most ? text.slice(0, most) + '…' : text);
};

${GUEST_API}
${LAZY_STATE}
${STRICT_READS}

const forbid = (name, instead) => function () {
  throw new Error(name + ' is not available, because the run could not be replayed. Use ' + instead + '.');
};
Math.random = forbid('Math.random()', 'node.random(), which returns an integer from 0 to 2^32 − 1 and not a fraction, or node.pick(items). For a random delay, give node.setTimer() a range such as [ms(150), ms(300)]');
Object.assign(globalThis, {
  console: { log, info: log, warn: log, error: log, debug: log, table: log, dir: log },
  structuredClone: (value) => decode(encode(value)),
  Date: Object.assign(forbid('Date', 'node.now'), { now: forbid('Date.now()', 'node.now') }),
  setTimeout: forbid('setTimeout()', 'node.setTimer()'),
  setInterval: forbid('setInterval()', 'node.setTimer()'),
  Promise: forbid('Promise', 'a timer or another handler'),
});
for (const name of ['WeakRef', 'FinalizationRegistry', 'eval', 'performance', 'queueMicrotask'])
  delete globalThis[name];
const builtIns = new Set([
  globalThis, api, nodeMethods, nodeGetters, function* () {}, async function () {}, async function* () {},
  ...[[], '', new Map(), new Set()].map((each) => each[Symbol.iterator]()), ''.matchAll(/a/g),
  [].values().map?.(String),
]);
// An inherited read-only property could not be assigned, as in values['constructor'] = 1.
for (const [owner, names] of [
  [Object.prototype, ['constructor', 'toString', 'valueOf', 'hasOwnProperty']],
  [Error.prototype, ['name', 'message']],
])
  for (const name of names) {
    const value = owner[name];
    builtIns.add(value);
    Object.defineProperty(owner, name, {
      get: () => value,
      set(own) {
        Object.defineProperty(this, name, { value: own, writable: true, enumerable: true, configurable: true });
      },
    });
  }
/** Freezes everything that a set of values can reach, apart from the frozen ones. */
const harden = (values, frozen) => {
  for (const each of values) {
    if (Object(each) !== each || frozen.has(each)) continue;
    values.add(Object.getPrototypeOf(Object.freeze(each)));
    for (const name of Reflect.ownKeys(each)) {
      const { get, set, value } = Object.getOwnPropertyDescriptor(each, name);
      values.add(get).add(set).add(value);
    }
  }
};
harden(builtIns, new Set());

let inertExports;
const load = (evaluate) => {
  if (inertExports !== undefined && !isThawed) return inertExports;
  const exports = {};
  const values = evaluate(exports, importName, tick, ran, returned, constants);
  if (values === undefined || isThawed) return exports;
  harden(new Set([exports, ...values]), builtIns);
  return (inertExports = exports);
};

const find = (exports, path) => {
  let entry = exports;
  for (let index = 0; index < path.length; index++) entry = entry?.[path[index]];
  const found = Array.isArray(entry) ? entry[0] : entry;
  targets = Array.isArray(entry) ? entry[1] : path[1] === 'enter' ? null : {};
  if (typeof found !== 'function') throw new Error('The code must export a function named ' + path.at(-1) + '.');
  return found;
};
const outline = (_, value) => typeof value === 'function' ? '$function' : value;

const headers = [];
const perform = (exports, input) => {
  if (input[1] !== '') headers[+input[0]] = parse(input[1]);
  const header = headers[+input[0]];
  if (header.kind === 'outline') return stringify(exports, outline);
  const run = find(exports, header.path);
  const args = decode(input[2]);
  if (header.unsetNames) refuseMissingFields(args, header.unsetNames);
  if (header.kind === 'call') return encode(run(...args));
  return withState(header, input, 4, (state) => run(createNode(header.node, +input[3], state), ...args));
};

return (evaluate, input) => {
  ticks = LIMITS.stepTicks;
  stopped = undefined;
  returnLine = null;
  effects = [];
  effectSize = 0;
  output = [];
  lines = undefined;
  reads = [];
  isRepeatable = true;
  let results = '';
  let error;
  try {
    results = explainingChanges(() => perform(load(evaluate), input.split('\n')));
  } catch (thrown) {
    error = thrown instanceof Error
      ? { message: thrown.name === 'Error' ? String(thrown.message) : String(thrown), stack: String(thrown.stack) }
      : { message: thrown === null ? 'out of memory' : 'The code threw ' + String(thrown) };
  }
  error = stopped ?? error;
  const details = error || lines || output.length > 0 ? stringify({ error, output, lines: [...(lines ?? [])] }) : '';
  return details + '\n' + returnLine + '\n' + (isRepeatable ? '[' + reads + ']' : null) + '\n[' + effects + ']\n' + results;
};
})`;
