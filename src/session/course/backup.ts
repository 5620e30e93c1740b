/*
 * Backs up a student's work in IndexedDB, because Moodle clears local storage at each login but leaves IndexedDB alone.
 */

import { delay } from 'es-toolkit/promise';
import { createStore, del, entries, set } from 'idb-keyval';
import { useUnsavedTexts } from '../storage/device.ts';
import { listLocalStorageKeys, readLocalStorage, writeLocalStorage } from '../storage/local.ts';
import { useWorkStorage } from './storage.ts';

/** Ignores a failure of IndexedDB. The work is still in local storage, and the platform has its own copy. */
const ignoreRefusal = (): [] => [];

/**
 * How long to wait for the backup before letting the student begin. Some browsers never answer a request to open
 * IndexedDB.
 */
const MAX_WAIT_MILLIS = 3_000;

const keepBackup = async (names: readonly string[], signal: AbortSignal): Promise<void> => {
  const isOwn = (key: string): boolean => names.some((name) => key.includes(name));
  const store = createStore('quorate', 'backup');
  const stored = await Promise.resolve()
    .then(() => entries<string, string>(store))
    .catch(ignoreRefusal);
  if (signal.aborted) return;
  const backup = new Map(stored.filter(([key]) => isOwn(key)));
  // A marker in local storage. If it is missing, the platform has cleared the storage, and the backup is restored. If
  // it is present, a missing key was deleted by the student.
  const marker = `quorate.backed-up${names.join('')}`;
  const update = (): void => {
    if (readLocalStorage(marker) === null) {
      const restored = [...backup].map(([key, text]) =>
        writeLocalStorage(key, readLocalStorage(key) ?? text),
      );
      if (!restored.every(Boolean) || !writeLocalStorage(marker, '')) return;
    }
    for (const key of new Set([...listLocalStorageKeys().filter(isOwn), ...backup.keys()])) {
      const text = readLocalStorage(key);
      if (key === marker || text === backup.get(key)) continue;
      if (text === null) backup.delete(key);
      else backup.set(key, text);
      Promise.resolve()
        .then(() => (text === null ? del(key, store) : set(key, text, store)))
        .catch(ignoreRefusal);
    }
  };
  update();
  // A login in another tab clears the storage of a running visit.
  for (const type of ['storage', 'pageshow']) window.addEventListener(type, update, { signal });
  for (const stop of [useUnsavedTexts.subscribe(update), useWorkStorage.subscribe(update)])
    signal.addEventListener('abort', stop);
};

/**
 * Copies the storage keys that contain one of `names` to IndexedDB as they change, until the signal aborts, and
 * restores them whenever local storage has been cleared. Call it before anything else watches the work, which must
 * never appear empty. If IndexedDB is slow, the student can begin, and the backup is read and written only once it
 * answers.
 */
export const backUpWork = (names: readonly string[], signal: AbortSignal): Promise<void> =>
  Promise.race([keepBackup(names, signal), delay(MAX_WAIT_MILLIS)]);
