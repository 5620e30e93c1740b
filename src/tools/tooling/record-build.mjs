/** Records a finished build, so that `whyBuild` can tell whether it is current. */
import { mkdirSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { hashInputs, hashSite, recordFile } from '../../cli/site/freshness.mjs';

/**
 * Call it before a build, so that an edit made during the build counts as a change.
 * @param {string} root
 * @returns {() => void} records that the build has finished
 */
export function beginBuild(root) {
  const inputs = hashInputs(root);
  return () => {
    mkdirSync(join(root, '.cache'), { recursive: true });
    writeFileSync(recordFile(root), `${inputs}\n${hashSite(root)}\n`);
  };
}

/**
 * Returns a Vite plugin that records every ordinary build into `dist`. It must be the last one to write.
 * @returns {import('vite').Plugin}
 */
export function recordBuild() {
  /** @type {(() => void) | undefined} */
  let finish;
  return {
    name: 'quorate:record-build',
    apply: 'build',
    configResolved({ base, build, isProduction, root }) {
      const isOrdinary =
        isProduction &&
        !process.env['QUORATE_SITE'] &&
        base === './' &&
        resolve(root, build.outDir) === resolve(root, 'dist');
      finish = isOrdinary ? beginBuild(root) : undefined;
    },
    writeBundle: { order: 'post', sequential: true, handler: () => finish?.() },
  };
}
