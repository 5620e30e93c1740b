import type { Plugin } from 'vite';

/**
 * Returns a Vite plugin that gives the decoder of links its own copy of fflate. The package is a single module, so a
 * link's first files would otherwise hold the code that deflates and writes ZIP files too.
 */
export const separateInflater = (): Plugin => ({
  name: 'quorate:separate-inflater',
  apply: 'build',
  enforce: 'pre',
  resolveId: {
    filter: { id: /^fflate$/ },
    async handler(id, importer = '') {
      const resolved = /links.payload\.ts$/.test(importer) && (await this.resolve(id, importer));
      return resolved ? { ...resolved, id: `${resolved.id}?inflate` } : null;
    },
  },
});
