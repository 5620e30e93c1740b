import { pageLayoutActions, usePageLayout, VISIBLE_VIEW_CHOICES } from '../page/layout.ts';
import { toggleServerLogsView } from '../page/side-view.ts';
import { pageSession } from '../store.ts';
import type { PageCommandsByName } from './command.ts';

const showNextArrangement = (): void => {
  const { pairPictures, pictures } = usePageLayout.getState();
  const [shown, show] = pageSession.store.getState().companion
    ? [pairPictures, pageLayoutActions.showPairPictures]
    : [pictures, pageLayoutActions.showPictures];
  show(VISIBLE_VIEW_CHOICES[VISIBLE_VIEW_CHOICES.indexOf(shown) + 1] ?? 'both');
};

/** The view beside the stage. */
export const sideViewCommands = {
  cycle: {
    label: 'Show the cluster alone, the side view alone, or both',
    keys: ['A'],
    run: showNextArrangement,
  },
  toggleLogs: {
    label: 'Show the servers’ logs side by side',
    shortLabel: 'Show all logs and stored data',
    keys: ['G'],
    run: toggleServerLogsView,
  },
} satisfies PageCommandsByName;
