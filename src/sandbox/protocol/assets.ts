/* In a checkout, this builds what the sandbox runs. The site and the package replace this module by its result. */
import { bundleGuest } from '../bundle-guest.ts';
import { meter } from '../wasm/instrument.ts';

/** QuickJS as WebAssembly that counts its instructions, in base64, and the script with the kit and XState. */
export interface QuickJsAssets {
  readonly interpreter: string;
  readonly script: string;
}

/** Returns what the sandbox runs. */
export const loadAssets = async (): Promise<QuickJsAssets> => {
  const { readFileSync } = process.getBuiltinModule('node:fs');
  const { resolve } = process.getBuiltinModule('node:module').createRequire(import.meta.url);
  const interpreter = meter(readFileSync(resolve('@jitl/quickjs-wasmfile-release-sync/wasm')));
  return {
    interpreter: Buffer.from(interpreter).toString('base64'),
    script: await bundleGuest('protocol'),
  };
};
