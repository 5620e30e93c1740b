import { formatDuration } from '../../../kit/presentation/words.ts';
import { descriptionOf } from '../../../narration/cluster.ts';
import type { Task } from '../../../narration/index.ts';
import type { MarkedHarm } from '../../../narration/violations.ts';
import { isServerId } from '../../../sim/data/identifiers.ts';
import type { NoteEffect, NoteOutcome } from '../../../sim/machine/effect.ts';
import { effectsByKind } from '../../../sim/machine/effects-by-kind.ts';
import type { EventRecord } from '../../../sim/run/record.ts';
import type { Run } from '../../../sim/run/run.ts';
import { isPlaced } from '../../../sim/scenario/regions.ts';
import type { Note } from './model.ts';
import { BATCH_EVENTS, type Trace } from './trace.ts';

/** The boxes of a diagram, by event. */
export type Notes = ReadonlyMap<number, readonly Note[]>;

type Content = Omit<Note, 'event' | 'node'>;

const SETBACKS: readonly NoteOutcome[] = ['aborted', 'refused', 'blocked', 'diverged', 'suspected'];

const plain = (kind: Note['kind'], text: string): Content => ({ kind, text, colour: 'neutral' });

/** Columns have no time scale, so a run that is about distances says how long each request took. */
const describeClientStep = (run: Run, { atMicros, effects, index }: EventRecord): Content[] => {
  const completion = effects.find((each) => each.kind === 'complete');
  if (completion === undefined) return [];
  if (completion.answeredBy === null) return [plain('setback', 'gives up')];
  const request =
    isPlaced(run.scenario) && run.operations.find((each) => each.completedByEvent === index);
  return request
    ? [plain('state', `waited ${formatDuration(atMicros - request.invokedAtMicros)}`)]
    : [];
};

/** A box precedes its step's arrows, so it names a message that the step sent first and then counted in its quorum. */
const nameOwnVote = (protocol: Run['protocol'], event: EventRecord, note: NoteEffect): string => {
  if (event.kind !== 'deliver' || !note.quorum?.includes(event.message.message.type)) return '';
  const { label } = protocol.describeMessage(event.message.message);
  const hasVoted = event.effects
    .slice(0, event.effects.indexOf(note))
    .some((each) => each.kind === 'send' && protocol.describeMessage(each.message).label === label);
  return hasVoted ? `, counting its own ${label}` : '';
};

/** Returns whether a box has a stored value's words or amount: `n4 suspected` says `n4?`, and `slews −2 ms` says `moved −2 ms`. */
const says = (text: string, value: string): boolean =>
  value.includes(text) ||
  value
    .replace(/^[a-z]+ (?=[−+]?[\d.]+ \S+$)/, '')
    .split(/[ ?]/)
    .every((word) => text.includes(word));

/** Returns a step's outcomes and callouts, a role that a request gives it and, without epochs, a value that it stores. */
const describeServerStep = ({ protocol }: Run, event: EventRecord): Content[] => {
  const { after, before, effects, node } = event;
  if (after === null) return [];
  const { epoch, leads, role, value } = descriptionOf(protocol, after);
  const earlier = descriptionOf(protocol, before ?? after);
  const office = role.toLowerCase() + (epoch === null ? '' : `, ${protocol.epochWord} ${epoch}`);
  const noted = effectsByKind(effects).notes.flatMap((note): Content[] => {
    const { callout, important, label, outcome } = note;
    if (outcome === undefined)
      return important && callout ? [{ kind: 'state', text: callout, colour: { epoch } }] : [];
    const words = label ?? (outcome === 'elected' ? office : outcome);
    const text = words.replace(RegExp(`^${node}:? `), '') + nameOwnVote(protocol, event, note);
    return [
      SETBACKS.includes(outcome)
        ? plain('setback', text)
        : { kind: 'result', text, colour: { epoch } },
    ];
  });
  const isAsked = event.kind === 'deliver' && !isServerId(event.message.from);
  const isPromoted = isAsked && leads && !earlier.leads && noted.length === 0;
  const all = isPromoted ? [plain('state', role.toLowerCase())] : noted;
  const isStored =
    epoch === null &&
    value !== '' &&
    value !== earlier.value &&
    all.every(({ text }) => !says(text, value));
  return isStored ? [...all, plain('state', value)] : all;
};

/** Returns the box of a violation, unless it lies outside the trace. Divergence is a state, so it comes last. */
const locateHarm = (
  { eventCount, firstEvent, nowMicros, run, steps }: Trace,
  harm: MarkedHarm,
): Note | undefined => {
  const finding = run.broken.find(({ monitor }) => monitor.id === harm.id);
  const atMicros = harm.id === 'convergence' && harm.evidence ? nowMicros : harm.atMicros;
  const past = steps.map(({ event }) => event).filter((event) => event.atMicros <= atMicros);
  const witness = (finding?.violation.at ?? harm.evidence)?.at(-1)?.node;
  const instant = past.filter((event) => event.atMicros === atMicros);
  const isCut = past.length === steps.length && past.at(-1)?.index !== eventCount - 1;
  const event = finding
    ? past.find(({ index }) => index === finding.atEvent)
    : (instant.findLast(({ node }) => node && (witness ? node === witness : !isServerId(node))) ??
      past.at(-1));
  // A monitor can name a client whose reply has not arrived yet.
  const isEarly = finding && witness && !isServerId(witness);
  const node = (isEarly ? undefined : witness) ?? event?.node ?? run.world.nodeIds[0];
  if (isCut || event === undefined || event.index < firstEvent || node === undefined) return;
  const colour = harm.isExpected ? 'caution' : 'bad';
  return { kind: 'harm', event: event.index, node, text: harm.label, colour };
};

/** Lists the boxes from the first action on. A server does not repeat a box until the next action. */
export function* listNotes(trace: Trace): Task<Notes> {
  const { firstEvent, harm, messages, run, steps } = trace;
  // Where hues stand for values, an epoch's hue would name the wrong value.
  const isByValue = messages.some(({ value }) => value !== undefined);
  const hasOneRequest = steps.filter(({ event }) => event.kind === 'operation').length === 1;
  const notes = new Map<number, readonly Note[]>();
  const add = (note: Note): void => {
    notes.set(note.event, [...(notes.get(note.event) ?? []), note]);
  };
  const lastTexts = new Map<string, string>();
  for (const { event } of steps) {
    const { index, kind, node } = event;
    if (index % BATCH_EVENTS === 0) yield;
    if (kind === 'intervention' || kind === 'operation') lastTexts.clear();
    if (node === null || index < firstEvent) continue;
    for (const each of (isServerId(node) ? describeServerStep : describeClientStep)(run, event)) {
      const key = `${node} ${each.kind === 'state'}`;
      if (lastTexts.get(key) === each.text) continue;
      lastTexts.set(key, each.text);
      const text = hasOneRequest ? each.text.replace(/^c\d+#\d+ /, '') : each.text;
      add({ ...each, event: index, node, text, colour: isByValue ? 'neutral' : each.colour });
    }
  }
  const marked = harm && locateHarm(trace, harm);
  if (marked) add(marked);
  return notes;
}
