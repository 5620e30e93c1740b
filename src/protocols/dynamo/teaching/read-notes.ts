import { type NoteReader, readNotes } from '../../../kit/internal.ts';
import type { Server } from '../algorithm/replica.ts';
import type { note } from './notes.ts';

/** Returns the recent notes with these IDs. */
export const notesIn: NoteReader<Server, typeof note> = readNotes;
