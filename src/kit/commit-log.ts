// A released import path.

export {
  /** @deprecated */ appendedRecords as addedTo,
  /** @deprecated */ type CommitLog,
  /** @deprecated */ type CommitRecord,
  /** @deprecated */ cellsOfLog,
  /** @deprecated */ decisionsAgree as decideAlike,
  /** @deprecated */ forceLog as force,
  /** @deprecated */ type Logged,
  /** @deprecated */ recordText,
  /** @deprecated */ writeLogRecord as write,
} from '../protocols/families/commit/log.ts';
