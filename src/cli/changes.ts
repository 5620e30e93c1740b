import { Option } from 'commander';
import { escapeControls } from '../check/escape-controls.ts';
import { findIdleChanges } from '../scenario/idle-changes.ts';
import { withAwaitedActionsUntil } from '../scenario/stories/pending-stops.ts';
import { blanksOf } from '../sim/changes/blank.ts';
import { formulaWarnings, withChange } from '../sim/changes/changes.ts';
import type { Protocol } from '../sim/protocol/protocol.ts';
import { omitFields } from '../sim/scenario/fields.ts';
import type { Scenario } from '../sim/scenario/scenario.ts';
import { unknownName } from '../story/names.ts';
import { collect, UsageError } from './command.ts';

/** The values of `--change`. */
export type ChangeOption = { readonly change?: readonly string[] | undefined };

/** Creates the option `--change`. */
export const changeOption = (): Option =>
  new Option(
    '--change <blank=formula>',
    'retype a blank of the algorithm, which "quorate blanks" lists; may be repeated',
  ).argParser<readonly string[]>(collect);

/** Returns a protocol's blanks. Throws a UsageError if it has none. */
export const requireBlanks = (protocol: Protocol): ReturnType<typeof blanksOf> => {
  const blanks = blanksOf(protocol);
  if (blanks.length > 0) return blanks;
  throw new UsageError(
    `${protocol.title} has no blanks, so its algorithm cannot be changed. Try raft or paxos.`,
  );
};

const applyChange = (protocol: Protocol, scenario: Scenario, text: string): Scenario => {
  const [, id, formula] = /^\s*([\w-]+)\s*=\s*(.*)$/s.exec(text) ?? [];
  if (id === undefined || formula === undefined)
    throw new UsageError(
      `--change must be blank=formula in quotes, such as 'newer-leader=term >= currentTerm', not "${text}".`,
    );
  const blanks = requireBlanks(protocol);
  const blank = blanks.find((each) => each.id === id);
  if (blank === undefined)
    throw new UsageError(
      unknownName(
        'blank',
        id,
        blanks.map((each) => each.id),
      ),
    );
  const mistake = blank.check(formula);
  if (mistake === null) return withChange(scenario, blank, formula);
  throw new UsageError(
    `--change ${id}, at character ${mistake.start + 1} of the formula: ${mistake.message}`,
  );
};

/** A story keeps its actions and expectations, but not its captions, which explain another algorithm. */
const withChanges = (
  protocol: Protocol,
  scenario: Scenario,
  change: readonly string[],
): Scenario => {
  if (change.length === 0) return scenario;
  const played = scenario.captions?.some(({ awaits }) => awaits)
    ? withAwaitedActionsUntil(protocol, scenario, scenario.untilMicros)
    : scenario;
  return change.reduce<Scenario>(
    (each, text) => applyChange(protocol, each, text),
    omitFields(played, 'narration'),
  );
};

/** Applies `--change`, and warns of any misleading formula, including the scenario's own. */
export const applyChanges = (
  { protocol, scenario }: { readonly protocol: Protocol; readonly scenario: Scenario },
  { change = [] }: ChangeOption,
  warn: (text: string) => void,
): Scenario => {
  const changed = withChanges(protocol, scenario, change);
  for (const warning of formulaWarnings(protocol, changed))
    warn(`Warning: ${escapeControls(warning)}\n`);
  return changed;
};

/** Throws a UsageError if `--change` retypes a blank whose rule is switched off. */
export const refuseIdleChanges = async (
  protocol: Protocol,
  scenario: Scenario,
  { change = [] }: ChangeOption,
): Promise<void> => {
  const [idle] = change.length === 0 ? [] : await findIdleChanges(protocol, scenario);
  if (idle !== undefined) throw new UsageError(idle.sentence);
};
