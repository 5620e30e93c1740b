import { pageSession } from '../store.ts';
import type { PageCommandsByName } from './command.ts';
import { isRunShownWithoutRemote } from './conditions.ts';

/** Moving through a run by one event, by one outcome, or to either end. */
export const seekCommands = {
  stepForward: {
    label: 'Step forward',
    keys: ['.'],
    repeats: true,
    isEnabled: isRunShownWithoutRemote,
    run: () => pageSession.stepForward(),
  },
  stepBack: { label: 'Step back', keys: [','], repeats: true, run: () => pageSession.stepBack() },
  nextOutcome: { label: 'Next outcome', keys: ['Shift+.'], run: () => pageSession.nextMoment() },
  previousOutcome: {
    label: 'Previous outcome',
    keys: ['Shift+,'],
    run: () => pageSession.previousMoment(),
  },
  toStart: {
    label: 'To the start',
    keys: ['Home'],
    run: () => pageSession.seekTo(0),
    inView: ({ start }) => start,
  },
  toResult: {
    label: 'To the result, in free play or a comparison',
    keys: ['End'],
    run: () => pageSession.skipToEnding(),
    inView: ({ end }) => end,
  },
} satisfies PageCommandsByName;
