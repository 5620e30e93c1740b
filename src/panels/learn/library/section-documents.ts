import { sheets } from 'virtual:sheets';
import { answerOf, type ChapterPart, parseChapter } from '../../../course/chapters/chapter.ts';
import { headingAnchor, helpPageNameOf } from '../help/markdown.ts';
import { helpPages } from '../help/pages.ts';
import { chapterTexts } from './activity-documents.ts';
import type { SearchDocument, SearchPassage } from './search-documents.ts';
import { sectionTopicsOf } from './section-topics.ts';

/**
 * The score factor for a section of Help, so that a passing mention there ranks below a run or a chapter on the same
 * topic.
 */
const HELP_WEIGHT = 0.7;

/** The titles of the sections that are not indexed. They contain many of a topic's words, but explain none of them. */
const UNLISTED_SECTIONS = ['References', 'Sources', 'Tests', 'Reference values'];

/** Matches a paragraph that cites sources, or says how a story departs from them. Such paragraphs are not indexed. */
const CITATION = /^(?:Sources?|Simplified):|\bchecked against\b/;

/**
 * Matches a list of six or more IDs in backticks. Such lists are not indexed, because they match many queries and
 * explain nothing.
 */
const ID_LIST = /(?:`[\w-]+`(?:, | and )){5,}`[\w-]+`/g;

/** Matches a Markdown table's heading row, which is not indexed because it answers no query. */
const TABLE_HEADING = /^\|.*\n\|[-:| ]+$/gm;

/** Matches an italic sentence at the start of a section that says who should read the section. It is not indexed. */
const READING_ADVICE = /^_[^_\n]*this section[^_\n]*\._ /i;

/** Matches a "Try it." paragraph. It is not indexed, because it makes no sense without the figure above it. */
const INSTRUCTION = /^Try it\./;

const CODE_BLOCK = /^(`{3,}|~{3,}).*?^\1$/gms;

const plainText = (markdown: string): string =>
  markdown
    .replace(/!\[.*|<\/?kbd>|[*`]|\b_|_\b|^>$|^(?:(?:>|#+|-|\d\.) )+/gm, '')
    .replace(/\[([^\]]*)\]\([^)]*\)/g, '$1')
    .replace(/^\|[-:| ]*$|^\| | \|$/gm, '')
    .replaceAll(' | ', ' · ')
    .replace(/\s+/g, ' ')
    .trim();

/** Splits Markdown into its paragraphs, list items and table rows. */
const passagesOf = (markdown: string, href: string): readonly SearchPassage[] =>
  markdown
    .replace(TABLE_HEADING, '')
    .replace(READING_ADVICE, '')
    .split(/\n(?=\n|- |\d\. |\|)/)
    .map((each) => ({
      text: plainText(each),
      href,
      defines: each.match(/\*\*.+?\*\*/g)?.map(plainText) ?? [],
    }))
    .filter(({ text }) => text !== '' && !CITATION.test(text) && !INSTRUCTION.test(text));

/** Returns the protocol that a figure runs or a listing shows. */
const protocolOf = (part: ChapterPart): string | undefined => {
  if (part.kind === 'algorithm') return part.protocol;
  if (part.kind !== 'figure') return undefined;
  const { source } = part;
  if (source.kind === 'story') return /^on (\S+)/m.exec(source.text)?.[1];
  return (source.kind === 'rule' ? source.rule : source.link).split('/')[0];
};

/** Lists a chapter's sections, and its questions with their answers. */
const listChapter = (id: string, markdown: string): readonly SearchDocument[] => {
  const chapter = parseChapter(markdown, 'link');
  return chapter.parts.flatMap((section, start) => {
    if (section.kind !== 'section') return [];
    const end = chapter.parts.findIndex(({ kind }, index) => index > start && kind === 'section');
    const parts = chapter.parts.slice(start + 1, end < 0 ? undefined : end);
    const href = `#/chapter/${id}?section=${section.anchor}`;
    const linkTo = (index: number): string => `${href}&part=${index + 1}`;
    const shared = {
      summary: '',
      topics: [],
      body: [],
      subjects: [id, ...parts.flatMap((part) => protocolOf(part) ?? [])],
      isExplanation: true,
    };
    const questions = parts.flatMap((part, index) =>
      'question' in part
        ? {
            ...shared,
            href: linkTo(index),
            title: plainText(part.question),
            category: `Question · ${chapter.title}`,
            body: [section.title],
            passages: [{ text: plainText(answerOf(part)), href: linkTo(index) }],
          }
        : [],
    );
    const passages = parts.flatMap((part, index) =>
      part.kind === 'text' ? passagesOf(part.token.raw, linkTo(index)) : [],
    );
    const title = plainText(section.title);
    return [
      {
        ...shared,
        href,
        title,
        topics: sectionTopicsOf(id, section.anchor),
        category: `Chapter · ${chapter.title}`,
        passages,
      },
      ...questions,
    ];
  });
};

/** Splits a page of Help at its headings. The first document is the text under its title. */
const listHelp = (page: string, markdown: string): readonly SearchDocument[] =>
  markdown
    .replace(CODE_BLOCK, '')
    .replace(ID_LIST, '…')
    .split(/^#+ /m)
    .slice(1)
    .map((section, index) => {
      const [heading = '', ...lines] = section.split('\n');
      const href = `#/help/${page}/${headingAnchor(heading)}`;
      return {
        href,
        title: plainText(heading),
        summary: '',
        category: index === 0 ? 'Help' : `Help · ${/^# (.*)/.exec(markdown)?.[1]}`,
        topics: [],
        body: [],
        passages: passagesOf(lines.join('\n'), href),
        subjects: [page],
        weight: HELP_WEIGHT,
        isExplanation: true,
      };
    })
    // In a protocol's README, leaves out the Summary section, which search finds on the protocol's own page, and any
    // section without text, such as the one under the title.
    .filter(
      ({ passages, title }) => !sheets.has(page) || (title !== 'Summary' && passages.length > 0),
    );

/** Lists the sections of the chapters and of Help, and the chapters' questions. */
export const listSectionDocuments = (): readonly SearchDocument[] =>
  [
    ...Object.entries(chapterTexts).flatMap(([path, text]) =>
      listChapter(helpPageNameOf(path) ?? '', text),
    ),
    ...[...helpPages].flatMap(([page, text]) => listHelp(page ?? '', text)),
  ].filter(({ title }) => !UNLISTED_SECTIONS.includes(title));
