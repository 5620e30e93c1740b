import { isHiddenPath } from '../../../course/homework/hidden-files.ts';

/**
 * Reading a dropped folder stops after this many files. The number exceeds every limit on files, so such a drop is then
 * refused.
 */
const MOST_FILES = 200_001;

const entriesOf = async (folder: FileSystemDirectoryEntry): Promise<FileSystemEntry[]> => {
  const reader = folder.createReader();
  const entries: FileSystemEntry[] = [];
  // Each call returns a part of the folder, and an empty list at its end.
  for (;;) {
    const part = await new Promise<FileSystemEntry[]>((resolve, reject) =>
      reader.readEntries(resolve, reject),
    );
    if (part.length === 0) return entries;
    entries.push(...part);
  }
};

/** Returns the files of a drop. Those in folders are named by their paths. Call it while the event is handled. */
export const droppedFiles = async ({ files, items }: DataTransfer): Promise<readonly File[]> => {
  const pending = [...items].flatMap((item) => item.webkitGetAsEntry() ?? []);
  if (!pending.some(({ isDirectory }) => isDirectory)) return [...files];
  const found: File[] = [];
  for (const entry of pending) {
    if (found.length >= MOST_FILES) break;
    if (isHiddenPath(entry.fullPath)) continue;
    if (entry.isDirectory) pending.push(...(await entriesOf(entry as FileSystemDirectoryEntry)));
    else {
      const file = await new Promise<File>((resolve, reject) =>
        (entry as FileSystemFileEntry).file(resolve, reject),
      );
      found.push(new File([file], entry.fullPath.slice(1)));
    }
  }
  return found;
};
