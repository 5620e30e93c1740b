import { describe, expect, it } from 'vitest';
import { normalizeLink } from '../scenario/links/link-text.ts';
import { packText } from '../scenario/links/pack-text.ts';
import { type LabLink, labAddress, readLabAddress } from './link.ts';

const source = "// Café ✓\nexport const a = '&?#';\n";

describe('a lab link', () => {
  it.each<LabLink>([
    { lab: 'abd' },
    { lab: 'abd', draftKey: 'abd.Week-1/2' },
    { lab: 'blank', source: '' },
    { lab: { markdown: '# Lab: Mine\n' }, source, run: '#/s/2/AbC-_?t=0.5&e=3' },
  ])('keeps its content, also after mail has damaged it: %j', (link) => {
    const hash = labAddress(link);
    expect(readLabAddress(hash)).toEqual(link);
    const mailed = `https://example.org/${hash.replaceAll('&', '&amp;')}).`;
    expect(readLabAddress(normalizeLink(mailed))).toEqual(link);
  });

  it('without a lab opens the list', () => {
    expect(readLabAddress('#/labs')).toBeNull();
  });

  it.each([
    [labAddress({ lab: 'abd', source }).slice(0, -5), /damaged or incomplete/],
    ['#/labs/abd?code=', /damaged or incomplete/],
    ['#/labs/1', /damaged or incomplete/],
    [`#/labs/2/${packText('# Lab: Mine')}`, /newer version/],
    [`#/labs/abd?code=1/${packText('x'.repeat(50_001))}`, /at most 50,000 characters of code/],
    [`#/labs/1/${packText('x'.repeat(1_000_000))}`, /exceeds the size limit/],
    [`#/labs/1/${'x'.repeat(140_000)}`, /at most 131,072 characters/],
  ])('is refused if it is damaged or too large: %#', (hash, message) => {
    expect(() => readLabAddress(hash)).toThrow(message);
  });
});
