import { expect, it } from 'vitest';
import { parseCourse } from '../../course/course-text.ts';
import { readView } from '../../scenario/links/view.ts';
import samples from '../../scenario/pins/stored-formats.json' with { type: 'json' };
import { runCommand } from './testing/command.ts';

it('reads whether a stored link, slide or embed has its code open', () => {
  const [slide] = parseCourse(samples.codeOpenLecture.text).units.flatMap(({ blocks }) => blocks);
  const embedded = /#[^"]*/.exec(samples.codeOpenEmbed.text)![0].replaceAll('&amp;', '&');
  const links = [samples.codeOpenLink.text, samples.codeClosedLink.text, slide.link, embedded];
  expect(links.map((link) => readView(link).editor)).toEqual(['open', 'closed', 'open', 'open']);
});

it('replays a link in which the user sent an event to a machine', async () => {
  const { fingerprint, text } = samples.sentEventLink;
  expect((await runCommand(`story ${text}`)).output).toContain('n1 local CONNECT');
  const { output } = await runCommand(`sim ${text} --json --until 2s`);
  expect(JSON.parse(output).fingerprint).toBe(fingerprint);
});
