import type { CaseOutcome, PaperCaseReason, TableLevel } from '../../../kit/internal.ts';

/** Returns a level for each cluster size. */
export const bySize = (sizes: readonly number[], noun = 'servers'): readonly TableLevel[] =>
  sizes.map((nodes) => ({ nodes, label: `${nodes} ${noun}` }));

/** Returns a level for each number of faulty servers from one up. */
export const byCount = (max: number): readonly (TableLevel & { readonly count: number })[] =>
  Array.from({ length: max }, (_, index) => ({ count: index + 1, label: String(index + 1) }));

/** Returns a level for each value of a choice, given their labels. */
export const byChoice = (
  name: string,
  labels: Readonly<Record<string, string>>,
): readonly TableLevel[] =>
  Object.entries(labels).map(([value, label]) => ({ label, parameters: { [name]: value } }));

/** Returns a level with a rule and one without it. */
export const byRule = (id: string, noun: string): readonly TableLevel[] => [
  { label: `With ${noun}`, rules: { [id]: true } },
  { label: `Without ${noun}`, rules: { [id]: false } },
];

/** The partition lasts, or heals. */
export const BY_HEALING: readonly TableLevel[] = [
  { label: 'During the partition', heals: false },
  { label: 'After it heals', heals: true },
];

/** States that the paper leaves a case only one outcome. */
export const must = (
  outcome: CaseOutcome,
  text: string,
  ...steps: readonly string[]
): PaperCaseReason => ({
  must: outcome,
  text,
  steps,
});

/** The same, as long as no message is late. */
export const mustIfTimely: typeof must = (...args) => ({ ...must(...args), assumesTiming: true });

/** States that the paper allows a case several outcomes. */
export const may = (text: string, ...steps: readonly string[]): PaperCaseReason => ({
  must: null,
  text,
  steps,
});
