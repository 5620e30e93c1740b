/**
 * Reduces the actions of one instant to their net effect, which is all that their shared caption reports. Several
 * actions share an instant when the user takes them while the run is paused.
 */

import { formatCount, toSentence } from '../../kit/presentation/words.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { WorldView } from '../../sim/protocol/world-view.ts';
import type { Run } from '../../sim/run/run.ts';
import { isLinkReset } from '../../sim/scenario/degradation.ts';
import type { Intervention, InterventionOf } from '../../sim/scenario/intervention.ts';
import type { ActionOutcomeDetails } from '../model/outcome.ts';
import type { NarrationStop } from '../model/stop.ts';
import { describeIntervention } from '../text/interventions.ts';
import { type DirectedLink, linkGroupText } from '../text/link-group.ts';

type Kind = Intervention['kind'];

/**
 * For each kind of action, the kinds that cancel its effect if they apply to the same server, or to no particular
 * server. A restart does not cancel a crash, which has erased the server's memory.
 */
const CANCELLED_BY: Partial<Record<Kind, readonly Kind[]>> = {
  partition: ['partition', 'heal'],
  heal: ['heal'],
  hold: ['release'],
  pause: ['resume', 'kill'],
  resume: ['pause'],
  setClock: ['setClock'],
  betray: ['betray'],
};

const nodeOf = (action: Intervention) => ('node' in action ? action.node : null);

/** Whether an action determines if a link is cut, regardless of the link's earlier state. */
const decidesLink = (
  { intervention, links = [] }: ActionOutcomeDetails,
  { from, to }: DirectedLink,
): boolean =>
  intervention.kind === 'partition'
    ? [from, to].every((id) => isServerId(id) || intervention.groups.flat().includes(id))
    : intervention.kind === 'heal' || links.some((each) => each.from === from && each.to === to);

const withoutKeysOf = <Settings extends object>(
  settings: Settings,
  others: readonly (object | undefined)[],
): Partial<Settings> =>
  Object.fromEntries(
    Object.entries(settings).filter(([key]) => !others.some((each) => each && key in each)),
  ) as Partial<Settings>; // The cast above is safe, because keys were only removed.

/**
 * Returns the part of a change of disk or link settings that the `later` actions leave in force, or null if none
 * remains.
 */
const remainingChange = (
  change: InterventionOf<'setDisk' | 'setLink'>,
  later: readonly Intervention[],
): Intervention | null => {
  const isEmpty = (settings: object): boolean => Object.keys(settings).length === 0;
  if (change.kind === 'setDisk') {
    const settings = withoutKeysOf(
      change.settings,
      later.flatMap((each) =>
        each.kind === 'setDisk' && each.node === change.node ? each.settings : [],
      ),
    );
    return isEmpty(settings) ? null : { ...change, settings };
  }
  if (later.some(isLinkReset)) return null;
  const covering = later
    .filter((each) => each.kind === 'setLink')
    .filter(({ from = change.from, to = change.to }) => from === change.from && to === change.to);
  if (change.betweenServers) {
    const betweenServers = withoutKeysOf(
      change.betweenServers,
      covering.map((each) => each.betweenServers),
    );
    return isEmpty(betweenServers) ? null : { ...change, betweenServers };
  }
  const settings = withoutKeysOf(
    change.settings,
    covering.map((each) => each.settings),
  );
  return isEmpty(settings) ? null : { ...change, settings };
};

/**
 * Returns whether an action changes link settings that `later` actions of the same instant completely replace, as
 * happens when a dial is dragged.
 */
export const isLinkChangeSuperseded = (
  action: Intervention,
  later: readonly Intervention[],
): boolean =>
  action.kind === 'setLink' && later.length > 0 && remainingChange(action, later) === null;

/** Returns what remains of an action after the `later` actions of the same instant, or null if they cancel it. */
const remainderOf = (
  action: ActionOutcomeDetails,
  later: readonly ActionOutcomeDetails[],
): ActionOutcomeDetails | null => {
  const { intervention: own, links = [] } = action;
  const others = later.map(({ intervention }) => intervention);
  if (own.kind === 'cut' || own.kind === 'mend') {
    const kept = links.filter((link) => !later.some((each) => decidesLink(each, link)));
    if (kept.length === 0) return null;
    return kept.length === links.length
      ? action
      : { ...action, links: kept, sentence: toSentence(linkGroupText(own.kind, kept)) };
  }
  if (own.kind === 'setLink' || own.kind === 'setDisk') {
    const intervention = remainingChange(own, others);
    return isSameValue(intervention, own)
      ? action
      : intervention && {
          ...action,
          intervention,
          sentence: toSentence(describeIntervention(intervention)),
        };
  }
  const isCancelled = others.some(
    (each) => CANCELLED_BY[own.kind]?.includes(each.kind) && nodeOf(each) === nodeOf(own),
  );
  return isCancelled ? null : action;
};

/** Leaves out what later actions of the same instant have undone or replaced. The last action always remains. */
export const withoutSupersededActions = (
  stops: readonly NarrationStop[],
): readonly NarrationStop[] =>
  stops.flatMap((stop, index): NarrationStop | [] => {
    const later = stops
      .slice(index + 1)
      .flatMap(({ action }) => (action && !action.isSkipped ? action : []));
    if (stop.type !== 'action' || stop.action.isSkipped || later.length === 0) return stop;
    const action = remainderOf(stop.action, later);
    return action ? { ...stop, action } : [];
  });

/**
 * Returns a sentence that counts the messages lost on links that were cut and healed again within one instant. No other
 * sentence mentions such a cut. Returns the empty string if none were lost.
 */
export const describeMessagesLostInBriefCut = (
  { interventions }: Run,
  actions: readonly NarrationStop[],
  world: WorldView,
): string => {
  const last = actions.at(-1);
  const cuts = interventions.filter(
    ({ atMicros, entry, index }) =>
      atMicros === last?.atMicros &&
      index < last.event &&
      ['cut', 'partition'].includes(entry.intervention.kind),
  );
  const firstEvent = cuts[0]?.index;
  if (firstEvent === undefined) return '';
  const { length } = [
    ...cuts.flatMap(({ destroyed }) => destroyed),
    ...world
      .messages()
      .filter(({ cause, lossReason }) => lossReason === 'cut' && cause > firstEvent),
  ].filter(({ from, to }) => !world.isCut(from, to));
  return length === 0
    ? ''
    : `${formatCount(length, 'message was', 'messages were')} lost in a brief cut.`;
};
