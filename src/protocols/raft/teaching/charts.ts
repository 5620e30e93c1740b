import { createMachine } from 'xstate';
import type { EmittedNote, StateChart } from '../../../kit/internal.ts';
import { isStoredByOthers } from '../algorithm/commit.ts';
import { startOf, termAt } from '../algorithm/compacted-log.ts';
import { type Entry, formatEntry } from '../algorithm/log.ts';
import type { Server } from '../algorithm/state.ts';

type EntryNote = EmittedNote<
  Server,
  {
    readonly index?: number;
    readonly first?: number;
    readonly last?: number;
    readonly entry?: Entry;
  }
>;

/** An entry is identified by its index and term, which its subject starts with. */
const parseSubject = (subject: string): { index: number; term: number; label: string } => {
  const [index, term, ...label] = subject.split(' ');
  return { index: Number(index), term: Number(term), label: label.join(' ') };
};

const stores = { target: 'stored', description: 'appends after a matching entry' };
const commits = {
  target: 'committed',
  description: 'a majority stores it and an entry of the leader’s term',
};
const installs = { target: 'committed', description: 'snapshot', meta: { isRare: true } };

const entry: StateChart<Server> = {
  title: 'Log entry',
  machine: createMachine({
    id: 'entry',
    initial: 'missing',
    states: {
      missing: { on: { append: stores, store: stores, 'snapshot-installed': installs } },
      stored: {
        on: {
          commit: commits,
          'commit-without-update': commits,
          'learn-commit': commits,
          'snapshot-installed': commits,
          'delete-conflicts': { target: 'missing', description: 'conflicts with the leader' },
        },
      },
      committed: {
        on: {
          'delete-conflicts': {
            target: 'missing',
            description: 'only if a rule is broken',
            meta: { isRare: true },
          },
        },
      },
    },
  }),
  subject: ({ data }: EntryNote) =>
    data.entry?.command
      ? `${data.index ?? data.last} ${data.entry.term} ${formatEntry(data.entry)}`
      : null,
  concerns({ before, data, id, server }: EntryNote, subject) {
    const { index, term } = parseSubject(subject);
    const { first = data.index ?? 0, last = first } = data;
    if (id === 'snapshot-installed')
      return index <= last && term <= (termAt(server.log, last) ?? 0);
    const own =
      id === 'delete-conflicts'
        ? termAt(before.log, index)
        : (termAt(server.log, index) ?? termAt(before.log, index) ?? term);
    return index >= first && index <= last && own === term;
  },
  labelSubject: (subject) => parseSubject(subject).label,
  formatSubject(subject) {
    const { index, label, term } = parseSubject(subject);
    return `${label} (index ${index}, term ${term})`;
  },
  read(server, subject) {
    const { commitIndex, log, role, self } = server;
    const { index, term } = parseSubject(subject);
    // A snapshot does not say which entries it replaced.
    if (index <= startOf(log)) return ['committed', 'missing'];
    if (termAt(log, index) !== term) return 'missing';
    if (index > commitIndex) return 'stored';
    // A leader counts its own copy at once, but that copy commits the entry only when it is on disk.
    const needsOwnCopy =
      role === 'leader' && !isStoredByOthers({ id: self.id, readonlyState: server }, index);
    return needsOwnCopy ? ['committed', 'stored'] : 'committed';
  },
};

/** The life of one entry in a server's log. */
export const charts: readonly StateChart<Server>[] = [entry];
