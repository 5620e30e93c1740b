import { Marked } from 'marked';
import type { ChapterPart } from '../../../course/chapters/chapter.ts';
import { escapeHtml } from '../../../course/export/escape-html.ts';
import { plainPaths } from '../../../scenario/links/plain-paths.ts';
import { link, listSection, liveLink, type PlainPage } from './plain-page.ts';
import type { PlainPageSources } from './sources.ts';

/** Only the built-in chapters are written, so their Markdown is trusted. */
const markdown = new Marked({
  walkTokens: (token) => {
    if (token.type === 'link' && token.href.startsWith('#/')) token.href = `/${token.href}`;
  },
});
const inline = (text: string): string => markdown.parseInline(text, { async: false });

/** `stills` holds the drawing of each figure and listing, in order. */
const renderPart = (part: ChapterPart, stills: string[], address: string): string => {
  switch (part.kind) {
    case 'text':
      return markdown.parse(part.token.raw, { async: false });
    case 'section':
      return `<h2 id="${part.anchor}">${inline(part.title)}</h2>`;
    case 'figure':
      return `<figure>${stills.shift()}<figcaption>${inline(part.caption)}</figcaption></figure>`;
    case 'algorithm':
      return stills.shift() ?? '';
    case 'question':
      return `<p><b>Check yourself.</b> ${inline(part.question)}</p>${part.options.map(({ feedback, isCorrect, text }) => `<details><summary>${inline(text)}</summary>${isCorrect ? 'Correct.' : 'Not quite.'} ${inline(feedback)}</details>`).join('')}`;
    case 'explain':
      return `<p><b>Explain.</b> ${inline(part.question)}</p><details><summary>Show a model answer</summary>${inline(part.answer)}</details>`;
    case 'widget':
      return `<p><a href="/${address}">The interactive chapter has an experiment here.</a></p>`;
  }
};

/** Returns a page for each built-in chapter. */
export const chapterPages = ({ chapters, protocols }: PlainPageSources): readonly PlainPage[] =>
  chapters.map(({ id, parts, stills: [...stills], stories, summary, title }) => {
    const address = `#/chapter/${id}`;
    const storyLinks = protocols.flatMap((protocol) =>
      protocol.scenarios
        .filter((story) => stories.includes(`${protocol.id}/${story.id}`))
        .map(
          (story) =>
            `${link(plainPaths.protocol(protocol.id), protocol.title)}: ${link(plainPaths.story(protocol.id, story.id), story.title)}`,
        ),
    );
    return {
      path: plainPaths.chapter(id),
      title,
      summary,
      main: [
        `<h1>${escapeHtml(title)}</h1>`,
        liveLink(address, 'Read this chapter with live figures'),
        ...parts.map((part) => renderPart(part, stills, address)),
        listSection('Stories in this chapter', storyLinks),
      ].join('\n'),
      navigation: `Chapters: ${chapters.map((each) => link(plainPaths.chapter(each.id), each.title)).join(' · ')}`,
    };
  });
