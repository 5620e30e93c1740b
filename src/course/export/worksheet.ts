import type { PrintedField, PrintedQuestion } from '../items/item.ts';
import type { LoadedCourse } from '../load-course.ts';
import { escapeHtml } from './escape-html.ts';
import { contextHtml, printItems, textElement } from './html.ts';

const STYLE = `
html { background: white; color: black }
body { font: 11pt/1.45 system-ui, sans-serif; max-width: 46em; margin: 2em auto; padding: 0 1em }
h2 { border-bottom: 1px solid; margin-top: 1.6em }
h2, h3 { break-after: avoid }
li { break-inside: avoid }
.questions > li { margin-bottom: 1.2em }
table { border-collapse: collapse; margin: 0.6em 0 }
caption { text-align: left }
.blank { display: inline-block; width: 14em; height: 1.6em; border-bottom: 1px solid }
#key { break-before: page }
@media print { body { margin: 0 auto } }`;

const BLANK = '<span class="blank"></span>';

const fieldHtml = ({ label, options }: PrintedField): string =>
  options.length === 0
    ? `<p>${textElement('b', label)} ${BLANK}</p>`
    : `<p>${textElement('b', label)}</p><ol type="a">${options.map(({ text }) => textElement('li', text)).join('')}</ol>`;

const answerHtml = ({ label, options, answer, explanation }: PrintedField): string => {
  const index = options.findIndex(({ text }) => text === answer);
  const letter = index < 0 ? '' : `(${String.fromCharCode(97 + index)}) `;
  return `<p>${escapeHtml(label)} ${textElement('b', letter + answer)}<br>${escapeHtml(explanation)}</p>`;
};

const questionHtml = (question: PrintedQuestion): string =>
  `<li>${contextHtml(question)}${question.fields.map(fieldHtml).join('')}</li>`;

const keyHtml = ({ fields }: PrintedQuestion): string =>
  `<li>${fields.map(answerHtml).join('')}</li>`;

/** Formats a course's story questions and exercises as a page to print. An answer key, if asked for, starts a new sheet. */
export const formatWorksheet = async (course: LoadedCourse, hasKey = false): Promise<string> => {
  const printed = await printItems(course);
  const sections = printed.map(({ unit, item, questions }, index) => {
    const start = printed.slice(0, index).flatMap((each) => each.questions).length + 1;
    return [
      printed[index - 1]?.unit === unit ? '' : textElement('h2', unit),
      textElement('h3', item.title),
      questions.length > 1
        ? '<p><i>Cover the text below each question: the story goes on to reveal the answer.</i></p>'
        : '',
      `<ol class="questions" start="${start}">${questions.map(questionHtml).join('\n')}</ol>`,
    ].join('');
  });
  const answers = printed.flatMap(({ questions }) => questions.map(keyHtml)).join('\n');
  const key = `<section id="key"><h2>Answer key</h2><ol class="questions">\n${answers}\n</ol></section>`;
  return `<!doctype html>
<html lang="en">
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1">
${textElement('title', course.title)}
<style>${STYLE}</style>
${textElement('h1', course.title)}
<p>Name ${BLANK}</p>
${sections.join('\n')}
${hasKey ? key : ''}
</html>
`;
};
