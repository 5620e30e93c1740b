/* The form of `describeNode` that sets some members of a server's description and keeps the defaults of the others. */
import type { NodeDescription } from '../../sim/protocol/descriptions.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { NodeSummary } from '../presentation/explain.ts';

/** The members that can be set one by one. */
export const DESCRIPTION_MEMBERS = [
  'role',
  'leads',
  'epoch',
  'belief',
  'items',
  'suspects',
  'quorums',
  'fields',
] as const;

type Members = Pick<NodeSummary, (typeof DESCRIPTION_MEMBERS)[number]>;

/** A function of a server's variables for each member to set. It returns undefined to keep the default. */
export type DescriptionMembers<State> = {
  readonly [Name in keyof Members]?: (my: State) => Members[Name] | undefined;
};

/** Returns a `describeNode` that sets some members of the `base` description. `quorums` and `fields` add to its lists. */
export const withMembers =
  (base: Protocol['describeNode'], members: DescriptionMembers<never>): typeof base =>
  (state): NodeDescription => {
    const { stateLabel, ...usual } = base(state);
    const {
      fields = {},
      quorums = [],
      ...given
    }: Partial<Members> = Object.fromEntries(
      DESCRIPTION_MEMBERS.map((name) => [name, members[name]?.(state.context as never)]).filter(
        ([, value]) => value !== undefined,
      ),
    );
    const added = Object.entries(fields).flatMap(([name, value]) =>
      value === null ? [] : { name, value: `${value}` },
    );
    return {
      ...usual,
      // The stage would write the label of the states in place of the role.
      ...(stateLabel !== undefined && { stateLabel: given.role ?? stateLabel }),
      ...(given.items && { value: given.items.join(' ') }),
      ...given,
      quorums: [...usual.quorums, ...quorums],
      fields: [...usual.fields.filter(({ name }) => !Object.hasOwn(fields, name)), ...added],
    };
  };
