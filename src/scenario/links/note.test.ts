import { expect, it } from 'vitest';
import { normalizeLink } from './link-text.ts';
import { countExcess, packNote, unpackNote } from './note.ts';
import { packText } from './pack-text.ts';
import { unpackText } from './payload.ts';
import { readView, withView } from './view.ts';

const send = (text) =>
  unpackNote(
    readView(normalizeLink(`(${withView('#/raft?t=1', { note: packNote(text) })}).`)).note,
  );

it.each([
  'Why did n4 win?',
  '<b>x</b> & [a link](#/raft) 100%',
  `"Safe", or ‘live’? It's \\ both`,
  '👩‍💻 🎉',
  'למה n4 ניצח?',
  '为什么，n4 赢了？',
  '🎉'.repeat(140),
])('carries the note %s unchanged', (text) => expect(send(text)).toBe(text));

it('makes one line of a note, and none of a blank one', () => {
  expect(send(' one\n\ttwo\u202ethree ')).toBe('one two three');
  expect(packNote(' \n')).toBeUndefined();
});

it('cuts a long note between characters, and shows that it has', () => {
  const long = '🎉'.repeat(150);
  expect(countExcess(long)).toBe(10);
  for (const text of [send(long), unpackNote(packText(long))])
    expect(text).toBe(`${'🎉'.repeat(139)}…`);
});

it('restores the final underscores that Markdown leaves out of any payload, and nothing else', () => {
  const texts = Array.from({ length: 3_000 }, (_, week) =>
    Array.from({ length: 30 }, (_, item) => (week * item * 7_919) % 1_009).join(),
  );
  const cut = texts.filter((text) => packText(text).endsWith('_'));
  expect(cut.length).toBeGreaterThan(10);
  for (const text of cut) {
    expect(unpackText(packText(text).replace(/_+$/, ''))).toEqual({ kind: 'text', text });
    expect(unpackText(packText(text).slice(0, -5)).kind).not.toBe('text');
  }
});
