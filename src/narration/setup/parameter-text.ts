import { formatDuration } from '../../kit/presentation/words.ts';
import type { ParameterSpecification } from '../../sim/protocol/paper.ts';
import type { ParameterValue } from '../../sim/protocol/protocol-setup.ts';

type Values = Readonly<Record<string, ParameterValue>>;

/** Lowers a label's first letter, unless the word is a name such as `PreVote` or `N`. */
export const lowerFirstLetterUnlessName = (label: string): string =>
  label.replace(/^[A-Z][a-z-]+(?=\s|$)/, (word) => word.toLowerCase());

/** Returns a parameter's label, or only its symbol if it has one: `W` for `Write quorum (W)`. */
export const shortParameterLabelOf = ({ label }: ParameterSpecification): string =>
  /\((\p{L})\)$/u.exec(label)?.[1] ?? label;

/** Formats a value in a few words. A choice loses the explanation that follows a colon or comma, or is in brackets. */
export const formatParameterValue = (
  parameter: ParameterSpecification,
  value: ParameterValue,
  others: Values = {},
): string => {
  if (parameter.kind === 'switch') return value ? 'on' : 'off';
  if (parameter.kind === 'duration') return formatDuration(Number(value));
  if (parameter.kind !== 'choice') return String(value) || 'automatic';
  const { labels, when } = parameter.relabel ?? {};
  const special = when && others[when[0]] === when[1] && labels?.[`${value}`];
  if (special) return special;
  const shorten = (label: string): string => label.replace(/(?:[:,] | \().*/, '');
  const label = parameter.choices.find((each) => each.value === value)?.label ?? String(value);
  const alike = parameter.choices.filter((each) => shorten(each.label) === shorten(label));
  return alike.length > 1 ? label : shorten(label);
};

/** Describes a parameter's value as a phrase that follows "with": `cooperative termination off`, `W = 1`. */
export const formatParameter = (
  parameter: ParameterSpecification,
  value: ParameterValue,
  others: Values = {},
): string => {
  const label = shortParameterLabelOf(parameter);
  const text = formatParameterValue(parameter, value, others);
  if (parameter.kind === 'choice') return `“${label}: ${text}”`;
  return `${lowerFirstLetterUnlessName(label)} ${parameter.kind === 'switch' ? '' : '= '}${text}`;
};
