/**
 * Works out from actions and link settings which loss or delay dial the user has turned, since neither a script nor a
 * shared link stores that.
 */

import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import { isSameValue } from '../../sim/data/same-value.ts';
import type { Run } from '../../sim/run/run.ts';
import { degradationIn } from '../../sim/scenario/degradation.ts';
import type { Intervention } from '../../sim/scenario/intervention.ts';
import { type LinkChanges, linkConditionOf, sceneryOf } from '../../sim/scenario/link-condition.ts';
import { actionsToSetDial, currentDialStrengthOf, type NetworkFaultDial } from './strength.ts';

/** A dial, and the strength to which it is turned. */
export interface DialSetting extends NetworkFaultDial {
  readonly strength: number;
}

const AXES = ['extraDelayMicros', 'loss'] as const;

const targetOf = ({ betweenServers, from, settings, to }: LinkChanges[number]): string =>
  [from, to, Object.keys(settings), Object.keys(betweenServers ?? {})].join('/');

/** Returns the link changes that this dial does not control, and that therefore stay in force when it is turned. */
export const linkChangesKeptByDial = (
  run: Run,
  dial: NetworkFaultDial,
  changes: LinkChanges,
): LinkChanges => {
  const own = actionsToSetDial(run, dial, 0).map(targetOf);
  return changes.filter((each) => !own.includes(targetOf(each)));
};

/** If all the actions turn one dial, returns that dial with its last strength. */
export const findLastDialSetting = (
  run: Run,
  actions: readonly Intervention[],
): DialSetting | undefined => {
  const changes = actions.filter((each) => each.kind === 'setLink');
  const last = changes.at(-1);
  if (last === undefined || changes.length < actions.length) return undefined;
  const { from = 'n1', to = 'n1' } = last;
  const { scenario, world } = run;
  const network = { scenario, nodeIds: world.nodeIds, linkChanges: [...sceneryOf(scenario), last] };
  const amounts = degradationIn(last) ?? linkConditionOf(network, from, to);
  return [[], [to, from], [to]]
    .flatMap((ends) => AXES.map((axis) => ({ axis, ends, strength: amounts[axis] ?? 0 })))
    .find((turn) => {
      const own = actionsToSetDial(run, turn, turn.strength);
      return (
        isSameValue(own, changes.slice(-own.length)) &&
        linkChangesKeptByDial(run, turn, changes).length === 0
      );
    });
};

/**
 * Lists the dials that are above zero at the moment shown: first those of servers, and then those of any other single
 * links.
 */
export const listServerAndLinkDialSettings = (run: Run): readonly DialSetting[] => {
  const { badNetwork, nodeIds } = run.world;
  const all = badNetwork?.links ?? [];
  const links = all.filter(
    ({ from, to }) => from < to || !all.some((back) => back.from === to && back.to === from),
  );
  const servers = nodeIds.filter(isServerId);
  const turnsAt = (...ends: NodeId[]): readonly DialSetting[] =>
    AXES.map((axis) => ({
      axis,
      ends,
      strength: currentDialStrengthOf(run, { axis, ends }),
    })).filter(({ strength }) => strength > 0);
  const ofServers = links.length > 1 ? servers.flatMap((id) => turnsAt(id)) : [];
  const isCovered = ({ axis, ends, strength }: DialSetting): boolean =>
    ofServers.some(
      (each) =>
        each.axis === axis &&
        each.strength === strength &&
        each.ends.every((id) => ends.includes(id)),
    );
  return [
    ...ofServers,
    ...links.flatMap(({ from, to }) => turnsAt(from, to)).filter((each) => !isCovered(each)),
  ];
};

/** Names the links that a dial turns: `all links`, `n3’s links`, `n1 – n2`. */
export const nameDialLinks = ({ ends: [one, other] }: NetworkFaultDial): string =>
  other ? `${one} – ${other}` : one ? `${one}’s links` : 'all links';
