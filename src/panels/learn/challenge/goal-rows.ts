import type { ConditionResult } from '../../../course/challenges/conditions.ts';
import type { Game } from '../../../course/challenges/game.ts';
import { explainMiss } from '../../../course/challenges/misses/explain-miss.ts';
import type { RequirementRow } from '../design/RequirementList.tsx';

/** Lists a goal's conditions with their state. Once the attempt is lost, each missed one says why. */
export const listGoalRows = (
  game: Game,
  results: readonly ConditionResult[] = game.conditions,
): readonly RequirementRow[] =>
  results.map(({ evidence, isMet, text }, index) => {
    const { challenge, status } = game;
    const condition = challenge.conditions[index];
    const row = { text, hasRun: false };
    if (status === 'lost' && !isMet && condition)
      return { ...row, status: 'unmet', detail: explainMiss(game, condition) };
    const isEarly = status === 'playing' && challenge.isJudgedAtEnd;
    const detail = evidence ?? (isEarly ? 'This must be true at the end of the run.' : '');
    return { ...row, status: isMet ? 'met' : 'open', detail };
  });
