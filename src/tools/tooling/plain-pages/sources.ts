import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { parseChapter } from '../../../course/chapters/chapter.ts';
import { textIds } from '../../../course/chapters/library.ts';
import type { RevisionSheet } from '../../../course/sheets/sheet.ts';
import type { CatalogueProtocol } from '../../../protocols/catalogue-entry.ts';
import { type GlossaryEntry, listEntries } from '../../../scenario/glossary-entries.ts';
import type { Rule } from '../../../sim/protocol/paper.ts';
import { generatedFolderOf } from '../generated.mjs';
import { readListings } from '../listings.ts';
import { root } from '../process.mjs';
import { readSheets } from '../sheets.ts';

/** A protocol's catalogue entry with only its captioned stories, its rules and sheet, and the HTML of its figure and its listing. */
export interface ProtocolSource extends CatalogueProtocol {
  readonly rules: readonly Rule[];
  readonly sheet: RevisionSheet | undefined;
  readonly figure: string;
  readonly listing: string;
}

/** A built-in chapter with its drawings, and the library stories that it shows or links to, as `PROTOCOL/STORY`. */
export interface ChapterSource extends ReturnType<typeof parseChapter> {
  readonly id: string;
  readonly stills: readonly string[];
  readonly stories: readonly string[];
}

/** Everything that the plain pages are made of. */
export interface PlainPageSources {
  readonly protocols: readonly ProtocolSource[];
  readonly chapters: readonly ChapterSource[];
  readonly terms: readonly GlossaryEntry[];
}

/** Reads a file by its path under `src`. */
export const readSource = (path: string): string => readFileSync(join(root, 'src', path), 'utf8');

const readChapter = (id: string): ChapterSource => {
  const text = readSource(`course/chapters/texts/${id}.md`);
  return {
    ...parseChapter(text),
    id,
    stills: readSource(`course/chapters/stills/${id}.txt`).split('\n'),
    stories: text.match(/(?<=```figure |#\/)[\w-]+\/[\w-]+/g) ?? [],
  };
};

/** Reads the chapters, and every built-in protocol that has stills. */
export const readSources = async (): Promise<PlainPageSources> => {
  const listings = await readListings();
  const sheets = readSheets();
  const protocols = readdirSync(join(root, 'src/protocols')).flatMap((id): ProtocolSource[] => {
    const folder = generatedFolderOf(id);
    if (!existsSync(join(folder, 'stills.txt'))) return [];
    const read = (name: string): string => readFileSync(join(folder, name), 'utf8');
    const [figure = '', listing = ''] = read('stills.txt').split('\n');
    const entry: CatalogueProtocol = JSON.parse(read('catalogue.json'));
    const scenarios = entry.scenarios.filter(({ captions }) => captions.length > 0);
    const rules = listings.find(({ protocol }) => protocol === id)?.rules ?? [];
    return [{ ...entry, scenarios, rules, sheet: sheets.get(id), figure, listing }];
  });
  const terms = listEntries(protocols).toSorted((a, b) => a.term.localeCompare(b.term, 'en'));
  return { protocols, chapters: textIds.map(readChapter), terms };
};
