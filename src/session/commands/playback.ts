import { stepShownView } from '../page/step-key.ts';
import { pageSession } from '../store.ts';
import { storyNavigation } from '../story/story.ts';
import type { PageCommandsByName } from './command.ts';
import { isRunOrViewShown } from './conditions.ts';

/** The main buttons of a run: Play, Next and Back. */
export const playbackCommands = {
  toggle: {
    label: 'Play or pause',
    keys: ['Space'],
    run: () => pageSession.toggle(),
    inView: ({ toggle }) => toggle,
  },
  next: {
    label: 'Next',
    keys: ['ArrowRight'],
    isEnabled: isRunOrViewShown,
    run: () => stepShownView('next'),
  },
  back: {
    label: 'Back',
    keys: ['ArrowLeft'],
    isEnabled: isRunOrViewShown,
    run: () => stepShownView('back'),
  },
  returnToStory: {
    label: 'Return to the original story',
    keys: ['Backspace'],
    run: () => storyNavigation.return(),
  },
} satisfies PageCommandsByName;
