import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, it } from 'vitest';
import { temporaryFolder } from '../testing/temporary-folder.ts';
import { writeFolder } from './write-folder.ts';

const build = (folder: string, files: Record<string, string>) =>
  writeFolder(folder, new Map(Object.entries(files)));
const contents = (folder: string) =>
  Object.fromEntries(
    readdirSync(folder)
      .filter((name) => !name.startsWith('.'))
      .map((name) => [name, readFileSync(join(folder, name), 'utf8')]),
  );

it('replaces and removes only unmodified files of the previous build', () => {
  const folder = temporaryFolder({ 'notes.txt': 'mine' });
  build(folder, { 'index.html': '1', 'old.js': '1', 'edited.js': '1' });
  writeFileSync(join(folder, 'edited.js'), 'mine');
  build(folder, { 'index.html': '2' });
  expect(contents(folder)).toEqual({ 'index.html': '2', 'notes.txt': 'mine', 'edited.js': 'mine' });
});

it("writes nothing if a user's file is in the way", () => {
  const folder = temporaryFolder({ 'index.html': 'mine' });
  expect(() => build(folder, { 'app.js': '1', 'index.html': '1' })).toThrow(
    /overwrite your file .*index\.html/,
  );
  expect(contents(folder)).toEqual({ 'index.html': 'mine' });
});

it('can be repeated with other files after a write has failed midway', () => {
  const folder = temporaryFolder({});
  build(folder, { 'index.html': '1' });
  // The first of these two files stands where the second needs a folder.
  expect(() => build(folder, { 'index.html': '2', a: '2', 'a/b.js': '2' })).toThrow(
    /b\.js was not written/,
  );
  expect(contents(folder)).toEqual({ 'index.html': '2', a: '2' });
  build(folder, { 'index.html': '3' });
  expect(contents(folder)).toEqual({ 'index.html': '3' });
});

it('replaces the files of a build that recorded one hash for each', () => {
  const manifest = JSON.stringify({ 'index.html': '6b86b273ff34fce1' });
  const folder = temporaryFolder({ 'index.html': '1', '.quorate-build.json': manifest });
  build(folder, { 'index.html': '2' });
  expect(contents(folder)).toEqual({ 'index.html': '2' });
});
