import { spawnSync } from 'node:child_process';
import { existsSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { selectAffected } from './affected.mjs';
import { root, ToolingError } from './process.mjs';

const listFromGit = (/** @type {string[]} */ ...args) => {
  const { status, stdout, stderr } = spawnSync('git', args, { cwd: root, encoding: 'utf8' });
  if (status !== 0)
    throw new ToolingError(`git could not list the changes. ${stderr ?? ''}`.trim());
  return stdout.split('\0').filter(Boolean);
};

/**
 * Selects the tests that the differences between a commit and the working tree can affect.
 * @param {string} commit
 * @throws {ToolingError} if git is missing or does not know the commit
 */
export function selectChangedSince(commit) {
  const added = listFromGit('ls-files', '-z', '--others', '--exclude-standard');
  const edited = listFromGit(
    'diff',
    '-z',
    '--name-only',
    '--no-renames',
    '--end-of-options',
    commit,
    '--',
  );
  const sources = [...listFromGit('ls-files', '-z'), ...added]
    .filter((path) => path.startsWith('src/') && existsSync(join(root, path)))
    .map((path) => /** @type {const} */ ([path, readFileSync(join(root, path), 'utf8')]));
  return selectAffected([...edited, ...added], new Map(sources));
}
