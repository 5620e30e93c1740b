// @vitest-environment happy-dom
import { expect, it } from 'vitest';
import { findPastedLink } from '../../scenario/links/pasted-link.ts';
import { parsePublicSiteAddress, shareUrl } from './public-site.ts';

it.each([
  ['example.org/quorate', 'https://example.org/quorate/'],
  [' https://example.org/a b/?present#/raft ', 'https://example.org/a%20b/'],
  ['http://lab-server:8080/index.html', 'http://lab-server:8080/index.html'],
  ['https://github.com/Name/quorate/tree/main', 'https://name.github.io/quorate/'],
  ['github.com/name/name.github.io.git', 'https://name.github.io/'],
  ...[
    'protocols/raft.html',
    'stories/raft/figure-8.html',
    'glossary/index.html#quorum',
    '%23/raft',
  ].map((page) => [`example.org/q/${page}`, 'https://example.org/q/']),
  ['example.org/protocols/index.html', 'https://example.org/protocols/index.html'],
  ...[
    'github.com/name',
    '',
    'my site',
    'javascript:alert(1)',
    'ftp://example.org',
    'me@example.org',
    'http://localhost:4173',
    '127.0.0.1:4173',
    'http://[::1]/',
  ].map((text) => [text, null]),
])('reads the site “%s” as %s', (typed, site) => expect(parsePublicSiteAddress(typed)).toBe(site));

it('moves only a local link to the public site, without Present', () => {
  const site = 'https://example.org/q/';
  expect(shareUrl('http://127.0.0.1:4173/?present&timestamps=vector#/raft', site)).toBe(
    `${site}?timestamps=vector#/raft`,
  );
  expect(shareUrl('https://example.com/#/raft', site)).toBe('https://example.com/#/raft');
});

it.each([
  ['<http://127.0.0.1:4173/#/raft/figure-8?t=1>.', '#/raft/figure-8?t=1'],
  ['file:///lecture.html?present#/paxos', '#/paxos'],
  [
    '<iframe src="https://example.org/?embed#/raft/free-play?t=1&amp;tab=states" title="x">',
    '#/raft/free-play?t=1&tab=states',
  ],
  ...[
    'Please open https://example.org/#/raft/figure-8 before Monday',
    'Task #2: https://example.org/#/raft/figure-8. Thanks',
    'See [this run](https://example.org/#/raft/figure-8) and/or the notes',
    'https://example.org/#/raft/figure-8 (week 3)',
    'https://example.org/%23/raft/figure-8 до понедельника',
    'Open https://example.org/#/raft/figure- > 8 by Monday',
    'https://example.org/#/raft/fig ure-8',
  ].map((text) => [text, '#/raft/figure-8']),
  [
    'https://courses.example.org/distributed-systems/quorate/#/raft/split-v ote',
    '#/raft/split-vote',
  ],
  ['transaction c1#1 and primary/backup', null],
])('finds in “%s” the link %s', (text, hash) => expect(findPastedLink(text)).toBe(hash));
