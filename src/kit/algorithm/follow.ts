import { isServerId } from '../../sim/data/identifiers.ts';
import type { NoteEffect, WireMessage } from '../../sim/machine/effect.ts';
import { effectsByKind } from '../../sim/machine/effects-by-kind.ts';
import { isRequest } from '../../sim/machine/wire.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { chooseHandler } from './fields.ts';
import type { Listing, PseudocodeBlock, PseudocodeLine, Trigger } from './listing.ts';

/** A line that a step executed, and the note that proves it. */
export interface ExecutedLine {
  readonly line: PseudocodeLine;
  readonly note: NoteEffect;
}

/** The part of a listing that one step executed. */
export interface ExecutedPseudocode {
  /** The event's block, followed by any other in which a line ran. */
  readonly blocks: readonly PseudocodeBlock[];
  /** In the order of execution. */
  readonly lines: readonly ExecutedLine[];
}

/** Returns the event that a server handled in a step, or null if no handler can have run. */
export const triggerOf = (record: EventRecord): Trigger | null => {
  if (record.node === null || !isServerId(record.node)) return null;
  const role = (record.before ?? record.after)?.value ?? null;
  if (record.kind === 'start' || record.kind === 'peersChanged')
    return { event: record.kind, role, operation: null };
  if (record.kind === 'timer') return { event: record.timer, role, operation: null };
  if (record.kind !== 'deliver') return null;
  return messageTrigger(record.message.message, role);
};

const messageTrigger = (message: WireMessage, role: string | null): Trigger => {
  const operation = isRequest(message) ? message.operation.kind : null;
  return { event: message.type, role, operation };
};

/** Returns whether a block handles an event. */
export const handles = (
  { triggers }: PseudocodeBlock,
  { event, operation, role }: Trigger,
): boolean =>
  triggers.some(
    (trigger) =>
      trigger.event === event &&
      (trigger.role ?? role) === role &&
      // A custom operation's kind is its signature, such as `lock(key)`.
      (trigger.operation === null || trigger.operation === operation?.split('(')[0]),
  );

/** Returns the block for a message in a state of the chart, or else in any. Its heading then says why it does not run. */
export const handlerOf = (
  listing: Listing,
  message: WireMessage,
  role: string | null,
): PseudocodeBlock | undefined =>
  chooseHandler(
    listing.filter((block) => handles(block, messageTrigger(message, role))),
    message,
  ) ??
  listing.find((block) =>
    block.triggers.some((each) => handles(block, messageTrigger(message, each.role))),
  );

const linesIn = ({ heading, lines }: PseudocodeBlock): readonly PseudocodeLine[] => [
  heading,
  ...lines,
];

/** A restart has the same event as the first start, at which there is nothing to recover. */
const isUnrunRecovery = ({ heading }: PseudocodeBlock, record: EventRecord): boolean =>
  record.kind === 'start' && record.incarnation === 0 && heading.text === 'on restart';

/** Returns what a step executed, or null if it ran no block. */
export const executionOf = (whole: Listing, record: EventRecord): ExecutedPseudocode | null => {
  const trigger = triggerOf(record);
  if (trigger === null) return null;
  const listing = whole.filter((block) => !isUnrunRecovery(block, record));
  const handlers = listing.filter((block) => handles(block, trigger));
  // A note can be on several lines. One in a block that handles this event comes first.
  const candidates = [...handlers, ...listing.filter(({ kind }) => kind !== 'on'), ...listing];
  const found = effectsByKind(record.effects).notes.flatMap((note) => {
    const marks = ({ notes }: PseudocodeLine): boolean => notes.includes(note.id ?? '');
    const block = candidates.find((each) => linesIn(each).some(marks));
    const line = block && linesIn(block).find(marks);
    return block && line ? [{ block, line, note }] : [];
  });
  const marked = found.map(({ block }) => block);
  const entry =
    marked.find((block) => handlers.includes(block)) ??
    (record.kind === 'deliver' ? chooseHandler(handlers, record.message.message) : handlers[0]);
  const blocks = [...new Set(entry === undefined ? marked : [entry, ...marked])];
  return blocks.length === 0
    ? null
    : { blocks, lines: found.map(({ line, note }) => ({ line, note })) };
};
