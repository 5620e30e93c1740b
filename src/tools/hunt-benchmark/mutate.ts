import {
  cpSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  rmSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { fileURLToPath, pathToFileURL } from 'node:url';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { ReintroducedBug } from './mutants.ts';

const SOURCES = fileURLToPath(new URL('../..', import.meta.url));

const protocolIdOf = ({ id }: ReintroducedBug): string => id.slice(0, id.indexOf('/'));

/** Returns the file that a mutant changes and its new text. Throws unless it applies exactly once. */
export const mutateSource = (
  mutant: ReintroducedBug,
): { readonly file: string; readonly text: string } => {
  const folder = join('protocols', protocolIdOf(mutant));
  const declaration = new RegExp(`\\bconst ${mutant.constant}\\b`, 'g');
  const matches = readdirSync(join(SOURCES, folder), { recursive: true, encoding: 'utf8' })
    .map((file) => join(folder, file))
    .filter((file) => /(?<!\.test)\.ts$/.test(file))
    .flatMap((file) => {
      const text = readFileSync(join(SOURCES, file), 'utf8');
      return [...text.matchAll(declaration)].map(() => ({ file, text }));
    });
  const [match] = matches;
  if (match === undefined || matches.length > 1) {
    throw new Error(
      `Mutant ${mutant.id} needs one "const ${mutant.constant}" but found ${matches.length}. Update its entry in mutants.ts.`,
    );
  }
  // The original initialiser goes to an unused name, so there is no need to find where it ends.
  const replacement = `const ${mutant.constant} = ${mutant.value}, replacedByMutant`;
  return { file: match.file, text: match.text.replace(declaration, () => replacement) };
};

/** Loads a protocol with a past bug from a temporary copy of its folder. The engine is shared. */
export const loadMutant = async (mutant: ReintroducedBug): Promise<Protocol> => {
  const id = protocolIdOf(mutant);
  const { file, text } = mutateSource(mutant);
  const cache = join(SOURCES, '..', '.cache');
  mkdirSync(cache, { recursive: true });
  const copy = mkdtempSync(join(cache, 'mutant-'));
  try {
    const folder = join(copy, 'protocols', id);
    cpSync(join(SOURCES, 'protocols', id), folder, { recursive: true });
    const others = readdirSync(join(SOURCES, 'protocols'), { withFileTypes: true })
      .filter((entry) => entry.isDirectory() && entry.name !== id)
      .map(({ name }) => join('protocols', name));
    for (const shared of ['kit', 'sim', ...others])
      symlinkSync(join(SOURCES, shared), join(copy, shared), 'junction');
    writeFileSync(join(copy, file), text);
    const exports: Record<string, Protocol> = await import(
      pathToFileURL(join(folder, 'index.ts')).href
    );
    const protocol = Object.values(exports).find((each) => each.id === id);
    if (protocol === undefined) throw new Error(`${id}/index.ts does not export its protocol.`);
    return protocol;
  } finally {
    rmSync(copy, { recursive: true, force: true });
  }
};
