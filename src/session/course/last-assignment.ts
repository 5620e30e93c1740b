import { readLocalStorage, writeLocalStorage } from '../storage/local.ts';
import type { FollowedCourse } from './context.ts';

const STORAGE_KEY = 'quorate.assignment';

/** Remembers the assignment that was opened last, or forgets it, so that a new tab can lead back to it. */
export const rememberAssignment = (path: FollowedCourse | null): void => {
  writeLocalStorage(STORAGE_KEY, path && JSON.stringify(path));
};

/** Returns the assignment that was opened last and not left, or null. */
export const lastAssignment = (): FollowedCourse | null => {
  try {
    const path: FollowedCourse | null = JSON.parse(readLocalStorage(STORAGE_KEY) ?? 'null');
    return Array.isArray(path?.steps) && path.address.startsWith('#/course') ? path : null;
  } catch {
    return null;
  }
};
