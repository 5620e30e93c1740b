import { type EventOf, isSameRequest, withoutEntry } from '../../../kit/internal.ts';
import { note } from '../teaching/notes.ts';
import {
  type Checkpoint,
  checkpointFor,
  checkpointIfDue,
  type ExecutedLog,
  TrimmedLog,
} from './checkpoint.ts';
import { sendPrepares, stepDown } from './leadership.ts';
import { type MultiPaxos, type Node, slotOutOf } from './server.ts';
import { applyCommand, type Pvalue } from './slots.ts';

/** Returns a message's `checkpoint` field if the slot has been discarded. */
export const withCheckpoint = (
  log: ExecutedLog,
  slot: number,
): { readonly checkpoint?: Checkpoint } => {
  const checkpoint = checkpointFor(log, slot);
  return checkpoint === undefined ? {} : { checkpoint };
};

/** Executes decided commands in slot order and replies to waiting clients. */
const executeDecided = (node: Node): void => {
  const { state } = node;
  const { checkpointAfter, checkpoints } = node.parameters;
  if (checkpoints) state.log = checkpointIfDue(state.log, state.machine, checkpointAfter);
  const isOrdered = node.ruleEnabled('multi-paxos/execute-in-order');
  for (;;) {
    const next =
      state.decisions.get(slotOutOf(state)) ??
      (isOrdered
        ? undefined
        : [...state.decisions.values()].toSorted((a, b) => a.slot - b.slot)[0]);
    if (next === undefined) return;
    state.decisions = withoutEntry(state.decisions, next.slot);
    state.log = state.log.append(next);
    const { answer, machine } = applyCommand(state.machine, next, state.execution);
    const configuration = machine.configurations.at(-1);
    if (configuration && machine.configurations !== state.machine.configurations)
      note(node, 'reconfigure', configuration);
    state.machine = machine;
    if (answer === null) continue;
    const { request, result } = answer;
    if (!state.pending.some((each) => isSameRequest(each, request))) continue;
    state.pending = state.pending.filter((each) => !isSameRequest(each, request));
    node.reply(request, { kind: 'ok', result });
  }
};

/** Installs a checkpoint that is ahead of the log, and returns whether it did. */
const installCheckpoint = (node: Node, checkpoint: Checkpoint | undefined): boolean => {
  if (checkpoint === undefined || checkpoint.last.slot < slotOutOf(node.state)) return false;
  const { state } = node;
  const { slot } = checkpoint.last;
  state.log = new TrimmedLog(checkpoint);
  state.machine = checkpoint.machine;
  state.decisions = new Map([...state.decisions].filter(([each]) => each > slot));
  state.proposals = new Map([...state.proposals].filter(([each]) => each > slot));
  state.reportedUpTo = Math.max(state.reportedUpTo, slot);
  note(node, 'restored', { slot });
  return true;
};

/** Records decisions, which may arrive in any order. */
export const learn = (node: Node, decided: readonly Pvalue[], checkpoint?: Checkpoint): void => {
  const known = node.state.machine.configurations.length;
  const isRestored = installCheckpoint(node, checkpoint);
  const { decisions } = node.state;
  const slotOut = slotOutOf(node.state);
  const unknown = decided.filter(({ slot }) => slot >= slotOut && !decisions.has(slot));
  if (unknown.length === 0 && !isRestored) return;
  note(node, 'learn');
  const { state } = node;
  state.decisions = new Map([...decisions, ...unknown.map((each) => [each.slot, each] as const)]);
  for (const { slot } of unknown) state.proposals = withoutEntry(state.proposals, slot);
  if (state.backoffFactor > 1) state.backoffFactor -= 1;
  executeDecided(node);
  // A new configuration needs its own phase 1 quorum.
  if (state.promises.length > 0 && state.machine.configurations.length > known) sendPrepares(node);
};

/** Learns the slots up to `decidedUpTo` that were accepted in the announcing leader's ballot. */
export const learnUpTo = (node: Node, ballot: number, decidedUpTo: number): void => {
  const { accepted } = node.state;
  const known: Pvalue[] = [];
  for (let slot = slotOutOf(node.state); slot <= decidedUpTo; slot++) {
    const pvalue = accepted.get(slot);
    if (pvalue?.ballot === ballot) known.push(pvalue);
  }
  learn(node, known);
};

/**
 * Learns decisions reported by another server. Followers read a leader's `decidedUpTo` as "my proposals up to
 * here were chosen", so a leader steps down if a higher ballot may have chosen something else.
 */
export const learnFromPeer = (
  node: Node,
  decided: readonly Pvalue[],
  checkpoint?: Checkpoint,
): 'deposed' | 'learned' => {
  const { ballot, leader, proposals } = node.state;
  const highest = decided.reduce(
    (most, each) => Math.max(most, each.ballot),
    checkpoint?.last.ballot ?? 0,
  );
  // A checkpoint does not say which ballots decided its earlier slots.
  const hidesProposal =
    checkpoint !== undefined && [...proposals.keys()].some((slot) => slot <= checkpoint.last.slot);
  const isDeposed = leader === node.id && (highest > ballot || hidesProposal);
  learn(node, decided, checkpoint);
  if (!isDeposed) return 'learned';
  node.state.ballot = Math.max(ballot, highest);
  node.state.leader = null;
  stepDown(node, 'superseded');
  return 'deposed';
};

/** Learns the decisions in a DECISION message. */
export const onDecision = (node: Node, { message }: EventOf<MultiPaxos, 'decision'>): void => {
  const { checkpoint, decided } = message;
  // Slots covered by a checkpoint are not executed.
  const before = Math.max(slotOutOf(node.state), (checkpoint?.last.slot ?? 0) + 1);
  learnFromPeer(node, decided, checkpoint);
  const after = slotOutOf(node.state);
  const last = decided.at(-1);
  if (after > before) note(node, 'execute', { first: before, last: after - 1 });
  else if (last !== undefined && last.slot > after)
    note(node, 'wait-at-hole', { slot: last.slot, slotOut: after });
};

/** Sends a lagging replica its next batch of decisions. */
export const onCatchUp = (node: Node, { from, message }: EventOf<MultiPaxos, 'catchUp'>): void => {
  const { log } = node.state;
  const part = withCheckpoint(log, message.fromSlot);
  const first = part.checkpoint?.last.slot ?? message.fromSlot - 1;
  const decided = log.slice(first, first + 100);
  if (decided.length > 0 || part.checkpoint !== undefined)
    node.send(from, { type: 'decision', decided, ...part });
};
