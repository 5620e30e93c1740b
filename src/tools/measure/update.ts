import { existsSync, mkdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { CatalogueProtocol } from '../../protocols/catalogue-entry.ts';
import { loadProtocol } from '../../protocols/index.ts';
import type { PinnedProtocol } from '../../scenario/pins/fingerprints.ts';
import { type Pins, pinsOf } from '../../scenario/pins/verdicts.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { buildEntry } from '../catalogue/entry.ts';
import { generatedFolderOf } from '../tooling/generated.mjs';
import { type Items, listChanges } from './changes.ts';
import { measureCounterexamples } from './counterexamples.ts';
import { formatJson } from './format-json.ts';
import type { GeneratedFileKind, MeasureTask } from './parts.ts';

/** Measures a protocol, writes one part into its folder and returns a line for each change. */
type Update = (protocol: Protocol, folder: string) => Promise<readonly string[]>;

/** A generated JSON file. */
interface JsonFile<Content> {
  readonly name: string;
  readonly measure: (protocol: Protocol) => Content | Promise<Content>;
  /** Names the parts of the content that changes are listed by. */
  readonly itemise: (id: string, content: Content) => readonly (readonly [string, unknown])[];
  readonly isOneLine?: Parameters<typeof formatJson>[1];
}

const updateJson =
  <Content extends object>({ isOneLine, itemise, measure, name }: JsonFile<Content>): Update =>
  async (protocol, folder) => {
    const itemsOf = (text: string): Items =>
      new Map(
        itemise(protocol.id, JSON.parse(text)).map(([item, value]) => [
          item,
          JSON.stringify(value),
        ]),
      );
    const file = join(folder, name);
    const text = formatJson(await measure(protocol), isOneLine);
    let before: Items = new Map();
    try {
      if (existsSync(file)) before = itemsOf(readFileSync(file, 'utf8'));
    } catch {
      // A damaged file, such as one with a merge conflict, is replaced like a missing one.
    }
    mkdirSync(folder, { recursive: true });
    // Another thread may be importing the file, so it is replaced in one step.
    writeFileSync(`${file}.tmp`, text);
    renameSync(`${file}.tmp`, file);
    return listChanges(before, itemsOf(text));
  };

const itemisePins = (
  id: string,
  { stories, withoutRule }: PinnedProtocol<unknown>,
  suffix = '',
) => [
  ...Object.entries(stories).map(([story, pin]) => [`${id}/${story}${suffix}`, pin] as const),
  ...Object.entries(withoutRule).map(
    ([rule, pin]) => [`${id} without ${rule}${suffix}`, pin] as const,
  ),
];

/** The code that writes each part. */
export const updates: Readonly<Record<GeneratedFileKind, Update>> = {
  catalogue: updateJson<CatalogueProtocol>({
    name: 'catalogue.json',
    measure: buildEntry,
    itemise: (id, { scenarios, ...members }) => [
      ...Object.entries(members).map(
        ([name, value]) => [`${id} ${name} (catalogue)`, value] as const,
      ),
      [`${id} order of stories (catalogue)`, scenarios.map((story) => story.id)],
      ...scenarios.map((story) => [`${id}/${story.id} (catalogue)`, story] as const),
    ],
    isOneLine: (path) =>
      path.at(-2) === 'captions' || ['thumbnail', 'example'].includes(path.at(-1) ?? ''),
  }),
  counterexamples: updateJson({
    name: 'counterexamples.json',
    measure: measureCounterexamples,
    itemise: (_, rules) =>
      Object.entries(rules).map(([rule, entry]) => [`${rule} (counterexample)`, entry]),
  }),
  pins: updateJson<Pins>({
    name: 'pins.json',
    measure: pinsOf,
    itemise: (id, pins) => [
      ...itemisePins(id, pins),
      ...itemisePins(id, pins.verdicts, ' (verdicts)'),
    ],
  }),
};

/** Rewrites one part of a built-in protocol and returns a line for each change. */
export const updateFiles = async ({ id, part }: MeasureTask): Promise<readonly string[]> => {
  const protocol = await loadProtocol(id);
  if (protocol === null) throw new Error(`There is no protocol ${id}.`);
  return updates[part](protocol, generatedFolderOf(id));
};
