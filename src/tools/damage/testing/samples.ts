import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';

const SOURCE = join(import.meta.dirname, '../../..');
const LITERAL = /'(?:[^'\\\n]|\\.)*'|`(?:[^`\\]|\\[\s\S])*`/g;
const LIST = /\[\s*(?:'(?:[^'\\\n]|\\.)*',?\s*){2,}\]/g;
const ESCAPES: Readonly<Record<string, string>> = { n: '\n', r: '\r', t: '\t' };

const unquote = (literal: string): string =>
  literal
    .slice(1, -1)
    .replace(/\\u([\da-f]{4})|\\(.)/gis, (_, code, letter) =>
      code ? String.fromCharCode(Number.parseInt(code, 16)) : (ESCAPES[letter] ?? letter),
    );

const textsIn = (path: string): readonly string[] => {
  const text = readFileSync(path, 'utf8');
  if (/\.tsx?$/.test(path))
    return [
      ...(text.match(LITERAL) ?? []).filter((each) => !each.includes('${')).map(unquote),
      ...(text.match(LIST) ?? []).map((list) =>
        (list.match(LITERAL) ?? []).map(unquote).join('\n'),
      ),
    ];
  // A release's pin holds many files, by name.
  if (/files-\w+\.json$/.test(path)) return Object.values(JSON.parse(text));
  const blocks = [...text.matchAll(/^(`{3,}).*\n([\s\S]*?)^\1$/gm)].map(([, , body = '']) => body);
  return [text, ...blocks, ...(text.match(/#\/[^\s"'`<>)\\]+/g) ?? [])];
};

/** The folder of the files that released versions wrote. */
export const RELEASED = 'tools/compatibility/released';

/** Returns the texts of a shape in some folders under `src`: whole files, fenced blocks and tests' string literals. */
export const collectSamples = (folders: readonly string[], shape = /\S/): readonly string[] => {
  const paths = folders
    .map((each) => join(SOURCE, each))
    .flatMap((folder) =>
      readdirSync(folder, { recursive: true, encoding: 'utf8' })
        .filter(
          (name) =>
            !name.includes('generated') && /\.(?:test\.tsx?|md|txt|story|json|csv)$/.test(name),
        )
        .sort()
        .map((name) => join(folder, name)),
    );
  return [...new Set(paths.flatMap(textsIn))].filter(
    (text) => typeof text === 'string' && text.length < 10_000 && shape.test(text),
  );
};
