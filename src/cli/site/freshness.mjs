/**
 * Decides whether a checkout's built site is current. It compares contents, because a checkout resets file
 * times. `npm start` uses it without a TypeScript loader, so it is plain JavaScript.
 */
import { createHash } from 'node:crypto';
import { existsSync, readdirSync, readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';

const INPUT_FOLDERS = ['src', 'public'];
const INPUT_FILES = [
  'index.html',
  'package.json',
  'package-lock.json',
  'tsconfig.json',
  'vite.config.ts',
];

/** @param {string} root */
export const recordFile = (root) => join(root, '.cache', 'site.txt');

/**
 * Lists the files below a folder in a fixed order, as relative paths with forward slashes.
 * @param {string} folder
 * @returns {string[]} none if the folder is missing
 */
export const listFiles = (folder) =>
  (existsSync(folder) ? readdirSync(folder, { recursive: true, encoding: 'utf8' }) : [])
    .filter((path) => statSync(join(folder, path), { throwIfNoEntry: false })?.isFile())
    .map((path) => path.replaceAll('\\', '/'))
    .sort();

/**
 * @param {string} folder
 * @param {readonly string[]} paths
 */
function hashFiles(folder, paths) {
  const hash = createHash('sha256');
  for (const path of paths) {
    const content = readFileSync(join(folder, path));
    hash.update(`${path}\n${content.length}\n`).update(content);
  }
  return hash.digest('hex');
}

/** @param {string} root */
export const hashInputs = (root) =>
  hashFiles(root, [
    ...INPUT_FILES.filter((path) => existsSync(join(root, path))),
    ...INPUT_FOLDERS.flatMap((folder) =>
      listFiles(join(root, folder)).map((path) => `${folder}/${path}`),
    ).filter((path) => !/\.test\.tsx?$/.test(path)),
  ]);

/** @param {string} root */
export const hashSite = (root) => hashFiles(join(root, 'dist'), listFiles(join(root, 'dist')));

/**
 * Returns why the site must be built, or undefined if `dist` is exactly what a finished build made from
 * the present source.
 * @param {string} root the checkout's top folder
 * @returns {string | undefined}
 */
export function whyBuild(root) {
  if (!existsSync(recordFile(root))) return 'no build has finished yet';
  const [inputs, site] = readFileSync(recordFile(root), 'utf8').split('\n');
  if (inputs !== hashInputs(root)) return 'the source has changed';
  return site === hashSite(root) ? undefined : 'dist is incomplete or has changed';
}
