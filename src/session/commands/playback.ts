import { step } from '../page/step-key.ts';
import { pageSession } from '../store.ts';
import { story } from '../story/story.ts';
import type { Commands } from './command.ts';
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
    run: () => step('next'),
  },
  back: {
    label: 'Back',
    keys: ['ArrowLeft'],
    isEnabled: isRunOrViewShown,
    run: () => step('back'),
  },
  returnToStory: {
    label: 'Return to the original story',
    keys: ['Backspace'],
    run: () => story.return(),
  },
} satisfies Commands;
