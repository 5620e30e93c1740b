import type { PrintedField } from '../items/item.ts';
import type { LoadedCourse } from '../load-course.ts';
import { escapeHtml } from './escape-html.ts';
import { contextHtml, type PrintedItem, printItems, textElement } from './html.ts';

const escapeGift = (text: string): string =>
  text.replace(/[\\~=#{}:]/g, '\\$&').replace(/\s+/g, ' ');

/** GIFT has no escape for the start of a weight, a format or a comment, so entities stand in. */
const richText = (text: string): string =>
  escapeGift(
    escapeHtml(text).replace(/^[%[]|\/(?=\/)/g, (character) => `&#${character.charCodeAt(0)};`),
  );

/** Asks for each number by itself, because a platform would compare a list of them as text. */
const splitNumbers = (field: PrintedField): readonly PrintedField[] => {
  const numbers = field.answer.split(', ');
  if (field.options.length > 0 || numbers.length === 1) return [field];
  return numbers.map((answer, index) => {
    const name = field.quantities?.[index];
    const part = `number ${index + 1} of ${numbers.length}${name ? ` (${name})` : ''}`;
    return { ...field, label: `${field.label} In this question, enter only ${part}.`, answer };
  });
};

const answerLines = ({ options, answer }: PrintedField): readonly string[] => {
  if (options.length > 0)
    return options.map(
      ({ text, feedback }) =>
        `${text === answer ? '=' : '~'}${richText(text)}${feedback ? `#${richText(feedback)}` : ''}`,
    );
  // Moodle takes a bare 0 for a missing answer and then imports nothing, so every number states its tolerance.
  return [`#${answer}:0`];
};

const formatItem = ({ item, questions }: PrintedItem): readonly string[] =>
  questions
    .flatMap(({ fields }, index) => {
      // A quiz may draw any question alone, so each repeats the story so far.
      const context = questions
        .slice(0, index + 1)
        .map((question, place) =>
          contextHtml(place < index ? { ...question, tables: [] } : question),
        )
        .join('');
      return fields
        .flatMap(splitNumbers)
        .map((field) =>
          [
            `[html]${escapeGift(context + textElement('strong', field.label))} {`,
            ...answerLines(field),
            ...(field.explanation === '' ? [] : [`####${richText(field.explanation)}`]),
            '}',
          ].join('\n'),
        );
    })
    .map((body, index) => `::${richText(item.title)} (${index + 1})::${body}`);

/** Formats a course's story questions and exercises as a GIFT question bank, with a category for each unit. */
export const formatGift = async (course: LoadedCourse): Promise<string> => {
  const paragraphs = (await printItems(course)).flatMap((printed, index, all) => {
    const path = [course.title, printed.unit]
      .filter(Boolean)
      .map((title) => escapeHtml(title.replaceAll('/', '-')));
    const startsUnit = all[index - 1]?.unit !== printed.unit;
    return [...(startsUnit ? [`$CATEGORY: ${path.join('/')}`] : []), ...formatItem(printed)];
  });
  return `${paragraphs.join('\n\n')}\n`;
};
