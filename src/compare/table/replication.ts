import { sameData } from '../../scenario/schema/same-data.ts';
import type { ComparedProtocol } from './compared-protocol.ts';
import type { ComparisonSpec } from './comparison.ts';

const COLUMNS: readonly { readonly title: string; readonly contender: ComparedProtocol }[] = [
  {
    title: 'Asynchronous primary/backup',
    contender: { protocol: 'primary-backup', parameters: { acknowledge: 'none' } },
  },
  {
    title: 'Synchronous primary/backup',
    contender: { protocol: 'primary-backup', parameters: { acknowledge: 'all' } },
  },
  { title: 'Two-phase commit', contender: { protocol: 'two-phase-commit' } },
  { title: 'Paxos', contender: { protocol: 'paxos', parameters: { roles: 'together' } } },
];

/** The comparison that introduces replication. Each scene after the first has the failure that one more protocol survives. */
export const replicationTour = {
  title: 'Four ways to replicate',
  servers: 3,
  contenders: COLUMNS.map(({ contender }) => contender),
  scenes: [
    {
      story: 'calm',
      title: 'The cost',
      takeaway:
        'From left to right, a write costs more messages: one for each backup, then an acknowledgement too, then two phases, then two phases whose result every server hears. The next scenes show what they buy.',
    },
    {
      story: 'one-way',
      title: 'Why wait for backups?',
      takeaway:
        'The asynchronous primary acknowledges a write that no backup has, and the failover loses it. A synchronous primary waits for the backups’ acknowledgements, so it never loses a write that it has confirmed.',
    },
    {
      story: 'replica-dies',
      title: 'Why two phases?',
      takeaway:
        'With one server down, the synchronous primary has already stored the write and can neither finish nor undo it. Two-phase commit asks first, so it can abort everywhere and tell the client.',
    },
    {
      story: 'leader-dies',
      title: 'Why majorities?',
      takeaway:
        'When its coordinator crashes, two-phase commit blocks until the restart. In Paxos, another server runs both phases with a majority and completes the write.',
    },
  ],
} as const;

/** Returns the scene of the tour that a comparison shows, if any. */
export const sceneOf = ({ contenders, servers, story }: ComparisonSpec) =>
  servers === replicationTour.servers && sameData(contenders, replicationTour.contenders)
    ? replicationTour.scenes.find((scene) => scene.story === story)
    : undefined;

/** Returns the textbook's name for a protocol with these settings, if it is one of the tour's. */
export const textbookTitleOf = (comparedProtocol: ComparedProtocol): string | undefined =>
  COLUMNS.find((column) => sameData(column.contender, comparedProtocol))?.title;
