/* In a checkout, this builds what the sandbox runs. The site and the package replace this module by its result. */
import { once } from 'es-toolkit';
import { bundleGuest } from '../bundle-guest.ts';

/** Returns the script that runs in QuickJS before a student's code. It declares `guest`, with the exports of `guest/main.ts`. */
export const loadAssets: () => Promise<string> = once(() => bundleGuest('lab'));
