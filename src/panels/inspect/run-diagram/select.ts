import type { MessageId } from '../../../sim/data/identifiers.ts';
import { isServerId } from '../../../sim/data/identifiers.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import { type EventRecord, type MessageInFlight, messageIdOf } from '../../../sim/run/record.ts';
import type { Mark } from './model.ts';

type Note = Extract<Mark, { readonly text: string }>;

const BAD = new Set(['aborted', 'refused', 'blocked', 'diverged']);

/** Returns what an event decided or, in a protocol without epochs, what its server now stores. */
const notesOf = (protocol: Protocol, { node, before, after, effects }: EventRecord): Note[] => {
  if (node === null || after === null) return [];
  if (!isServerId(node))
    return effects.some((each) => each.kind === 'complete' && each.answeredBy === null)
      ? [{ kind: 'result', node, text: 'gives up', colour: 'bad' }]
      : [];
  const { epoch, role, value } = protocol.describeNode(after);
  const results = effects.flatMap((each): Note[] => {
    if (each.kind !== 'note') return [];
    if (each.outcome === undefined)
      return each.important && each.callout
        ? [{ kind: 'value', node, text: each.callout, colour: { epoch } }]
        : [];
    const office = role.toLowerCase() + (epoch === null ? '' : `, ${protocol.epochWord} ${epoch}`);
    const label = each.label ?? (each.outcome === 'elected' ? office : each.outcome);
    const colour = BAD.has(each.outcome)
      ? 'bad'
      : each.outcome === 'suspected'
        ? 'neutral'
        : { epoch };
    return [{ kind: 'result', node, text: label.replace(RegExp(`^${node}:? `), ''), colour }];
  });
  const isStored =
    epoch === null && value !== '' && before && protocol.describeNode(before).value !== value;
  return isStored &&
    results.every((each) => !each.text.includes(value) && !value.includes(each.text))
    ? [...results, { kind: 'value', node, text: value, colour: 'neutral' }]
    : results;
};

/** Returns the index of the event that asked for an event's sends. */
export const originOf = (event: EventRecord): number =>
  event.kind === 'diskDone' ? event.cause : event.index;

/** Chooses the notes and messages to draw. Each drawn message has the number of times that it was sent. */
export const select = (protocol: Protocol, events: readonly EventRecord[]) => {
  const notes = new Map<number, readonly Note[]>();
  const lastNotes = new Map<string, string>();
  const triggers = new Map<number, MessageId>();
  const drawn = new Map<MessageId, number>();
  const originals = new Map<string, MessageId>();
  const repeats = new Map<MessageId, MessageId>();
  /** Each message's epoch, or that of its last folded retry. */
  const epochs = new Map<MessageId, number | null>();
  const lost = new Set(
    events
      .flatMap((each) =>
        each.kind === 'lost' ? each.message : 'destroyed' in each ? each.destroyed : [],
      )
      .map(messageIdOf),
  );
  // Where hues stand for values, an epoch's hue would name the wrong one.
  const isByValue = events.some(({ sent }) =>
    sent.some(({ message }) => protocol.describeMessage(message).value !== undefined),
  );
  const isAlone = events.filter(({ kind }) => kind === 'operation').length === 1;
  for (const event of events) {
    if (event.kind === 'intervention') {
      for (const key of lastNotes.keys()) if (key.endsWith('result')) lastNotes.delete(key);
      // A fault or a repair makes a retry worth drawing again.
      if (event.entry.intervention.kind !== 'operation') originals.clear();
    }
    if (event.kind === 'deliver') triggers.set(event.index, messageIdOf(event.message));
    for (const note of notesOf(protocol, event)) {
      const key = `${note.node} ${note.kind}`;
      if (lastNotes.get(key) === note.text) continue;
      lastNotes.set(key, note.text);
      const text = isAlone ? note.text.replace(/^c\d+#\d+ /, '') : note.text;
      const colour = isByValue && note.colour !== 'bad' ? 'neutral' : note.colour;
      notes.set(event.index, [...(notes.get(event.index) ?? []), { ...note, text, colour }]);
    }
    const trigger = triggers.get(originOf(event));
    const isCaused = event.kind === 'operation' || (trigger !== undefined && drawn.has(trigger));
    for (const sent of event.sent) {
      const { epoch, family, isRoutine, label } = protocol.describeMessage(sent.message);
      // The receipts of a reliable channel are no part of a protocol.
      if (isRoutine && sent.message.type === 'received') continue;
      const isAck = family === 'acknowledgement' && trigger !== undefined;
      if (isAck ? !isCaused && !repeats.has(trigger) : (isRoutine ?? family === 'heartbeat'))
        continue;
      const id = messageIdOf(sent);
      const request = family === 'client' && sent.operation;
      // A campaign that fails again in a higher epoch is a retry too.
      const content =
        family === 'vote' || isAck ? label.replace(`${epoch}`, '') : `${label} ${epoch}`;
      const key = [
        sent.from,
        sent.to,
        content,
        request,
        lost.has(id) || sent.lossReason !== null,
      ].join();
      epochs.set(id, epoch);
      const original = isCaused ? undefined : originals.get(key);
      if (original !== undefined) repeats.set(id, original);
      else {
        originals.set(key, id);
        drawn.set(id, 1);
      }
    }
  }
  const wanted = new Set(drawn.keys());
  // Nothing is drawn without its cause, even if that is a heartbeat or a retry, and no broadcast is drawn in part.
  for (const event of events.toReversed()) {
    const trigger = triggers.get(originOf(event));
    const ids = event.sent.map(messageIdOf);
    const sends = ids.some((id) => drawn.has(id));
    if (sends) for (const id of ids) if (repeats.has(id)) drawn.set(id, 1);
    const decides = notes.get(event.index)?.some(({ node }) => isServerId(node));
    if (trigger !== undefined && (sends || decides)) drawn.set(trigger, 1);
  }
  // One answer to a routine broadcast would pass for its quorum, so that whole round is drawn.
  const answers = events.flatMap((event) =>
    event.kind === 'deliver' && !wanted.has(messageIdOf(event.message))
      ? event.sent
          .filter(({ to }) => to === event.message.from)
          .map((sent) => ({ asked: event.message, sent }))
      : [],
  );
  const rounds = new Set(
    answers.flatMap(({ asked, sent }) =>
      drawn.has(messageIdOf(sent)) && !wanted.has(messageIdOf(sent)) ? asked.cause : [],
    ),
  );
  for (const { asked, sent } of answers)
    if (rounds.has(asked.cause)) for (const each of [asked, sent]) drawn.set(messageIdOf(each), 1);
  // A campaign that is noted, or that goes on to anything drawn, is no mere retry.
  const campaignOf = (sent: MessageInFlight): string =>
    `${sent.from} ${epochs.get(messageIdOf(sent))}`;
  const fruitful = new Set(
    events.flatMap(({ sent }) =>
      sent.filter((each) => drawn.has(messageIdOf(each))).map(campaignOf),
    ),
  );
  const begun = new Map<string, EventRecord>();
  for (const event of events)
    for (const sent of event.sent) {
      const [id, campaign] = [messageIdOf(sent), campaignOf(sent)];
      if (!begun.has(campaign)) begun.set(campaign, event);
      const isFirst =
        repeats.has(id) && begun.get(campaign) === event && !triggers.has(originOf(event));
      if (isFirst && (fruitful.has(campaign) || notes.has(originOf(event)))) drawn.set(id, 1);
    }
  // A retry that is drawn has its answers.
  for (const event of events) {
    const trigger = triggers.get(originOf(event));
    if (trigger !== undefined && drawn.has(trigger))
      for (const id of event.sent.map(messageIdOf)) if (repeats.has(id)) drawn.set(id, 1);
  }
  const latest = new Map<MessageId, MessageId>();
  for (const [id, original] of repeats) {
    const shown = latest.get(original) ?? original;
    if (drawn.has(id)) latest.set(original, id);
    else {
      drawn.set(shown, (drawn.get(shown) ?? 1) + 1);
      epochs.set(shown, epochs.get(id) ?? null);
    }
  }
  const routine = events
    .flatMap(({ sent }) => sent.map(messageIdOf))
    .filter((id) => !drawn.has(id) && !repeats.has(id)).length;
  return { notes, drawn, epochs, lost, triggers, routine };
};
