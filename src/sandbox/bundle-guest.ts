/** Bundles a sandbox's `guest` folder into one script for QuickJS, which declares the variable `guest`. It needs Node. */
export const bundleGuest = async (sandbox: 'lab' | 'protocol'): Promise<string> => {
  const { resolve } = process.getBuiltinModule('node:module').createRequire(import.meta.url);
  const { build } = await import('rolldown');
  const { output } = await build({
    input: resolve(`./${sandbox}/guest/main.ts`),
    write: false,
    platform: 'browser',
    transform: { define: { 'import.meta.env': 'undefined' } },
    output: { format: 'iife', name: 'guest', minify: true, codeSplitting: false },
    logLevel: 'silent',
    treeshake: { moduleSideEffects: (id) => id.endsWith('globals.ts') },
  });
  return output[0].code;
};
