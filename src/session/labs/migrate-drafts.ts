import { useLayoutEffect, useState } from 'react';
import { labKey } from '../../course/work.ts';
import { BLANK_LAB, LABS } from '../../labs/catalogue.ts';
import { loadStoredResult } from '../course/results.ts';
import { runInWorkFolder, useWorkStorage, writeWorkRow } from '../course/storage.ts';
import { loadLabDraft } from './drafts.ts';

/** Stores a course result for each built-in lab that has a draft. Releases up to 1.8 did not always store one. */
const migrateLabDrafts = (): void => {
  // On a platform, the device's drafts may be another student's.
  if (useWorkStorage.getState().isOnPlatform) return;
  runInWorkFolder('', () => {
    for (const id of [...LABS.map((lab) => lab.id), BLANK_LAB]) {
      const [draft, key] = [loadLabDraft(id), labKey({ id, title: '' })];
      const score = Number(Boolean(draft?.passedSource));
      if (draft !== null && score > (loadStoredResult(key)?.score ?? -1))
        writeWorkRow('results', key, { code: draft.passedSource ?? draft.source, score });
    }
  });
};

/**
 * A hook for a list of completed labs. It migrates old drafts, and renders the component again before it is painted.
 */
export const useMigratedLabDrafts = (): void => {
  const [, setMigrated] = useState(false);
  useLayoutEffect(() => {
    migrateLabDrafts();
    setMigrated(true);
  }, []);
};
