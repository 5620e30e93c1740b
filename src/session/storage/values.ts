import { useMemo, useSyncExternalStore } from 'react';
import { type GenericSchema, safeParse } from 'valibot';
import { loadStoredText, saveStoredText } from './device.ts';
import { parseStoredJson } from './local.ts';
import { watchStorage } from './watch-storage.ts';

type Schema<Value> = GenericSchema<unknown, Value>;

/** Returns the value in stored JSON, or null if it does not fit the schema. */
export const parseStoredValue = <Value>(
  text: string | null,
  schema: Schema<Value>,
): Value | null => {
  const parsed = safeParse(schema, parseStoredJson(text));
  return parsed.success ? parsed.output : null;
};

/** Returns a saved value, or null if there is none or it does not fit the schema. */
export const loadStoredValue = <Value>(key: string, schema: Schema<Value>): Value | null =>
  parseStoredValue(loadStoredText(key), schema);

/** Saves a value as JSON, or deletes it if null. Returns false if it is only in memory. */
export const saveStoredValue = (key: string, value: unknown): boolean =>
  saveStoredText(key, value === null ? null : JSON.stringify(value));

/** Returns a saved value, and renders again when this tab or another changes it. */
export const useSavedValue = <Value>(key: string, schema: Schema<Value>): Value | null => {
  const read = (): string | null => loadStoredText(key);
  const text = useSyncExternalStore(watchStorage, read, read);
  return useMemo(() => parseStoredValue(text, schema), [text, schema]);
};
