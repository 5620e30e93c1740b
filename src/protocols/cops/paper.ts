import { citing, defineParameters, defineRules, integerParameter } from '../../kit/internal.ts';
import { queueResendParameter } from '../families/causal/queues.ts';

export const cite = citing(
  'Wyatt Lloyd, Michael Freedman, Michael Kaminsky and David Andersen, Don’t Settle for Eventual, 2011',
);

export const parameters = defineParameters({
  dataCentres: integerParameter({
    label: 'Data centres',
    explanation:
      'The servers are divided in order among this many data centres. Each stores every key on one of its servers.',
    default: 2,
    range: [2, 5],
  }),
  resend: queueResendParameter(),
});

/** The rules that a scenario can switch off. */
export const rules = defineRules('cops', cite, {
  'dependency-check': {
    title: 'Check dependencies',
    section: '§4.4',
    claim:
      'A replicated write is committed only after its dependencies are committed in the same data centre. Otherwise an album can list a missing photo.',
  },
  'exact-dependency': {
    title: 'Wait for the dependency itself',
    section: '§4.4',
    claim:
      'A concurrent write with a higher version does not satisfy a dependency. If it did, the dependency’s own dependencies would go unchecked.',
  },
  context: {
    title: 'Add reads to the context',
    section: '§4.3',
    claim:
      'A put depends on the versions that its client has read. Otherwise a comment can appear before the post that it answers.',
  },
  'one-data-centre': {
    title: 'Stay in one data centre',
    section: '§4.1',
    claim:
      'All operations of a session use the data centre where it began. Another one may not have the session’s writes yet.',
  },
  'lamport-version': {
    title: 'Use Lamport timestamps',
    section: '§4.4',
    claim:
      'A new version is higher than all that it depends on. With a local counter, an update can lose to the value that it replaces.',
  },
  convergent: {
    title: 'Resolve conflicts by version',
    section: '§3.1',
    claim:
      'Every data centre keeps the highest version of a key. If each keeps the last to arrive, concurrent writes leave them different.',
  },
  'second-round': {
    title: 'Fetch missing versions in a second round',
    section: '§4.6',
    claim:
      'A get transaction rereads a key if another result depends on a newer version of it. Otherwise its results may not form a consistent snapshot.',
  },
});
