import type { NodeId, RuleId } from '../data/identifiers.ts';
import type { EventRecord } from '../run/record.ts';
import type { Scenario } from '../scenario/scenario.ts';

/** The ways in which one step of a handler can be steered. Without any, it follows the algorithm. */
export interface Deviation {
  /** Formulas, by the ID of their blank. */
  readonly changes?: Readonly<Record<string, string>>;
  readonly ruleOff?: RuleId;
  /** The results of the handler's `unlessChosen`, by ID. */
  readonly overrides?: Readonly<Record<string, unknown>>;
  /**
   * The server's later inputs that are steered in the same way: a type of timer or message, or `TYPE from SENDER`.
   * Any other input follows the algorithm, so a wait for n3 lists the other senders, and ends when n3 answers.
   */
  readonly repeatsOn?: readonly string[];
}

/** What the user of a role play has chosen for a server. */
export interface RolePlayChoice extends Deviation {
  readonly server: NodeId;
  /** The index of the event at which it first applies. */
  readonly index: number;
}

/** A symbol survives a spread, so seeks and forks repeat the choice, but no file or link can hold it. */
const CHOICE = Symbol('choice');

/** Returns a scenario in which one step goes as chosen. The events before that step must not change afterwards. */
export const withChoice = (scenario: Scenario, choice: RolePlayChoice): Scenario => {
  const chosen = { ...scenario, [CHOICE]: choice };
  return chosen;
};

/** Returns a scenario's choice, if it has one. */
export const choiceOf = (scenario: object): RolePlayChoice | undefined =>
  (scenario as { readonly [CHOICE]?: RolePlayChoice })[CHOICE];

/** A message or a timer, as a machine receives it. */
interface Input {
  readonly type: string;
  readonly from?: unknown;
}

/** Returns the message or timer of an event, or null if it is neither. */
export const inputIn = (record: EventRecord): Input | null => {
  if (record.kind === 'deliver')
    return { type: record.message.message.type, from: record.message.from };
  return record.kind === 'timer' ? { type: record.timer } : null;
};

/** Returns whether a choice steers the step in which a node handles an input, at the event with this index. */
export const steersStep = (
  choice: RolePlayChoice,
  index: number,
  node: NodeId | null,
  { from, type }: Input,
): boolean =>
  index === choice.index ||
  (index > choice.index &&
    node === choice.server &&
    (choice.repeatsOn ?? []).some((each) => each === type || each === `${type} from ${from}`));

/** Returns whether an event went as the user chose, for the first time or again. */
export const isChosenStep = (scenario: object, record: EventRecord): boolean => {
  const choice = choiceOf(scenario);
  if (choice === undefined) return false;
  const input = inputIn(record);
  return input !== null && steersStep(choice, record.index, record.node, input);
};
