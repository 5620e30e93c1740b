import { expect, it } from 'vitest';
import { gossip } from '../protocols/gossip/index.ts';
import { sendToAll } from '../protocols/send-to-all/index.ts';
import { storyRun } from '../protocols/testing/scenario-runs.ts';
import { crossingNotices } from './crossing-notices.ts';

it.each([
  ['isolate n1', 1],
  ['isolate n3', 0],
])('delivers a duplicate from n1 to n2 after "%s", with %i warnings', (fault, count) => {
  const { operations, scenario } = storyRun(
    sendToAll,
    `# (ends 2 s)\nwith nodes 3, latency 10 ms\n1 s ${fault}\n1.01 s c1 put x=1 to n1\n1.023 s duplicate n1>n2#1\n1.5 s c2 get x to n2`,
  );
  expect(operations.at(-1)?.result).toMatchObject({ value: '1' });
  expect(crossingNotices(sendToAll, scenario)).toHaveLength(count);
});

it.each([
  ['1.023 s deliver n1>n2#1', /delivers a message from n1 to n2 on a cut link/],
  ['1.023 s deliver n1>n3#1', /^$/],
])('warns of "%s" only on a cut link', (line, notice) => {
  const { scenario } = storyRun(
    sendToAll,
    `# (ends 2 s)\nwith nodes 3, latency 10 ms\n1 s cut n1>n2\n1.01 s c1 put x=1 to n1\n${line}`,
  );
  expect(crossingNotices(sendToAll, scenario).join()).toMatch(notice);
});

it.each([
  ['2 s add n5', /adds n5 while links are cut/],
  ['2 s add n5, partition n1 n2 n5 | n3 n4', /^$/],
  ['1.5 s heal\n2 s add n5', /^$/],
])('warns of "%s" only if the new server joins both sides', (lines, notice) => {
  const { scenario } = storyRun(
    gossip,
    `# (ends 3 s)\nwith nodes 4\n1 s partition n1 n2 | n3 n4\n${lines}`,
  );
  expect(crossingNotices(gossip, scenario).join()).toMatch(notice);
});
