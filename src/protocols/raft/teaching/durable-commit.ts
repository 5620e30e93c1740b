import { type AnyEffect, type DiskMoment, Note, type Protocol } from '../../../kit/internal.ts';
import { isStoredByOthers, noteCommit } from '../algorithm/commit.ts';
import { startOf, termAt } from '../algorithm/compacted-log.ts';
import type { Durable, Node, Server } from '../algorithm/state.ts';

/** Returns how much of a server's log is on its disk. It is unlimited while nothing is being written. */
const storedLengthOf = ({ durable, isWriting }: DiskMoment): number =>
  (isWriting ? (durable as Partial<Durable> | null)?.log?.length : undefined) ??
  Number.POSITIVE_INFINITY;

/** Returns a leader's highest committed index that a quorum has on disk, or the start of its log if none is known. */
const durableCommitIndex = (moment: DiskMoment): number => {
  const server = moment.state.context as Server;
  const { commitIndex, currentTerm, log, self } = server;
  const length = storedLengthOf(moment);
  const leader = { id: self.id, readonlyState: server };
  let index = commitIndex;
  while (index > length && !isStoredByOthers(leader, index)) index--;
  // An entry of an earlier term is committed only with one of the leader's own (§5.4.2).
  return index === commitIndex || termAt(log, index) === currentTerm ? index : startOf(log);
};

/**
 * A leader counts its own copy as soon as it appends, and holds back replies until that write completes (D §10.2.1).
 * A crash in between can lose the entry, so the commit is reported only in the step that puts it on a quorum's disks.
 */
export const reviseNotes: NonNullable<Protocol['reviseNotes']> = (effects, before, after) => {
  const [old, server] = [before.state.context as Server, after.state.context as Server];
  if (server.role !== 'leader') return effects;
  const [from, to] = [durableCommitIndex(before), durableCommitIndex(after)];
  const isOnOwnDisk = to <= storedLengthOf(after);
  if (from === old.commitIndex && to === server.commitIndex && isOnOwnDisk) return effects;
  const revised: AnyEffect[] = effects.filter(
    (effect) => effect.kind !== 'note' || !effect.id?.startsWith('commit'),
  );
  const note: Node['note'] = (text, options) => void revised.push(new Note(text, options));
  if (to > from)
    noteCommit({ id: server.self.id, readonlyState: server, note }, to, from, isOnOwnDisk);
  return revised;
};
