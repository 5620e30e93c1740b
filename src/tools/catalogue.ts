import { createHash } from 'node:crypto';
import {
  existsSync,
  mkdirSync,
  readdirSync,
  readFileSync,
  renameSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { exitOnOutputError } from '../cli/standard-output.ts';
import type { CatalogueProtocol } from '../protocols/catalogue-entry.ts';
import { protocols } from '../protocols/index.ts';
import { buildEntry } from './catalogue/entry.ts';
import { root } from './tooling/process.mjs';

exitOnOutputError();

/*
 * Prints catalogue entries as JSON. `catalogue.ts PART PARTS` handles one shard of the protocols.
 * Entries are cached by a hash of their sources.
 */
const cache = join(root, '.cache', 'catalogue');
const [part = 0, parts = 1] = process.argv.slice(2).map(Number);

const textsBelow = (folder: string): readonly string[] =>
  readdirSync(join(root, folder), { recursive: true, encoding: 'utf8' })
    .filter((file) => /\.(?:tsx?|json)$/.test(file) && !/\.test\.tsx?$/.test(file))
    .sort()
    .map((file) => `${file}\n${readFileSync(join(root, folder, file), 'utf8')}`);

const shared = ['src/sim', 'src/kit', 'src/check', 'src/scenario', 'src/tools/catalogue'];
const sharedTexts = shared.flatMap(textsBelow);

const known = async (id: string, load: (typeof protocols)[number]['load']) => {
  const hash = createHash('sha256');
  for (const text of [...sharedTexts, ...textsBelow(`src/protocols/${id}`)]) hash.update(text);
  const file = join(cache, `${id}-${hash.digest('hex').slice(0, 32)}.json`);
  if (existsSync(file)) return JSON.parse(readFileSync(file, 'utf8')) as CatalogueProtocol; // written by the code below
  const entry = await buildEntry(await load());
  mkdirSync(cache, { recursive: true });
  // Write atomically, because other processes may be reading.
  const unfinished = `${file}.${process.pid}`;
  writeFileSync(unfinished, JSON.stringify(entry));
  renameSync(unfinished, file);
  return entry;
};

const entries: CatalogueProtocol[] = [];
for (const [place, { id, load }] of protocols.entries())
  if (place % parts === part) entries.push(await known(id, load));
process.stdout.write(JSON.stringify(entries));
