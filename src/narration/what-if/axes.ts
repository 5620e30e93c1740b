import { freePlayOf } from '../../protocols/free-play.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Axis, TableLevel, TableQuestion } from '../../sim/protocol/tables.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { changeSetup, parametersChange } from '../setup/setup.ts';

/**
 * Lists the levels (the rows or columns) of a table's axis. A missing axis has a single level, which changes no
 * setting.
 */
export const axisLevelsOf = (axis: Axis | undefined, { nodes }: Scenario): readonly TableLevel[] =>
  typeof axis === 'function' ? axis(nodes) : (axis ?? [{ label: '' }]);

/** Combines the changes of several levels. */
export const mergeAxisLevels = (levels: readonly TableLevel[]): TableLevel =>
  levels.reduce(
    (merged, level) =>
      Object.assign(merged, level, {
        parameters: { ...merged.parameters, ...level.parameters },
        rules: { ...merged.rules, ...level.rules },
      }),
    { label: '' },
  );

/** Returns a setup with a level's settings. */
export const applyAxisLevel = (
  protocol: Protocol,
  setup: Scenario,
  level: TableLevel,
): Scenario => {
  const { nodes = setup.nodes, parameters = {}, rules = {} } = level;
  const rulesOff = [...new Set([...(setup.rulesOff ?? []), ...Object.keys(rules)])].filter(
    (id) => !rules[id],
  );
  return changeSetup(protocol, setup, {
    ...parametersChange(protocol, setup, parameters),
    nodes,
    rulesOff,
  });
};

/**
 * Resets the settings that a question's rows and columns vary, so that opening one cell's run does not change the
 * table.
 */
export const withoutAxisSettings = (
  protocol: Protocol,
  setup: Scenario,
  { columns, rows }: TableQuestion,
): Scenario => {
  const {
    nodes,
    parameters = {},
    rules = {},
  } = mergeAxisLevels([rows, columns].flatMap((axis) => axisLevelsOf(axis, setup)));
  const { scenario: usual } = freePlayOf(protocol);
  const sized = changeSetup(
    protocol,
    setup,
    nodes === undefined
      ? {}
      : { nodes: usual.nodes, clients: usual.clients, positions: usual.positions ?? {} },
  );
  return {
    ...sized,
    parameters: Object.fromEntries(
      Object.entries(sized.parameters ?? {}).filter(([name]) => !(name in parameters)),
    ),
    rulesOff: (sized.rulesOff ?? []).filter((id) => !(id in rules)),
  };
};
