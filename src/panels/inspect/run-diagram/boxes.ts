import { formatDuration } from '../../../kit/presentation/words.ts';
import { nodeDescriptionOf } from '../../../narration/cluster.ts';
import { isServerId } from '../../../sim/data/identifiers.ts';
import type { NoteEffect, NoteOutcome } from '../../../sim/machine/effect.ts';
import { effectsByKind } from '../../../sim/machine/effects-by-kind.ts';
import type { EventRecord } from '../../../sim/run/record.ts';
import type { Run } from '../../../sim/run/run.ts';
import { isPlaced } from '../../../sim/scenario/regions.ts';
import type { LifelineNote } from './model.ts';

/** A text box for a lifeline of the message diagram, without its event and node. */
export type LifelineBoxContent = Omit<LifelineNote, 'event' | 'node'>;

const SETBACKS: readonly NoteOutcome[] = ['aborted', 'refused', 'blocked', 'diverged', 'suspected'];

const plain = (kind: LifelineNote['kind'], text: string): LifelineBoxContent => ({
  kind,
  text,
  colour: 'neutral',
});

/**
 * Returns the box for a client's step, which is "gives up" after a timeout. In a run with regions, a completed request
 * gets a box with its duration, because the diagram's columns are not to scale.
 */
const describeClientStep = (
  run: Run,
  { atMicros, effects, index }: EventRecord,
): LifelineBoxContent[] => {
  const completion = effects.find((each) => each.kind === 'complete');
  if (completion === undefined) return [];
  if (completion.answeredBy === null) return [plain('setback', 'gives up')];
  const request =
    isPlaced(run.scenario) && run.operations.find((each) => each.completedByEvent === index);
  return request
    ? [plain('state', `waited ${formatDuration(atMicros - request.invokedAtMicros)}`)]
    : [];
};

/**
 * Returns ", counting its own …" if the step sent a message and then counted that message in its quorum, and otherwise
 * the empty string. The box is drawn before the step's arrows, so the count would otherwise look one too high.
 */
const nameOwnVote = (protocol: Run['protocol'], event: EventRecord, note: NoteEffect): string => {
  if (event.kind !== 'deliver' || !note.quorum?.includes(event.message.message.type)) return '';
  const { label } = protocol.describeMessage(event.message.message);
  const hasVoted = event.effects
    .slice(0, event.effects.indexOf(note))
    .some((each) => each.kind === 'send' && protocol.describeMessage(each.message).label === label);
  return hasVoted ? `, counting its own ${label}` : '';
};

/**
 * Returns whether a box's `text` already conveys a node's stored `value`, by containing its words or its amount. For
 * example, `n4 suspected` conveys `n4?`, and `slews −2 ms` conveys `moved −2 ms`.
 */
const says = (text: string, value: string): boolean =>
  value.includes(text) ||
  value
    .replace(/^[a-z]+ (?=[−+]?[\d.]+ \S+$)/, '')
    .split(/[ ?]/)
    .every((word) => text.includes(word));

/**
 * Returns the boxes for a server's step: its outcomes and important callouts, or a leading role that a client's request
 * gave it. If the server has no epoch (term, view or ballot), a newly stored value also gets a box.
 */
const describeServerStep = ({ protocol }: Run, event: EventRecord): LifelineBoxContent[] => {
  const { after, before, effects, node } = event;
  if (after === null) return [];
  const { epoch, leads, role, value } = nodeDescriptionOf(protocol, after);
  const earlier = nodeDescriptionOf(protocol, before ?? after);
  const office = role.toLowerCase() + (epoch === null ? '' : `, ${protocol.epochWord} ${epoch}`);
  const noted = effectsByKind(effects).notes.flatMap((note): LifelineBoxContent[] => {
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

/** Lists the boxes that an event could have on its node's lifeline. */
export const listLifelineBoxes = (run: Run, event: EventRecord): readonly LifelineBoxContent[] => {
  if (event.node === null) return [];
  return (isServerId(event.node) ? describeServerStep : describeClientStep)(run, event);
};
