import {
  booleanParameter,
  choiceParameter,
  citing,
  defineParameters,
  defineRules,
  durationParameter,
  type ParameterValues,
} from '../../kit/internal.ts';

export const cite = citing(
  'Bernstein, Hadzilacos and Goodman, Concurrency Control and Recovery in Database Systems, 1987',
  {
    KR: 'Kung and Robinson, On Optimistic Methods for Concurrency Control, TODS 1981',
    SI: 'Berenson et al., A Critique of ANSI SQL Isolation Levels, SIGMOD 1995',
  },
);

/** The methods, from the weakest to the serializable ones. */
export const METHOD_NAMES = {
  none: 'No concurrency control',
  'read-committed': 'Read committed',
  'snapshot-isolation': 'Snapshot isolation',
  'first-updater-wins': 'Snapshot isolation, first updater wins',
  'two-phase-locking': 'Two-phase locking',
  'wait-die': 'Two-phase locking, wait-die',
  'wound-wait': 'Two-phase locking, wound-wait',
  'timestamp-ordering': 'Timestamp ordering',
  optimistic: 'Optimistic validation',
} as const;

export const parameters = defineParameters({
  method: choiceParameter({
    label: 'Method',
    explanation: 'How the servers keep concurrent transactions apart.',
    choices: METHOD_NAMES,
    default: 'two-phase-locking',
  }),
  lockQueue: booleanParameter({
    label: 'Grant locks in order',
    explanation:
      'Under two-phase locking, a request waits behind earlier requests that conflict with it. Otherwise readers can starve a writer.',
    default: true,
    needs: { method: ['two-phase-locking', 'wait-die', 'wound-wait'] },
  }),
  retryInterval: durationParameter({
    label: 'Retransmission interval',
    explanation: 'How often the transaction manager repeats its unanswered requests.',
    defaultMillis: 100,
    timing: 'timeout',
    rangeMillis: [10, 60_000],
  }),
});
export type Parameters = ParameterValues<typeof parameters>;
export type Method = Parameters['method'];

/** The rules that a scenario can switch off. */
export const rules = defineRules('concurrency-control', cite, {
  'hold-read-locks': {
    title: 'Hold read locks to the end',
    modes: { method: ['two-phase-locking', 'wait-die', 'wound-wait'] },
    section: '§3.2',
    claim:
      'Under two-phase locking, a transaction keeps its read locks until it ends. Otherwise a writer could change an item between two of its reads.',
  },
  'hold-write-locks': {
    title: 'Hold write locks to the end',
    section: '§3.5',
    claim:
      'A transaction keeps its write locks until it commits or aborts. Otherwise another could use a value that is later undone.',
  },
  'lock-ranges': {
    title: 'Lock the whole range',
    modes: { method: ['two-phase-locking', 'wait-die', 'wound-wait'] },
    section: '§3.7',
    claim:
      'Under two-phase locking, a range read also locks the keys that do not exist yet. Otherwise another transaction could insert a phantom.',
  },
  'resolve-deadlocks': {
    title: 'Detect or prevent deadlocks',
    section: '§3.11',
    claim:
      'A cycle in the waits-for graph, wait-die or wound-wait aborts a transaction. Otherwise transactions could wait for each other forever.',
  },
  'reject-late-steps': {
    title: 'Reject steps that come too late',
    modes: { method: ['timestamp-ordering'] },
    section: '§4.2',
    claim:
      'Under timestamp ordering, a step is rejected if a younger transaction has already performed a conflicting one.',
  },
  validate: {
    title: 'Validate before committing',
    modes: { method: ['optimistic'] },
    section: 'KR §4',
    claim:
      'An optimistic transaction aborts if a key that it read was written by a transaction that has committed since it began.',
  },
  snapshot: {
    title: 'Read from a snapshot',
    modes: { method: ['snapshot-isolation', 'first-updater-wins'] },
    section: 'SI §4.2',
    claim:
      'Under snapshot isolation, a transaction reads the versions that were committed when it began. Otherwise it could see half of another transaction.',
  },
  'first-writer-wins': {
    title: 'First committer or updater wins',
    modes: { method: ['snapshot-isolation', 'first-updater-wins'] },
    section: 'SI §4.2',
    claim:
      'Under snapshot isolation, only one of two concurrent transactions that write the same key can commit. Otherwise an update could be lost.',
  },
});
export type RuleId = (typeof rules)[number]['id'];
