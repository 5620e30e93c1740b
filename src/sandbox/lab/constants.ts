/**
 * The part of the runtime that keeps a module's own values constant. The module is evaluated afresh for each
 * step, so a change would be lost without a word. `module-state.ts` inserts the calls.
 */
export const CONSTANTS = `
const CHANGED_CONSTANT = 'A constant outside functions cannot change. Keep this value in the state.';
const refuseChange = () => { throw new Error(CHANGED_CONSTANT); };
const freezeValue = (value) => {
  if (Object(value) !== value || Object.isFrozen(value) || value instanceof RegExp) return;
  if (ArrayBuffer.isView(value)) throw new Error('A typed array cannot be a constant outside functions. Use a plain array, in the state if it changes.');
  const isCollection = value instanceof Map || value instanceof Set;
  if (isCollection || value instanceof WeakMap || value instanceof WeakSet)
    for (const name of ['add', 'set', 'delete', 'clear']) hide(value, name, refuseChange);
  if (value[Symbol.toStringTag] === 'Generator') hide(value, 'next', refuseChange);
  Object.values(Object.freeze(value)).forEach(freezeValue);
  if (isCollection) value.forEach(freezeValue);
};

let isThawed;
const constants = Object.freeze({
  refuse: refuseChange,
  second: (_, value) => value,
  isFrozen: Object.isFrozen,
  freeze(values, readers) {
    if (isThawed) return;
    // A function may have returned before it declared a variable.
    for (const read of readers) try { values.push(read()); } catch {}
    values.forEach(freezeValue);
  },
});

// The engine has the same words for every read-only value. A step that gets further without freezing changed a constant.
const explainingChanges = (step) => {
  try {
    return step();
  } catch (thrown) {
    if (!(thrown instanceof TypeError && /read-only|not extensible|delete|configurable/.test(thrown.message))) throw thrown;
    const printed = [...output];
    let again;
    isThawed = true;
    try { step(); } catch (other) { again = other; }
    isThawed = false;
    output = printed;
    const origin = (error) => error?.message + /module.js:[0-9:]+/.exec(error?.stack);
    stopped = origin(again) === origin(thrown) ? undefined : { message: CHANGED_CONSTANT, stack: thrown.stack };
    throw thrown;
  }
};
`;
