import { judgeRun } from '../../../check/run/judge-run.ts';
import { describeVerdict, type PropertyVerdict } from '../../../check/run/property-verdict.ts';
import { formatTime } from '../../../kit/presentation/words.ts';
import { explainUnreachedCoverageCheck } from '../../../narration/text.ts';
import { isCriterion } from '../../../sim/protocol/criteria.ts';
import type { Run } from '../../../sim/run/run.ts';
import type { WinCondition } from '../../../sim/scenario/challenge.ts';
import { isResult } from '../conditions.ts';
import type { Game } from '../game.ts';
import { explainField } from './fields.ts';
import { findLateMove } from './late-move.ts';
import { explainReads } from './reads.ts';
import { explainResult } from './results.ts';

type Sentences = readonly (string | null | undefined)[];

const timeOf = ({ atMicros }: PropertyVerdict): string =>
  atMicros === null ? '' : ` at ${formatTime(atMicros)}`;

/** Returns the statement of a monitor's property, without the remarks that follow it. */
const claimOf = ({ protocol }: Run, id: string): string | undefined =>
  protocol.monitors.find((monitor) => monitor.id === id)?.claim.split(/(?<=\.) (?=[A-Z])/)[0];

/** Says what a property demands, and why this run gave no violation of it. */
const explainUnviolated = (run: Run, verdict: PropertyVerdict): Sentences => {
  const { evidence, id, status } = verdict;
  const claim = claimOf(run, id);
  const reads = isCriterion(id) && id !== 'no-lost-writes' ? explainReads(run, id) : [];
  if (status !== 'holds')
    return [
      claim,
      status === 'undecided'
        ? 'Your run ended without a verdict.'
        : 'Your run did not put this to the test.',
      describeVerdict(verdict)?.replace(/^It does not apply: ./, (start) =>
        start.slice(-1).toUpperCase(),
      ),
    ];
  if (reads.length > 0) return reads;
  return [claim, `This held in your run${evidence === null ? '' : `: ${evidence.text}`}.`];
};

const explainVerdict = (run: Run, id: string): Sentences => {
  const verdict = judgeRun(run, { properties: [id] }).find((each) => each.id === id);
  if (verdict === undefined) return ['This protocol has no such property.'];
  if (verdict.isExcused) return [verdict.sentence, 'A violation with such a cause does not count.'];
  switch (verdict.status) {
    case 'violated':
      return [`It was violated${timeOf(verdict)}.`, verdict.sentence];
    case 'seen':
      return [`It happened${timeOf(verdict)}.`, verdict.sentence];
    case 'not-seen':
      return [
        claimOf(run, id),
        `This had not happened when the run ended at ${formatTime(run.nowMicros)}.`,
        explainUnreachedCoverageCheck(run, id)?.answer,
      ];
    default:
      return explainUnviolated(run, verdict);
  }
};

const sentencesOf = (game: Game, condition: WinCondition): Sentences => {
  if ('verdict' in condition)
    return [
      condition.holds ? null : findLateMove(game)?.reason,
      ...explainVerdict(game.run, condition.verdict),
    ];
  return isResult(condition.node, condition.field)
    ? explainResult(game.run, condition.node, condition.value)
    : explainField(game, condition);
};

/** Says what the player's run did instead of meeting a condition. It never reads the hints or the solution. */
export const explainMiss = (game: Game, condition: WinCondition): string =>
  sentencesOf(game, condition).filter(Boolean).join(' ');
