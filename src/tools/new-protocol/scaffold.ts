import { existsSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { titleFromId } from '../../kit/protocol/defaults.ts';

/** The ID of the template for new protocols. */
const template = 'failure-detector';

const templateOf = (root: string): string => join(root, 'src', 'tools', 'protocol-template');

const folderOf = (root: string, name: string): string => join(root, 'src', 'protocols', name);

/** Converts `my-protocol` to `MyProtocol`. */
const inPascalCase = (name: string): string =>
  name.replace(/(?:^|-)(\w)/g, (_, letter: string) => letter.toUpperCase());

/** Converts `my-protocol` to `myProtocol`. */
const inCamelCase = (name: string): string =>
  name.replace(/-(\w)/g, (_, c: string) => c.toUpperCase());

/** Substitutes the new protocol's name in a template file's text or path. */
export const renamed = (text: string, name: string): string =>
  text
    .replaceAll('../../protocols/', '../')
    .replaceAll(template, name)
    .replaceAll(inCamelCase(template), inCamelCase(name))
    .replaceAll(inPascalCase(template), inPascalCase(name))
    .replace(new RegExp(`${titleFromId(template)}\\b`, 'g'), titleFromId(name));

const reserved =
  'await break case catch class const continue debugger default delete do else enum export extends false finally for function if implements import in instanceof interface let new null package private protected public return static super switch this throw true try typeof var void while with yield'.split(
    ' ',
  );

/** Lists the template's files, relative to its folder. */
const filesOf = (root: string): readonly string[] =>
  readdirSync(templateOf(root), { recursive: true, withFileTypes: true })
    .filter((entry) => entry.isFile() && entry.name !== 'pins.json')
    .map((entry) => join(entry.parentPath, entry.name).slice(templateOf(root).length + 1))
    .toSorted();

/** Returns the identifiers and file names that the template uses. */
const namesIn = (root: string): ReadonlySet<string> =>
  new Set(
    filesOf(root).flatMap((file) => {
      if (!file.endsWith('.ts')) return [];
      const text = readFileSync(join(templateOf(root), file), 'utf8');
      const declared = text.matchAll(/\b(?:const|type|interface) (\w+)/g);
      const imported = text.matchAll(/\bimport (?:type )?\{([^}]*)\}/g);
      return [
        file.replace(/\..*/, ''),
        ...[...declared].map(([, word = '']) => word),
        ...[...imported].flatMap(([, words = '']) => words.match(/\w+/g) ?? []),
      ];
    }),
  );

/** Returns an error message if the name cannot be used, and null otherwise. */
export const nameProblem = (root: string, name: string): string | null => {
  if (!/^[a-z][a-z0-9]*(-[a-z][a-z0-9]*)*$/.test(name)) {
    return `${JSON.stringify(name)} is not a protocol ID. Use lower-case letters and digits, with hyphens between words: two-phase-commit.`;
  }
  if (existsSync(folderOf(root, name)) || existsSync(`${folderOf(root, name)}.ts`)) {
    return `src/protocols already contains ${name}. Choose another name, or delete that first.`;
  }
  const taken = namesIn(root);
  if (
    [name, inCamelCase(name), inPascalCase(name)].some((each) => taken.has(each)) ||
    reserved.includes(name)
  ) {
    return `The template uses the word ${name} for something else. Choose another name, such as ${name}-protocol.`;
  }
  return null;
};

/** The end of the registry's list, where the new entry is inserted. */
const endOfList = '\n];\n';

/** Copies the template under a new name and registers it in the list of protocols. */
export const scaffold = (root: string, name: string): void => {
  for (const file of filesOf(root)) {
    const text = readFileSync(join(templateOf(root), file), 'utf8');
    const path = join(folderOf(root, name), renamed(file, name));
    mkdirSync(dirname(path), { recursive: true });
    writeFileSync(path, renamed(text, name));
  }
  const list = join(root, 'src', 'protocols', 'index.ts');
  const line = `\n  {
    id: '${name}',
    title: '${titleFromId(name)}',
    load: async () => (await import('./${name}/index.ts')).${inCamelCase(name)},
  },`;
  writeFileSync(list, readFileSync(list, 'utf8').replace(endOfList, `${line}${endOfList}`));
};
