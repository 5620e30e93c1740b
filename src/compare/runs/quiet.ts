import { makeOperation, type Operation, type WorkloadKind } from '../../sim/clients/operation.ts';
import { type Micros, milliseconds, seconds } from '../../sim/data/time.ts';
import type { ScriptEntry } from '../../sim/scenario/intervention.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import {
  type ComparedProtocol,
  limitsOf,
  type OptionalProtocolLoader,
  writeKindOf,
} from '../table/compared-protocol.ts';
import {
  type ColumnSetup,
  type SharedConditions,
  setUpColumn,
  VOTED_AFTER_MICROS,
} from './setup.ts';
import type { RoleBasedStory } from './story.ts';
import { defaultWorkload, keysOf } from './workload.ts';

/** The write comes at this time if nothing fails, and the read this long after the write. */
const SETTLED_MICROS = seconds(1);
/** Less than any message delay. */
const MOMENT_MICROS = milliseconds(5);

/** A crash of the leader interrupts the write: before it is replicated, or between a transaction's two phases. Other faults precede it. */
const writeMicrosOf = ({ faultAtMicros, id }: RoleBasedStory, { kind }: Operation): Micros => {
  if (faultAtMicros === null) return SETTLED_MICROS;
  if (id === 'all-restart') return faultAtMicros - VOTED_AFTER_MICROS;
  if (id === 'leader-dies')
    return faultAtMicros - (kind === 'transaction' ? VOTED_AFTER_MICROS : MOMENT_MICROS);
  return faultAtMicros + MOMENT_MICROS;
};

/** Writes 1 to x. A transaction writes it to one key on each server. */
const writeOf = ({ protocol, scenario }: ColumnSetup): Operation =>
  makeOperation(writeKindOf(protocol) as WorkloadKind, {
    key: 'x',
    keys: keysOf({ keys: scenario.nodes }),
    value: () => '1',
    amount: () => 1,
    index: () => 0,
    expected: () => null,
    removed: () => '1',
    sampled: () => 'random',
  });

/** Sets up the run that a stage shows: the story's faults, one write by c1 and, after a fault, one read by c2. */
export const setUpQuietRun = async (
  conditions: SharedConditions,
  comparedProtocol: ComparedProtocol,
  loadProtocol: OptionalProtocolLoader,
): Promise<ColumnSetup> => {
  const setup = await setUpColumn(
    { ...conditions, workload: { ...defaultWorkload, clients: 2 } },
    comparedProtocol,
    loadProtocol,
  );
  const { protocol, story } = setup;
  const operation = writeOf(setup);
  const atMicros = writeMicrosOf(story, operation);
  const requests: ScriptEntry[] = [
    { atMicros, intervention: { kind: 'operation', client: 'c1', to: 'orderer', operation } },
  ];
  if (story.faultAtMicros !== null && !limitsOf(protocol).includes('no reads'))
    requests.push({
      atMicros: atMicros + SETTLED_MICROS,
      intervention: {
        kind: 'operation',
        client: 'c2',
        operation: { kind: 'get', key: operation.kind === 'transaction' ? 'a' : 'x' },
      },
    });
  const scenario: Scenario = {
    ...setup.scenario,
    clients: setup.scenario.clients.slice(0, 2).map(({ workload: _workload, ...client }) => client),
    script: [...story.scenario.script, ...requests].sort(
      (one, other) => one.atMicros - other.atMicros,
    ),
  };
  return { ...setup, scenario };
};
