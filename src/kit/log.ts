// A released import path.

export {
  /** @deprecated */ CompactedLog,
  /** @deprecated */ commonLength,
  /** @deprecated */ type Log,
  /** @deprecated */ lastTermOf,
  /** @deprecated */ startOf,
  /** @deprecated */ termAt,
} from '../protocols/raft/compacted-log.ts';
