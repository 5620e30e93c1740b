import { enterFullScreen } from '../page/full-screen.ts';
import { pageLayoutActions, usePageLayout } from '../page/layout.ts';
import type { PageCommandsByName } from './command.ts';
import { hasSteps, isRunOrViewShown } from './conditions.ts';

/** Enlarging the page for a projector. */
export const presentCommands = {
  toggle: {
    label: 'Start or exit Present',
    keys: ['P'],
    isEnabled: isRunOrViewShown,
    run: () => pageLayoutActions.present(!usePageLayout.getState().isPresenting),
  },
  fullScreen: {
    label: 'Full screen',
    keys: ['F5'],
    isOnRemote: true,
    isEnabled: (context) => context.isPresenting && hasSteps(context),
    run: enterFullScreen,
  },
} satisfies PageCommandsByName;
