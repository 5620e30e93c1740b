import { IDENTITY } from './step-cache.ts';

/**
 * The part of the runtime that a student sees: the module `quorate`, and a handler's `node`. It checks
 * arguments here, so that an error has the line of the call. `declarations.ts` has its types.
 */
export const GUEST_API = `
const demand = (condition, message) => { if (!condition) throw new Error(message); };
const isName = (value) => typeof value === 'string' && value !== '';
const isWait = (value) => Number.isFinite(value) && value >= 0;
const found = (value) => {
  demand(Object(value) !== value, 'found takes a string, a number or nothing. Join a list with commas.');
  return { kind: 'ok', result: { kind: 'value', value: value === undefined || value === null ? null : String(value) } };
};
const api = {
  defineProtocol: (definition) => definition,
  invariant: (name, holds, details) => ({ ...details, name, holds }),
  ms: (count) => Math.round(count * 1000),
  seconds: (count) => Math.round(count * 1000000),
  majorityOf: (count) => Math.floor(count / 2) + 1,
  operationIdOf: (request) => request.client + '#' + request.sequence,
  done: { kind: 'ok', result: { kind: 'done' } },
  found,
  failed: (reason) => ({ kind: 'fail', reason: String(reason) }),
  violation: (nodes, sentence, label, evidence) => {
    demand(Array.isArray(nodes) && nodes.every(isName) && isName(sentence), 'violation takes a list of servers and a sentence.');
    return { reportedViolation: { nodes, sentence, label, evidence } };
  },
};
const importName = (name) => {
  if (name === undefined) return api;
  if (Object.hasOwn(api, name)) return api[name];
  throw new Error('In a lab, "quorate" has no ' + name + '. It has ' + Object.keys(api).join(', ') + '. For an XState machine, open Write your own in the library.');
};

const cleanOutcome = (outcome) => {
  if (outcome?.kind === 'fail') return api.failed(outcome.reason);
  const kind = outcome?.kind === 'ok' ? outcome.result?.kind : undefined;
  if (kind === 'swapped') return { kind: 'ok', result: { kind, swapped: outcome.result.swapped === true } };
  demand(kind === 'done' || kind === 'value', 'Reply with done, found(value) or failed(reason).');
  return kind === 'done' ? api.done : found(outcome.result.value);
};
const cleanRequest = (request) => {
  demand(isName(request?.client) && Number.isInteger(request.sequence), 'Pass the request of the client: event.message.request.');
  return request;
};
// The server whose step is running, and the copy of its peers that the handler may change.
let current, currentNow, ownPeers;
const server = (id) => {
  if (id === current.id || current.peers.includes(id)) return id;
  throw new Error(show(id) + ' is not a server. To answer a client, use node.reply.');
};
const servers = (ids) => {
  demand(typeof ids !== 'string', 'Pass a list of servers, such as ["n1"].');
  return [...ids].map(server);
};
const cleanMessage = (message) => {
  demand(isName(message?.type), 'A message needs a type, as in { type: "ping" }.');
  if (message.type === 'request' || message.type === 'reply')
    throw new Error('The message type "' + message.type + '" is reserved for clients. Give your message another type.');
  return message;
};
const drawRandom = () => {
  isRepeatable = false;
  return hostRandom();
};
const nodeMethods = {
  send(to, message) { emit('send', server(to), cleanMessage(message)); },
  sendAll(to, message) { emit('sendAll', servers(to), cleanMessage(message)); },
  broadcast(message) { emit('broadcast', cleanMessage(message)); },
  setTimer(name, delay) {
    demand(isName(name), 'A timer needs a name, as in node.setTimer("tick", ms(100)).');
    const isRange = Array.isArray(delay) && delay.length === 2 && delay.every(isWait) && delay[0] <= delay[1];
    demand(isRange || isWait(delay), 'A timer needs a delay, such as ms(100), or a range, such as [ms(150), ms(300)].');
    emit('setTimer', name, delay);
  },
  cancelTimer(name) { emit('cancelTimer', String(name)); },
  reply(request, outcome) { emit('reply', cleanRequest(request), cleanOutcome(outcome)); },
  redirect(request, to) { emit('redirect', cleanRequest(request), servers(to)); },
  become(role) {
    if (role !== this.role && targets === null)
      throw new Error('A function in enter cannot call become. Change the state in a handler.');
    if (role !== this.role && !Object.hasOwn(targets, role))
      throw new Error('This handler does not list ' + role + " among its next states. Write it as [handler, { " + role + ": '' }].");
    emit('become', String(role));
  },
  note(text) { emit('note', String(text)); },
  call(name, ...args) {
    isRepeatable = false;
    const json = hostCall(String(name), encode(args));
    demand(json !== undefined, 'Only the server of a lab file can use node.call.');
    return decode(json);
  },
  random() { return drawRandom(); },
  pick(items) {
    demand(items.length > 0, 'node.pick needs at least one item.');
    return items[drawRandom() % items.length];
  },
};
const identity = () => {
  if (ownPeers === undefined) {
    ownPeers = current.peers.slice();
    reads.push(${IDENTITY});
  }
  return current;
};
const nodeGetters = Object.freeze({
  id: { enumerable: true, get: () => identity().id },
  peers: { enumerable: true, get: () => (identity(), ownPeers) },
  now: { enumerable: true, get: () => ((isRepeatable = false), currentNow) },
  incarnation: { enumerable: true, get: () => identity().incarnation },
});
const createNode = (fields, now, state) => {
  current = fields;
  currentNow = now;
  ownPeers = undefined;
  const node = Object.create(nodeMethods, nodeGetters);
  node.role = fields.role;
  node.state = state;
  return Object.freeze(node);
};
`;
