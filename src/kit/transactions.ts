// A released import path.

export {
  /** @deprecated */ coordinatorOf,
  /** @deprecated */ type Decision,
  /** @deprecated */ decisionLabels as became,
  /** @deprecated */ formatTransactionOutcome as endText,
  /** @deprecated */ MAX_PARTICIPANTS as MOST_SERVERS,
  /** @deprecated */ operationOf,
  /** @deprecated */ refusingServerParameter as refuses,
  /** @deprecated */ requestOf,
  /** @deprecated */ shardLabel as lettersOf,
  /** @deprecated */ shardOf as homeOf,
  /** @deprecated */ type TransactionId,
  /** @deprecated */ transactionIdOf,
  /** @deprecated */ type Write,
  /** @deprecated */ writesByShard as writesByHome,
  /** @deprecated */ writesOf,
  /** @deprecated */ writesText,
} from '../protocols/families/commit/transactions.ts';
