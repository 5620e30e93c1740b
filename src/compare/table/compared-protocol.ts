import { isRead, type OperationKind } from '../../sim/clients/operation.ts';
import type { RuleId } from '../../sim/data/identifiers.ts';
import type { Evaluation } from '../../sim/protocol/evaluation.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { ParameterValue } from '../../sim/protocol/protocol-setup.ts';
import { defaultWorkloadKinds } from '../../sim/scenario/workload-kinds.ts';
import { findName } from '../../story/names.ts';

/** One column of a comparison: a protocol, with the user's changes to its parameters and rules. */
export interface ComparedProtocol {
  /** The protocol's ID. */
  readonly protocol: string;
  readonly parameters?: Readonly<Record<string, ParameterValue>>;
  readonly rulesOff?: readonly RuleId[];
}

/** Loads a protocol by its ID; resolves to null if there is none. */
export type OptionalProtocolLoader = (id: string) => Promise<Protocol | null>;

/** Loads a protocol's evaluation, which is empty if it declares none. */
export const loadEvaluation = async (protocol: Protocol): Promise<Evaluation> =>
  (await protocol.loadEvaluation?.()) ?? {};

/** A missing capability, which leaves some rows without a value. */
export type Limit = 'no reads' | 'one decision only' | 'no several keys';

/** Derives a protocol's missing capabilities from the operations of its default workload. */
export const limitsOf = (
  protocol: Pick<Protocol, 'operations' | 'manualOperations'>,
): readonly Limit[] => {
  const operations = defaultWorkloadKinds(protocol);
  return [
    ...(operations.includes('get') ? [] : (['no reads'] as const)),
    ...(operations.includes('propose') && !operations.includes('put')
      ? (['one decision only'] as const)
      : []),
    ...(operations.includes('transaction') ? [] : (['no several keys'] as const)),
  ];
};

/** Returns whether an operation of this kind changes state. */
export const isWriteKind = (kind: OperationKind): boolean => !isRead(kind);

/** Returns the operation that clients write with: `put` if the protocol's first scenario uses it, else its own. */
export const writeKindOf = ({
  operations,
  scenarios,
}: Pick<Protocol, 'operations' | 'scenarios'>): OperationKind => {
  const used =
    scenarios[0]?.scenario.clients.flatMap(({ workload }) => workload?.operations ?? []) ?? [];
  const writes = used.filter(isWriteKind);
  return writes.includes('put')
    ? 'put'
    : (writes[0] ?? operations.find(isWriteKind) ?? operations[0] ?? 'put');
};

/** Returns the parameters that a protocol is compared with unless the user changes them. */
export const baseParameters = (
  protocol: Pick<Protocol, 'scenarios'>,
  evaluation: Evaluation,
  servers: number,
): Readonly<Record<string, ParameterValue>> => ({
  ...protocol.scenarios[0]?.scenario.parameters,
  ...evaluation.parameters?.(servers),
});

/** Corrects the case of typed parameter names and values. Unknown ones are kept, so that validation reports them. */
export const normaliseComparedProtocol = async (
  comparedProtocol: ComparedProtocol,
  loadProtocol: OptionalProtocolLoader,
): Promise<ComparedProtocol> => {
  if (comparedProtocol.parameters === undefined) return comparedProtocol;
  const known = (await loadProtocol(comparedProtocol.protocol))?.parameters ?? [];
  const entries = Object.entries(comparedProtocol.parameters).map(([typed, value]) => {
    const name =
      findName(
        typed,
        known.map((each) => each.name),
      ) ?? typed;
    const parameter = known.find((each) => each.name === name);
    const choices =
      parameter?.kind === 'choice'
        ? parameter.choices.map((choice) => choice.value)
        : [true, false];
    return [
      name,
      choices.find((choice) => `${choice}`.toLowerCase() === `${value}`.toLowerCase()) ?? value,
    ];
  });
  return { ...comparedProtocol, parameters: Object.fromEntries(entries) };
};
