import { toggleWholeRun } from '../page/column.ts';
import { pageSession } from '../store.ts';
import type { PageCommandsByName } from './command.ts';

const toggleInspector = (): void => {
  const { inspectorPlace, isInspecting, selection } = pageSession.store.getState();
  if (selection === null) toggleWholeRun('events');
  else if (inspectorPlace === null)
    pageSession.announce('You can look inside once the question is answered.');
  else if (isInspecting) pageSession.closeInspector();
  else pageSession.inspect(selection);
};

/** Opening the panels that show a run's details. */
export const inspectCommands = {
  toggleInspector: {
    label: 'Look inside the selection, or list the events if there is none',
    keys: ['\\'],
    run: toggleInspector,
  },
  toggleScript: { label: 'Edit the script', keys: ['Y'], run: () => toggleWholeRun('script') },
  showProperties: {
    label: 'Show all properties',
    keys: ['V'],
    run: () => pageSession.openDialog('verdicts'),
  },
} satisfies PageCommandsByName;
