import { posix } from 'node:path';

/**
 * The tests that a change can affect.
 * @typedef {object} Selection
 * @property {string[]} files ordinary unit test files
 * @property {string[]} protocols the protocols whose behaviour or generated files may have changed
 * @property {string[]} shared the shared test files whose own code may have changed
 */

const REGISTRY = 'src/protocols/index.ts';

/** Changes to these can affect any test: configuration, setup files and the shared tests' runner. */
const GLOBAL =
  /^(?!src\/|e2e\/|public\/|.*\.md$)|\/(seed-properties|reset-work)\.ts$|\/every-folder\/shard/;

const READS_FILES = /readFile|import\.meta\.glob/;

/** Whether a path is source code. */
export const isCode = (/** @type {string} */ path) => /\.(tsx?|mjs)$/.test(path);

const isTest = (/** @type {string} */ path) => /\.test\.tsx?$/.test(path);

const protocolOf = (/** @type {string} */ path) =>
  /^src\/protocols\/(?!testing\/)([^/]+)\//.exec(path)?.[1];

/**
 * Returns the paths that a file imports, loads lazily, reads or runs. Types do not affect a test.
 * @param {string} path
 * @param {string} text
 */
const referencesOf = (path, text) =>
  [...text.replace(/^import type [^;]*;/gm, '').matchAll(/['`]((?:\.\.?|src)\/[^'`?\s]*)/g)]
    .map(([, target = '']) =>
      target.startsWith('.') ? posix.join(posix.dirname(path), target) : target,
    )
    // The registry loads every protocol, but a test uses only those that it names.
    .filter((target) => path !== REGISTRY || protocolOf(target) === undefined);

/**
 * Selects the unit tests that changes to these paths can affect.
 * @param {readonly string[]} changed paths from the repository's root, including deleted files
 * @param {ReadonlyMap<string, string>} sources the text of every source file, by path
 * @returns {Selection | null} null if any test can be affected
 */
export function selectAffected(changed, sources) {
  if (changed.some((path) => GLOBAL.test(path))) return null;
  /** @type {Map<string, string[]>} */
  const dependents = new Map();
  for (const [path, text] of sources)
    for (const target of referencesOf(path, text))
      dependents.set(target, [...(dependents.get(target) ?? []), path]);

  const affected = new Set(changed);
  // Data is also found by its name, and documents by listing a folder.
  const names = changed
    .filter((path) => path.endsWith('.md') || (!isCode(path) && protocolOf(path) === undefined))
    .map((path) => (path.endsWith('.md') ? '.md' : posix.basename(path)));
  for (const [path, text] of sources)
    if (READS_FILES.test(text) && names.some((name) => text.includes(name))) affected.add(path);
  for (const path of affected) for (const each of dependents.get(path) ?? []) affected.add(each);

  const protocols = [
    ...new Set([...affected].flatMap((path) => (isTest(path) ? [] : (protocolOf(path) ?? [])))),
  ].sort();
  const usesProtocol = (/** @type {string} */ path, /** @type {string} */ text) =>
    protocols.some((id) => protocolOf(path) === id || new RegExp(`['"\`/]${id}['"\`/]`).test(text));
  const isShared = (/** @type {string} */ path) => path.includes('.shared.test.');
  const tests = [...sources].filter(([path]) => isTest(path) && !path.includes('/shards/'));
  return {
    files: tests
      .filter(([path]) => !isShared(path))
      .filter(
        ([path, text]) =>
          affected.has(path) || usesProtocol(path, text) || path.startsWith('src/architecture/'),
      )
      .map(([path]) => path),
    protocols,
    shared: tests.map(([path]) => path).filter((path) => isShared(path) && affected.has(path)),
  };
}

/**
 * Returns the Vitest filters and the environment that run a selection.
 * @param {Selection} selection
 * @returns {{ filters: string[], env: Record<string, string> }}
 */
export function toInvocation({ files, protocols, shared }) {
  if (protocols.length === 0 && shared.length === 0) return { filters: files, env: {} };
  const filters = [...files, 'src/protocols/testing/every-folder/'];
  if (shared.length === 0) return { filters, env: { QUORATE_PROTOCOLS: protocols.join(',') } };
  return { filters, env: protocols.length === 0 ? { QUORATE_SHARED: shared.join(',') } : {} };
}
