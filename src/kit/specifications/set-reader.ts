import { elementsOf } from '../../sim/clients/elements.ts';
import { type CompletedOperation, type InvokedOperation, returnedText } from './history.ts';

type SetReader = (
  call: InvokedOperation | CompletedOperation,
) => readonly [key: string, elements: readonly string[]];

/** Creates a reader of the elements that an operation inserts or has read. It must see each invocation, so as to keep `a, b` whole. */
export const createSetReader = (): SetReader => {
  const inserted = new Map<string, Set<string>>();
  return (call) => {
    const { operation } = call;
    if (operation.kind !== 'insert' && operation.kind !== 'get') return ['', []];
    const { key } = operation;
    if (operation.kind === 'insert') {
      inserted.set(key, (inserted.get(key) ?? new Set<string>()).add(operation.value));
      return [key, [operation.value].filter(Boolean)];
    }
    if (!('result' in call) || call.result?.kind !== 'value') return [key, []];
    const found = { elements: call.result.elements, value: returnedText(call) };
    return [key, elementsOf(found, inserted.get(key)).filter(Boolean)];
  };
};
