import type { RuleId } from '../../sim/data/identifiers.ts';
import { BLOCK_KINDS, type Listing, type PseudocodeLine } from './listing.ts';

/** A run of a line's text. */
export interface PseudocodeToken {
  readonly text: string;
  readonly isKeyword: boolean;
}

/** Statements are keywords only where a statement starts, since the same words occur in prose. */
const KEYWORD = new RegExp(
  `((?<=^|; |\\bthen |\\belse |\\bdo )(?:${BLOCK_KINDS.join('|')}|if|else|for each|while|send|broadcast|reply|return|become)\\b|\\bthen\\b|\\belse\\b|\\bdo\\b(?! not))`,
);

/** Splits a line into keywords and the text between them. */
export const tokensOf = (text: string): readonly PseudocodeToken[] =>
  text
    .split(KEYWORD)
    .map((part, index) => ({ text: part, isKeyword: index % 2 === 1 }))
    .filter((token) => token.text !== '');

/** Returns whether a line implements a rule that is switched off. */
export const isSwitchedOff = ({ rules }: PseudocodeLine, rulesOff: readonly RuleId[]): boolean =>
  rules.some((rule) => rulesOff.includes(rule));

const commentOf = (line: PseudocodeLine, rulesOff: readonly RuleId[]): string =>
  [isSwitchedOff(line, rulesOff) && 'switched off', line.comment, line.section]
    .filter(Boolean)
    .join('; ');

/** Formats a listing as plain text. */
export const formatListing = (listing: Listing, rulesOff: readonly RuleId[] = []): string => {
  const format = (line: PseudocodeLine): string => {
    const comment = commentOf(line, rulesOff);
    return `${'  '.repeat(line.depth)}${line.text}${comment && `  // ${comment}`}\n`;
  };
  return listing.map(({ heading, lines }) => [heading, ...lines].map(format).join('')).join('\n');
};

const COMMANDS = `∈in ∉notin ≤le ≥ge ≠ne ∪cup ∩cap ⊆subseteq ⊂subset ⊇supseteq ⊃supset ∅emptyset ⊥bot ⊤top ∞infty →to ←gets ↦mapsto
  ⌊lfloor ⌋rfloor ⌈lceil ⌉rceil ⟨langle ⟩rangle ×times ·cdot ±pm ≈approx …ldots ∀forall ∃exists ∧land ∨lor ¬lnot ⊔sqcup ⊑sqsubseteq ⊕oplus ∖setminus
  ≺prec ∥parallel √surd ◇Diamond ΣSigma ΔDelta ΦPhi αalpha βbeta γgamma δdelta εvarepsilon θtheta λlambda μmu µmu ρrho •bullet σsigma τtau φvarphi`;

const LATEX: Readonly<Record<string, string>> = {
  ...Object.fromEntries(COMMANDS.split(/\s+/).map((entry) => [entry[0], `$\\${entry.slice(1)}$`])),
  ...Object.fromEntries([...'#$%&_{}'].map((sign) => [sign, `\\${sign}`])),
  ...Object.fromEntries([...'<>|'].map((sign) => [sign, `$${sign}$`])),
  ...Object.fromEntries([...'₀₁₂₃₄₅₆₇₈₉'].map((sign, digit) => [sign, `$_${digit}$`])),
  ...Object.fromEntries([...'⁰¹²³⁴⁵⁶⁷⁸⁹'].map((sign, digit) => [sign, `$^${digit}$`])),
  ':=': '$\\gets$',
  '\\': '$\\setminus$',
  '^': '\\^{}',
  '~': '\\~{}',
  '−': '$-$',
  '′': "$'$",
  '§': '\\S{}',
  '’': "'",
  '‘': '`',
  '“': '``',
  '”': "''",
  '–': '--',
};

const escapeLatex = (text: string): string =>
  text.replace(/:=|./gu, (sign) => LATEX[sign] ?? sign).replaceAll('$$', '$ $');

/** Formats a listing for LaTeX's `algpseudocode` package. */
export const formatListingAsLatex = (
  listing: Listing,
  rulesOff: readonly RuleId[] = [],
): string => {
  const format = (line: PseudocodeLine): string => {
    const words = tokensOf(line.text).map(({ isKeyword, text }) =>
      isKeyword ? `\\textbf{${text}}` : escapeLatex(text),
    );
    const start = line.depth === 0 ? '\\Statex' : `\\State \\hspace*{${line.depth}em}`;
    const comment = commentOf(line, rulesOff);
    return `${start} ${words.join('')}${comment && ` \\Comment{${escapeLatex(comment)}}`}`;
  };
  const rows = listing.flatMap(({ heading, lines }) => [heading, ...lines].map(format));
  return [
    '% \\usepackage{algpseudocode,amssymb}',
    '\\begin{algorithmic}[1]',
    ...rows,
    '\\end{algorithmic}',
    '',
  ].join('\n');
};
