import { expect, it } from 'vitest';
import { embedCode } from './embed-code.ts';

it('shows the same moment, embedded', () => {
  expect(embedCode('https://example.org/q/?present#/raft/figure-8?t=1.2', 'Figure 8')).toContain(
    'src="https://example.org/q/?embed#/raft/figure-8?t=1.2" title="Figure 8"',
  );
});

it('has a script only for reveal.js', () => {
  expect(embedCode('https://example.org/#/raft', 'Raft')).not.toContain('onload');
  expect(embedCode('https://example.org/#/raft', 'Raft', true)).toContain('onload');
});

it('escapes the title attribute', () => {
  expect(embedCode('https://example.org/#/raft', '"><script>')).toContain(
    'title="&quot;>&lt;script>"',
  );
});
