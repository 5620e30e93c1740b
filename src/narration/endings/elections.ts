/**
 * Adds sentences about how an election has ended, which the sentences about the cluster and its requests would
 * otherwise leave out.
 */

import { groupBy } from '../../check/replicas/difference.ts';
import { formatServers } from '../../kit/presentation/words.ts';
import { isChanged } from '../../sim/changes/changes.ts';
import type { Phases } from '../../sim/protocol/phases.ts';
import { nodeDescriptionOf } from '../cluster/descriptions.ts';
import type { Lookahead } from '../lookahead/lookahead.ts';
import { notesBetween } from '../lookahead/notes.ts';
import type { CaptionClaim } from '../model/claim.ts';
import type { NarrationStop } from '../model/stop.ts';
import { createNoteClassifier } from '../phases/occurrences.ts';

/**
 * Returns a claim that says why an election fails, if the user started it by firing a timer. Returns null if any server
 * wins an election afterwards.
 */
export const describeFailedElection = (
  firstStop: NarrationStop | undefined,
  phases: Phases<never>,
  { fromEvent, log, notes }: Lookahead,
): CaptionClaim | null => {
  const action = firstStop?.action?.intervention;
  if (action?.kind !== 'fireTimer') return null;
  const later = notes.filter(({ record }) => record.index >= fromEvent);
  if (later.some(({ effect }) => effect.outcome === 'elected')) return null;
  const classify = createNoteClassifier(phases);
  const steps = later.flatMap((note) => {
    const phase = classify(note)?.phase;
    const words = phase?.failure?.([action.node], note);
    return words ? { ...note, part: phase?.election, words } : [];
  });
  const start = steps.findLast(({ node, part }) => part === 'start' && node === action.node);
  if (start === undefined) return null;
  const refusals = steps.filter(
    ({ part, record }) =>
      part === 'refusal' && record.kind === 'deliver' && record.message.from === action.node,
  );
  const [title, reason] = (groupBy(refusals, ({ id }) => id)[0]?.[0] ?? start).words;
  // Omit the reason if the user has changed a formula, which could make any reason false.
  const text = isChanged(log.scenario) ? `${title}.` : `${title}: ${reason}.`;
  return { source: 'plain', kind: 'failed-election', isDirect: true, nodes: [action.node], text };
};

interface Episode {
  readonly firstStop: NarrationStop | undefined;
  readonly lookahead: Lookahead;
  /** The requests' fates (what had become of each) just before the action. */
  readonly earlier: readonly CaptionClaim[];
}

/**
 * Returns a claim that names a new leader, to go with the requests' results. It does so if the user fired a timeout, or
 * if the new leader has overwritten a copy of an undecided write.
 */
export const describeTakeover = (
  fates: readonly CaptionClaim[],
  { earlier, lookahead: { fromEvent, log, notes, world }, firstStop }: Episode,
): readonly CaptionClaim[] => {
  if (fates.length === 0 || !log.protocol.needsLeader) return [];
  const win = notesBetween(notes, fromEvent, world.eventCount).findLast(
    ({ effect }) => effect.outcome === 'elected',
  );
  if (win === undefined) return [];
  const { leads, role } = nodeDescriptionOf(log.protocol, world.node(win.node).state);
  const { request, result } = fates.findLast((each) => each.result?.effect === 'pending') ?? {};
  const before =
    earlier.find((each) => each.request?.id === request?.id)?.result?.holders?.running ?? [];
  const emptied = before.filter(
    (id) => world.node(id).status === 'up' && result?.holders?.running.includes(id) === false,
  );
  if (!leads || (emptied.length === 0 && firstStop?.action?.intervention.kind !== 'fireTimer'))
    return [];
  const effect =
    emptied.length > 0 ? `, and has overwritten that write on ${formatServers(emptied)}` : '';
  const text = `${win.node} has become the ${role.toLowerCase()}${effect}.`;
  return [
    { source: 'plain', kind: 'takeover', isDirect: true, nodes: [win.node, ...emptied], text },
  ];
};
