import { toggleBlankScreen } from '../page/controls.ts';
import { stepShownView } from '../page/step-key.ts';
import type { CommandContext, PageCommandsByName } from './command.ts';
import { hasRemote, hasSteps } from './conditions.ts';

/** Returns true if Page Down and Page Up step the page. Outside a presentation or an embed, they scroll as usual. */
const takesPageKeys = (context: CommandContext): boolean =>
  (hasRemote(context) || context.isEmbedded) && hasSteps(context);

/** The buttons of a presenter's remote. */
export const remoteCommands = {
  next: {
    label: 'Next, on a remote',
    keys: ['PageDown'],
    isOnRemote: true,
    isEnabled: takesPageKeys,
    run: () => stepShownView('next'),
  },
  back: {
    label: 'Back, on a remote',
    keys: ['PageUp'],
    isOnRemote: true,
    isEnabled: takesPageKeys,
    run: () => stepShownView('back'),
  },
  blank: {
    label: 'Blank the screen',
    keys: ['.', 'B'],
    keysLabel: '. or B',
    isOnRemote: true,
    isEnabled: (context) => hasRemote(context) && hasSteps(context),
    run: toggleBlankScreen,
  },
} satisfies PageCommandsByName;
