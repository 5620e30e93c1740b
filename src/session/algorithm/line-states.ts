import type { ExecutedPseudocode } from '../../kit/algorithm/follow.ts';
import type { PseudocodeBlock, PseudocodeLine } from '../../kit/algorithm/listing.ts';

/**
 * How a pseudocode line is drawn after a step. `ran` and `skipped` are known from the step's notes. A line without a
 * note is `plain`, unless a skipped line encloses it.
 */
export type LineExecutionState = 'ran' | 'skipped' | 'plain';

/** Returns the lines that are nested under a line. */
export const linesNestedIn = (
  { lines }: PseudocodeBlock,
  line: PseudocodeLine,
): readonly PseudocodeLine[] => {
  const after = lines.slice(lines.indexOf(line) + 1);
  const end = after.findIndex(({ depth }) => depth <= line.depth);
  return end < 0 ? after : after.slice(0, end);
};

/** Returns the state of each line of a block after a step. */
export const lineStatesOf = (
  block: PseudocodeBlock,
  step: ExecutedPseudocode | null,
): readonly LineExecutionState[] => {
  if (step === null || !step.blocks.includes(block)) return block.lines.map(() => 'plain');
  const hasRun = (line: PseudocodeLine): boolean => step.lines.some((each) => each.line === line);
  const isTaken = (line: PseudocodeLine): boolean =>
    hasRun(line) || linesNestedIn(block, line).some(hasRun);
  const skipped = new Set(
    block.lines
      .filter((line) => line.notes.length > 0 && !isTaken(line))
      .flatMap((line) => [line, ...linesNestedIn(block, line)]),
  );
  return block.lines.map((line) =>
    isTaken(line) ? 'ran' : skipped.has(line) ? 'skipped' : 'plain',
  );
};
