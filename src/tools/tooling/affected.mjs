import { posix } from 'node:path';

/**
 * The tests that a change can affect.
 * @typedef {object} Selection
 * @property {string[]} files ordinary unit test files
 * @property {string[]} protocols the protocols whose behaviour or generated files may have changed
 * @property {string[]} shared the shared test files whose own code may have changed
 */

/** @typedef {ReadonlyMap<string, string>} Sources the text of every file in `src`, by path */

const REGISTRY = 'src/protocols/index.ts';
const SHARED_RUNNER = 'src/protocols/testing/every-folder/shard.ts';

/** Changes to these can affect any test: configuration, setup files and the shared tests' runner. */
const GLOBAL =
  /^(?!src\/|e2e\/|.*\.md$)|\/(seed-properties|reset-state)\.ts$|\/every-folder\/shard/;

const READS_FILES = /readFile|readdir|cpSync|spawn|execFile|import\.meta\.glob/;

/** A list of all protocols, or a packed link, which hides its protocol's name. */
const ANY_PROTOCOL = /import \{[^}]*\b(protocols|folders)\b[^}]*\}|#\/s\/\d/;

const isCode = (/** @type {string} */ path) => /\.(tsx?|mjs)$/.test(path);

const isTest = (/** @type {string} */ path) => /\.test\.tsx?$/.test(path);

const isShared = (/** @type {string} */ path) => path.includes('.shared.test.');

const protocolOf = (/** @type {string} */ path) =>
  /^src\/protocols\/(?!testing\/|families\/)([^/]+)\//.exec(path)?.[1];

/**
 * Returns the paths that a file imports, loads lazily, reads or runs. Types do not affect a test.
 * @param {string} path
 * @param {string} text
 */
const referencesOf = (path, text) =>
  [...text.replace(/^import type [^;]*;/gm, '').matchAll(/['"`]((?:\.\.?|src)\/[^'"`?\s]*)/g)].map(
    ([, target = '']) =>
      target.startsWith('.') ? posix.join(posix.dirname(path), target) : target,
  );

/**
 * Returns whether a file may read a path that it does not spell out: by its name, by a pattern or by
 * listing a folder.
 * @param {string} reader
 * @param {string} text
 * @param {string} path
 */
const mayRead = (reader, text, path) =>
  (!isCode(path) && text.includes(path.endsWith('.md') ? '.md' : posix.basename(path))) ||
  referencesOf(reader, text).some((target) => {
    const [start = '', ...rest] = target.replace(/^\.\/?$/, '').split(/\*+|\$\{[^}]*\}?/);
    const end = rest.at(-1) ?? '';
    return path.startsWith(start) && (end.includes('{') || path.endsWith(end));
  });

/**
 * Returns a function that adds to some paths all files that depend on them.
 * @param {Sources} sources
 * @returns {(paths: readonly string[]) => Set<string>}
 */
function createFollower(sources) {
  /** @type {Map<string, string[]>} */
  const dependents = new Map();
  // The registry loads every protocol, but a test uses only those that it asks for.
  for (const [path, text] of sources)
    for (const target of isCode(path) ? referencesOf(path, text) : [])
      if (path !== REGISTRY || protocolOf(target) === undefined)
        dependents.set(target, [...(dependents.get(target) ?? []), path]);
  return (paths) => {
    const found = new Set(paths);
    for (const path of found) for (const each of dependents.get(path) ?? []) found.add(each);
    return found;
  };
}

/**
 * Returns the code and data that may ask the registry for one of these protocols.
 * @param {readonly string[]} protocols
 * @param {Sources} sources
 */
function findUsers(protocols, sources) {
  if (protocols.length === 0) return [];
  const name = new RegExp(`(?<![\\w-])(${protocols.join('|')})(?![\\w-])`);
  return [...sources].flatMap(([path, text]) => {
    // Protocols reach each other only by importing.
    if (path === REGISTRY || (protocolOf(path) !== undefined && !isTest(path))) return [];
    const isForTests = isTest(path) || path.endsWith('.json');
    const code = isCode(path) ? text.replace(/^\s*(\/\/|\/?\*).*/gm, '') : text;
    return name.test(code) || (isForTests && ANY_PROTOCOL.test(code)) ? [path] : [];
  });
}

/**
 * Selects the unit tests that changes to these paths can affect. In doubt, it selects more.
 * @param {readonly string[]} changed paths from the repository's root, including deleted files
 * @param {Sources} sources
 * @returns {Selection | null} null if any test can be affected
 */
export function selectAffected(changed, sources) {
  if (changed.some((path) => GLOBAL.test(path))) return null;
  const follow = createFollower(sources);
  const readers = [...sources].filter(([path, text]) => isCode(path) && READS_FILES.test(text));
  const withReaders = (/** @type {readonly string[]} */ paths) => [
    ...paths,
    ...readers.flatMap(([reader, text]) =>
      paths.some((path) => mayRead(reader, text, path)) ? [reader] : [],
    ),
  ];
  const outside = changed.filter((path) => path.startsWith('src/') && !protocolOf(path));
  const isUnexplained = (/** @type {string} */ path) =>
    !isTest(path) &&
    !path.endsWith('.md') &&
    follow([path]).size === 1 &&
    !readers.some(([, text]) => text.includes(posix.basename(path)));
  if (outside.some(isUnexplained)) return null;

  const affected = follow([...changed, ...withReaders(outside.filter((path) => !isCode(path)))]);
  const protocols = [
    ...new Set([...affected].flatMap((path) => (isTest(path) ? [] : (protocolOf(path) ?? [])))),
  ].sort();
  const users = findUsers(protocols, sources);
  const reading = follow(withReaders([...changed, ...users.filter((path) => !isCode(path))]));
  const using = follow(users);
  const loading = follow([REGISTRY]);
  const tests = [...sources.keys()].filter((path) => isTest(path) && !path.includes('/shards/'));
  return {
    files: tests.filter(
      (path) =>
        !isShared(path) &&
        (affected.has(path) ||
          reading.has(path) ||
          users.includes(path) ||
          (using.has(path) && loading.has(path)) ||
          protocols.includes(protocolOf(path) ?? '') ||
          path.startsWith('src/architecture/')),
    ),
    protocols,
    shared: tests.filter(
      (path) => isShared(path) && (affected.has(path) || affected.has(SHARED_RUNNER)),
    ),
  };
}

/** Says what a selection runs and what it leaves out. */
export function describeSelection(/** @type {Selection | null} */ selection) {
  const omitted = 'Browser tests are left out; run them with: npm test -- end-to-end';
  if (selection === null)
    return `The change may affect any unit test, so all of them run.\n${omitted}`;
  const { files, protocols, shared } = selection;
  const counts = `Affected test files: ${files.length} ordinary, ${shared.length} shared.`;
  return `${counts} Affected protocols: ${protocols.join(', ') || 'none'}.\n${omitted}`;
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
