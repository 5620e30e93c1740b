import { pageSession } from '../store.ts';
import type { PageCommandsByName } from './command.ts';

/** Sharing a link to the run. */
export const shareCommands = {
  share: { label: 'Share this run', keys: ['U'], run: () => pageSession.openDialog('share') },
  copyLink: {
    label: 'Copy the link to this moment',
    keys: ['L'],
    run: () => void import('../routing/copy-link.ts').then(({ copyLink }) => copyLink()),
  },
} satisfies PageCommandsByName;
