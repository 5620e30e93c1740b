import { isSameValue, keysOf, type OperationRecord, operationText } from '../../../kit/internal.ts';
import {
  claimedRequest,
  discardedCheck,
  readChecks,
  readFacts,
  spreadChecks,
  spreadFacts,
  statesDuring,
} from '../../families/stores/claims.testing.ts';
import type { Truths } from '../../testing/check-sentence.ts';
import type { SentenceChecks, ShownClaim } from '../../testing/claim-checks.ts';
import { formatObject, isEdit, objectIdOf, readKey, valuesOf } from '../algorithm/objects.ts';
import type { Message, Replica } from '../algorithm/state.ts';
import { contains, covers } from '../algorithm/vectors.ts';

type Claim = ShownClaim<Replica>;

const hasSeen = ({ vector }: Replica, request: OperationRecord, claim: Claim): boolean => {
  const [source] = statesDuring(claim, request);
  return (
    source !== undefined && (vector[source.self.id] ?? 0) >= (source.vector[source.self.id] ?? 0)
  );
};

/** A set knows an element by its value, and a register knows a write by the timestamp that its source gave it. */
const stores = ({ objects, self }: Replica, request: OperationRecord, claim: Claim): boolean => {
  const { operation } = request;
  if (operation.kind !== 'put' && operation.kind !== 'insert') return true;
  const id = objectIdOf(operation);
  if (!valuesOf(objects.get(id), self.parameters).includes(operation.value)) return false;
  if (operation.kind === 'insert') return true;
  const step = [...claim.run.records.between(request.invokedByEvent, claim.run.eventCount)].find(
    ({ node, operation: cause }) => cause === request.id && claim.servers.includes(node ?? ''),
  );
  const [before, written] = [step?.before, step?.after].map(
    (state) => (state?.context as Replica | undefined)?.objects.get(id)?.payload,
  );
  return !isSameValue(before, written) && isSameValue(objects.get(id)?.payload, written);
};

const missedUpdates = (claim: Claim): readonly OperationRecord[] => {
  const read = claimedRequest(claim);
  const [replica] = statesDuring(claim, read);
  return claim.run.operations.filter(
    (edit) =>
      replica &&
      edit.outcome === 'ok' &&
      isEdit(edit.operation) &&
      keysOf(read.operation).includes(edit.operation.key) &&
      Number(edit.completedByEvent) <= read.invokedByEvent &&
      !hasSeen(replica, edit, claim),
  );
};

const isCounter = ({ run }: Claim, key: string): boolean =>
  run.operations.some(({ operation }) => operation.kind === 'add' && operation.key === key);

const readsRegister = (claim: Claim): boolean => {
  const { completedByEvent, operation: read } = claimedRequest(claim);
  const edits = claim.run.operations.filter(
    ({ invokedByEvent, operation }) =>
      invokedByEvent < claim.run.eventCount &&
      isEdit(operation) &&
      keysOf(read).includes(operation.key),
  );
  return (
    edits.length > 0 &&
    edits.every(
      (each) => each.operation.kind === 'put' || each.invokedByEvent >= Number(completedByEvent),
    )
  );
};

const registerFacts = readFacts<Replica>(({ answeredBy }) => ({ server: answeredBy }));

const readTruth = (claim: Claim): Truths => {
  if (readsRegister(claim)) return registerFacts['read']?.(claim) ?? false;
  const { answeredBy, operation, result } = claimedRequest(claim);
  const initial = isCounter(claim, keysOf(operation)[0] ?? '') ? '0' : 'nothing';
  return (
    result?.kind === 'value' && {
      states: {
        server: answeredBy,
        result: result.value ?? initial,
        count: missedUpdates(claim).length || null,
      },
    }
  );
};

export const checks: SentenceChecks<
  Replica,
  Message | { readonly type: 'request'; readonly operation: OperationRecord['operation'] }
> = {
  steps: {
    update: ({ after, before, hasReplied, received }) =>
      hasReplied &&
      !covers(before.vector, after.vector) && {
        states: { edit: operationText(received('request').operation) },
        saysIf: { broadcasts: after.log.length > before.log.length },
      },
    deliver: ({ after, before, received }, { value }) =>
      [received('operation').update, ...before.heldBack]
        .filter(
          (update) =>
            `${update.replica}:${update.sequence}` === value && contains(after.vector, update),
        )
        .map((update) => ({
          states: { edit: operationText(update.edit), source: update.replica },
          saysIf: { again: contains(before.vector, update) },
        })),
    merge: ({ after, before, received }) =>
      [...received('state').objects].map(([id, { key }]) => ({
        states: { key, value: formatObject(after.objects.get(id), after.self.parameters) },
        mayState: { old: formatObject(before.objects.get(id), after.self.parameters) },
      })),
    'held-back'({ after, received }) {
      const { update } = received('operation');
      return (
        !contains(after.vector, update) &&
        !covers(after.vector, update.past) && { states: { edit: operationText(update.edit) } }
      );
    },
  },
  endingFacts: {
    ...spreadFacts<Replica>(
      ({ objects, self }, key, claim) =>
        readKey(objects, key, self.parameters) ?? (isCounter(claim, key) ? '0' : 'empty'),
      hasSeen,
    ),
    'tag-reused': (claim) => ({
      states: {
        nodes: claim.nodes,
        source: statesDuring(claim, claimedRequest(claim))[0]?.self.id,
      },
    }),
    read: readTruth,
    'stale-read': readTruth,
  },
  answerFacts: {
    read(claim) {
      const { result } = claimedRequest(claim);
      const remover = claim.run.operations.find(
        ({ operation }) => operation.kind === 'remove',
      )?.answeredBy;
      return (
        result?.kind === 'value' && { states: { result: result.value }, mayState: { remover } }
      );
    },
  },
  endings: {
    ...spreadChecks<Replica>(
      ({ objects, self }, key) => readKey(objects, key, self.parameters)?.split(',') ?? [],
      hasSeen,
    ),
    discarded: discardedCheck(stores),
    'tag-reused': (claim) =>
      claim.run.scenario.script.some(({ intervention }) => intervention.kind === 'wipeDisk') &&
      claim.each((replica) => hasSeen(replica, claimedRequest(claim), claim)),
    read: (claim) => missedUpdates(claim).length === 0,
    unmerged: ({ running, state }) =>
      running.some((id) => running.some((other) => !covers(state(id).vector, state(other).vector))),
    'stale-read': (claim) =>
      readsRegister(claim)
        ? readChecks['stale-read']?.(claim) === true
        : missedUpdates(claim).length > 0,
  },
};
