import { readFileSync } from 'node:fs';
import { dirname, resolve } from 'node:path';
import { parseSync } from 'vite';

/** One export of a module. */
export interface ExportedName {
  readonly name: string;
  readonly isType: boolean;
  /** The file that it is re-exported from and its name there, or null if it is declared here. */
  readonly from: { readonly file: string; readonly name: string } | null;
}

const parse = (file: string) => parseSync(file, readFileSync(file, 'utf8'));

/** Lists a module's exported values and types, and with `followsStars` those of `export *`. */
export const exportsOf = (file: string, followsStars = true): readonly ExportedName[] =>
  parse(file)
    .module.staticExports.flatMap(({ entries }) => entries)
    .flatMap(({ exportName: { name }, importName, isType, moduleRequest }) => {
      const source = moduleRequest && resolve(dirname(file), moduleRequest.value);
      if (name === null) return source !== null && followsStars ? exportsOf(source) : [];
      const from = source === null ? null : { file: source, name: importName.name ?? name };
      return [{ name, isType, from }];
    });

/** Returns the docstring of an export's declaration, or null if it has none. */
export const docstringOf = (file: string, name: string): string | null => {
  const from = exportsOf(file).find((each) => each.name === name)?.from;
  if (from) return docstringOf(from.file, from.name);
  const { comments, module } = parse(file);
  const { start } =
    module.staticExports.find(({ entries }) =>
      entries.some(({ exportName }) => exportName.name === name),
    ) ?? {};
  const comment = comments.find(({ end }) => end + 1 === start);
  return comment?.type === 'Block' && comment.value.startsWith('*') ? comment.value : null;
};
