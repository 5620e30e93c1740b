import { IDENTITY } from './step-cache.ts';

/** A list of objects is decoded entry by entry once its JSON is this long. */
const LONG_LIST_CHARACTERS = 300;

/**
 * The part of the runtime that holds a server's state. JSON is most of the cost of a step, so a field, or an
 * entry of a log, is decoded when the handler first touches it, and only those are encoded again. Every trap
 * loads its key first, so the handler cannot tell the proxy from a plain object.
 */
export const LAZY_STATE = `
const UNREAD = Symbol();
/** Returns the traps of a proxy that calls load for each UNREAD member, and reshape if its keys may change. */
const lazyTraps = (load, reshape) => {
  const touching = (operation, isChange) => (target, key, argument) => {
    if (target[key] === UNREAD) target[key] = load(key);
    if (isChange) reshape?.();
    return operation(target, key, argument);
  };
  return {
    get(target, key) {
      const value = target[key];
      return value === UNREAD ? (target[key] = load(key)) : value;
    },
    set(target, key, value) {
      if (target[key] === UNREAD) load(key);
      else if (!Object.hasOwn(target, key)) reshape?.();
      target[key] = value;
      return true;
    },
    getOwnPropertyDescriptor: touching(Reflect.getOwnPropertyDescriptor, false),
    defineProperty: touching(Reflect.defineProperty, true),
    deleteProperty: touching(Reflect.deleteProperty, true),
  };
};

/** A slot has the JSON of one field of one server, and its value if that is primitive. */
const decodeSlot = (slot) => {
  if (slot.value !== undefined) return slot.value;
  const { json } = slot;
  if (json.length < ${LONG_LIST_CHARACTERS} || !json.startsWith('[{')) {
    const value = decode(json);
    if (typeof value !== 'object' || value === null) slot.value = value;
    slot.entries = undefined;
    return value;
  }
  const entries = (slot.entries ??= parse(json).map((entry) => stringify(entry)));
  slot.target = new Array(entries.length).fill(UNREAD);
  return (slot.list = new Proxy(slot.target, lazyTraps((index) => decode(entries[index]))));
};

/** Encodes a field that the handler touched, and returns its slot for the next step. */
const encodeSlot = (value, slot) => {
  if (slot?.entries === undefined || !Array.isArray(value)) {
    if (value !== undefined && value === slot?.value) return slot;
    const json = encode(value, slot?.json);
    return json === slot?.json ? slot : { json };
  }
  const before = slot.entries;
  const items = value === slot.list ? slot.target : value;
  const entries = before.slice(0, items.length);
  let isSame = items.length === before.length;
  for (let index = 0; index < items.length; index++) {
    if (items[index] === UNREAD) continue;
    entries[index] = encode(items[index], before[index]) || 'null';
    isSame &&= entries[index] === before[index];
  }
  return isSame ? slot : { json: '[' + entries.join(',') + ']', entries };
};

const slotsByServer = new Map();
let slots, fieldIndices, isReshaped;
const stateTraps = lazyTraps(
  (name) => {
    const index = fieldIndices.get(name);
    reads.push(index);
    return decodeSlot(slots[index]);
  },
  () => { isReshaped = true; },
);

/**
 * Runs a handler. From line number first, the input has the index and the JSON of each field that the runtime
 * lacks. The result is an empty line and such pairs for the changed fields, or all names and then all values.
 */
const withState = (header, input, first, run) => {
  const { names, node } = header;
  if (!slotsByServer.has(node.id)) slotsByServer.set(node.id, []);
  slots = slotsByServer.get(node.id);
  for (let line = first; line < input.length; line += 2) slots[+input[line]] = { json: input[line + 1] };
  fieldIndices = header.indices ??= new Map(names.map((name, index) => [name, index]));
  header.template ??= Object.fromEntries(names.map((name) => [name, UNREAD]));
  isReshaped = false;
  const target = hide({ ...header.template }, 'role', node.role);
  run(new Proxy(target, stateTraps));
  if (isReshaped) {
    const after = Object.keys(target);
    const next = after.map((name) => {
      const slot = slots[fieldIndices.get(name)];
      return target[name] === UNREAD ? slot : encodeSlot(target[name], slot);
    });
    slotsByServer.set(node.id, next);
    isRepeatable = false;
    return [stringify(after), ...next.map(({ json }) => json)].join('\\n');
  }
  let changes = '';
  for (let count = 0; count < reads.length; count++) {
    const index = reads[count];
    if (index === ${IDENTITY}) continue;
    const slot = encodeSlot(target[names[index]], slots[index]);
    if (slot === slots[index]) continue;
    slots[index] = slot;
    changes += '\\n' + index + '\\n' + slot.json;
  }
  return changes;
};
`;
