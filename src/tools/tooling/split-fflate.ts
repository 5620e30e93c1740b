import type { Plugin } from 'vite';

/**
 * Returns a Vite plugin that gives the decoder and the encoder of links each a copy of fflate. The package is a single
 * module, so each would otherwise load the other's half, and the code for ZIP files.
 */
export const splitFflate = (): Plugin => ({
  name: 'quorate:split-fflate',
  apply: 'build',
  enforce: 'pre',
  resolveId: {
    filter: { id: /^fflate$/ },
    async handler(id, importer = '') {
      const user = /links.(payload|pack-text)\.ts$/.exec(importer)?.[1];
      const resolved = user && (await this.resolve(id, importer));
      return resolved ? { ...resolved, id: `${resolved.id}?${user}` } : null;
    },
  },
});
