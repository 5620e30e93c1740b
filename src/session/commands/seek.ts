import { session } from '../store.ts';
import type { Commands } from './command.ts';
import { isRunShownWithoutRemote } from './conditions.ts';

/** Moving through a run by one event, by one outcome, or to either end. */
export const seekCommands = {
  stepForward: {
    label: 'Step forward',
    keys: ['.'],
    repeats: true,
    isEnabled: isRunShownWithoutRemote,
    run: () => session.stepForward(),
  },
  stepBack: { label: 'Step back', keys: [','], repeats: true, run: () => session.stepBack() },
  nextOutcome: { label: 'Next outcome', keys: ['Shift+.'], run: () => session.nextMoment() },
  previousOutcome: {
    label: 'Previous outcome',
    keys: ['Shift+,'],
    run: () => session.previousMoment(),
  },
  toStart: {
    label: 'To the start',
    keys: ['Home'],
    run: () => session.seekTo(0),
    inView: ({ start }) => start,
  },
  toResult: {
    label: 'To the result, in free play or a comparison',
    keys: ['End'],
    run: () => session.skipToEnding(),
    inView: ({ end }) => end,
  },
} satisfies Commands;
