// Release 1.6.0 wrote these addresses and files. Never regenerate them.
import { expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { decodeLink } from '../../scenario/links/link.ts';
import { resolveLink } from '../../scenario/links/resolve-link.ts';
import { readView } from '../../scenario/links/view.ts';
import { runCommand } from './testing/command.ts';
import { pinsOfLink } from './testing/run-pin.ts';

const OTHER_RUN =
  '#/two-phase-commit/b/2/zQNs7ZZBDoIwEEWvwgVIbGkU3Zq49gIsoGmjkRSCJiwMd_dPS4AGq-LKhdsm0M78P_P-wF7b_gIwkaceIAYNoHnJz2SSq1QGiQZae1qCtnGNUKBiFxUmuh4apaLarSwnsOCDwsJX2EMp1TY5IDx9QO6hByO62bf9XTYdbxBcBBAsA-e0nSbnmTdinuxsxdmWQ7dAGfP5nxvBhhnXDA3BjqTX7t7Zm3oHIIhFeVlGJokupmoJyRgP2xT6CsM5e9DfLb_oFiEYT4NlvAIYqrEAI1qOFJPAWrbAU3hai2WCK6sCIRObnB5Kv3uyyrDozW3vQqVLexpaqqZGLKAGK6b0hos8VSnja504c-OPsA1iA-8e?t=2&open=details&node=n3';
const BAD_NETWORK =
  '#/raft/s/2/OGudwxcxbkWpqQoFkDIHEkMmRriiCKUuBDkOScAYbD_BqhcSmDiDBFYz4_AiomRCKoOAhgFbi-WpqXnBID2QyIQVPca1aKFIyAqq5xlgwKC6wMTQzMTc1BynC8BFDqh4BPqxGORdWKOSNGOIDytgu7Eo0QVU76AmNWDQYSQpcLMIEoBpwJQTAEo4YGOB1aQxMNcB9dYCAA?t=4.164757&open=messages';

it('opens a run that a server cannot tell from its parent, with the way back', async () => {
  const { tree } = await resolveLink(decodeLink(OTHER_RUN), loadProtocol);
  expect(tree.branches[tree.current]).toMatchObject({
    parent: 0,
    twin: { observer: 'n3', atMicros: 2_000_000 },
  });
  expect(readView(OTHER_RUN)).toMatchObject({ drawers: ['details'], node: 'n3' });
  expect(await pinsOfLink(OTHER_RUN)).toBe('a-SG a7d07ff643ecc45b 271db74d3fe95731');
});

it('opens a run whose network is lossy, healed and then slow, beside its diagram', async () => {
  expect(readView(BAD_NETWORK).drawers).toEqual(['messages']);
  expect(await pinsOfLink(BAD_NETWORK)).toBe('cM2v adc2306e66c0fc68 5670e1d6f14ac7ae');
});

it('runs a story with a bad network between the servers', async () => {
  const story =
    '# A bad network (ends 3 s)\non raft\n500 ms link servers loss 30%\n1 s c1 put x=1\n1.5 s heal fully\n2 s link servers extra-delay 200 ms\n';
  const { output } = await runCommand('sim story.txt --json', { 'story.txt': story });
  expect(JSON.parse(output).fingerprint).toBe('6053875a0d7b2495');
});
