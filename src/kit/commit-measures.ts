// A released import path.

export {
  /** @deprecated */ type CommitProbe as Committing,
  /** @deprecated */ measureCommits as measuringCommits,
} from '../protocols/families/commit/measures.ts';
