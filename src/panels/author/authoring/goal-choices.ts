import { isWithheld } from '../../../check/changed/requirements.ts';
import { describeCondition } from '../../../course/challenges/conditions.ts';
import { serversOf } from '../../../course/challenges/moves.ts';
import { nextDefaultRead, nextDefaultWrite } from '../../../narration/cluster.ts';
import { propertyIds } from '../../../scenario/files/find-problems.ts';
import { capitalised } from '../../../scenario/wording.ts';
import { moveKindLabels } from '../../../session/challenge/move-menu.ts';
import { operationText } from '../../../sim/clients/operation.ts';
import { isServerId } from '../../../sim/data/identifiers.ts';
import { behaviourNames } from '../../../sim/protocol/parts/byzantine.ts';
import type { Run } from '../../../sim/run/run.ts';
import { type Allowance, moveKinds, type WinCondition } from '../../../sim/scenario/challenge.ts';
import { printAllowance } from '../../../story/print-challenge.ts';

/**
 * Returns the key of a winning condition. Conditions that differ only in the value that a node's field must have share
 * a key.
 */
export const goalConditionKey = (condition: WinCondition): string =>
  'node' in condition
    ? `node ${condition.node} ${condition.field}`
    : `${condition.holds} ${condition.verdict}`;

/** Lists the conditions that the goal form offers, by key. */
export const goalConditionChoices = ({
  protocol,
  scenario,
  world,
}: Run): ReadonlyMap<string, { readonly label: string; readonly condition: WinCondition }> => {
  const properties = propertyIds(protocol)
    .filter((id) => !isWithheld(protocol, scenario, id))
    .map((verdict) => ({
      verdict,
      holds: protocol.monitors.some(({ id, kind }) => id === verdict && kind === 'sometimes'),
    }));
  const conditions: readonly WinCondition[] = [
    ...properties.toSorted((a, b) => Number(a.holds) - Number(b.holds)),
    ...world.nodeIds.flatMap((node) =>
      (isServerId(node) ? ['role', 'value', 'epoch'] : ['result']).map((field) => ({
        node,
        field,
        value: '',
      })),
    ),
    ...properties.map(({ verdict, holds }) => ({ verdict, holds: !holds })),
    ...(scenario.challenge?.conditions ?? []),
  ];
  return new Map(
    conditions.map((condition) => [
      goalConditionKey(condition),
      {
        condition,
        label: describeCondition(
          protocol,
          'node' in condition ? { ...condition, value: '…' } : condition,
        ),
      },
    ]),
  );
};

/** A row of the goal form's permitted moves. */
interface MoveChoice extends Allowance {
  readonly key: string;
  readonly label: string;
  readonly isAllowed: boolean;
}

const standardMoves = (run: Run): readonly (Allowance & { readonly label: string })[] => {
  const servers = serversOf(run.world);
  return [
    ...moveKinds.map((kind) => ({ label: capitalised(moveKindLabels[kind]), moves: [kind] })),
    ...[nextDefaultWrite(run), nextDefaultRead(run)]
      .filter((operation) => operation !== null)
      .map((operation) => ({
        label: `Send ${operationText(operation)}`,
        moves: [{ kind: 'operation', client: 'c1', operation } as const],
      })),
    {
      label: 'Shift a clock by 1 s',
      moves: servers.flatMap((node) =>
        [1_000_000, -1_000_000].map((byMicros) => ({ kind: 'jumpClock', node, byMicros }) as const),
      ),
    },
    {
      label: 'Make a server Byzantine',
      moves: servers.flatMap((node) =>
        behaviourNames(run.protocol).map(
          (behaviour) => ({ kind: 'betray', node, behaviour }) as const,
        ),
      ),
    },
  ].filter(({ moves }) => moves.length > 0);
};

/**
 * Lists the rows of permitted moves for the goal form: those that the challenge already allows, and then the remaining
 * standard ones.
 */
export const allowedMoveChoices = (run: Run): readonly MoveChoice[] => {
  const standard = standardMoves(run).map((choice) => ({
    ...choice,
    key: printAllowance(choice),
    isAllowed: false,
  }));
  const own = (run.scenario.challenge?.allowances ?? []).map((allowance, index) => {
    const text = printAllowance({ moves: allowance.moves });
    return {
      ...allowance,
      key: `${index}`,
      label: standard.find(({ key }) => key === text)?.label ?? text,
      isAllowed: true,
    };
  });
  return [...own, ...standard.filter(({ label }) => !own.some((each) => each.label === label))];
};
