/** What each link does to messages, whether that was set for the whole network, for one link, in Setup or by a story. */

import { isServerId, type NodeId } from '../data/identifiers.ts';
import { isSameValue } from '../data/same-value.ts';
import type { Micros } from '../data/time.ts';
import { degradationAfter, degradeLink, linkChangesInForce, withoutZeros } from './degradation.ts';
import type { Degradation, Intervention, InterventionOf, LinkSettings } from './intervention.ts';
import { latencyByRegion } from './regions.ts';
import { defaultLinkSettings, type Scenario } from './scenario.ts';

/** Changes to links, in order. */
export type LinkChanges = readonly InterventionOf<'setLink'>[];

/** The network at one moment. A `World` is one. */
export interface Network {
  readonly scenario: Scenario;
  readonly nodeIds: readonly NodeId[];
  readonly linkChanges: LinkChanges;
}

/** What one direction of a link does. */
export interface LinkCondition {
  readonly from: NodeId;
  readonly to: NodeId;
  /** The settings that a message meets. */
  readonly settings: LinkSettings;
  /** By how much actions have raised its longest delay, or 0. */
  readonly extraDelayMicros: Micros;
  /** The same for its shortest delay, which a slow link raises and a slow network does not. */
  readonly leastExtraMicros: Micros;
  /** Its probability of loss if actions have raised that, or else 0. */
  readonly loss: number;
}

/** The highest loss and extra delay among some links. */
export interface BadNetwork extends Degradation {
  /** False if only the setup loses messages, which Heal does not change. */
  readonly canHeal: boolean;
  /** Whether every link between servers is bad. */
  readonly isEverywhere: boolean;
  /** The links that are worse than the rest. */
  readonly links: readonly LinkCondition[];
}

/** Returns the settings that a scenario and some changes give a link, apart from a lossy or slow network. */
export const ownLinkSettings = (
  { network, regions }: Scenario,
  from: NodeId,
  to: NodeId,
  changes: LinkChanges = [],
): LinkSettings => {
  const latencyMicros = regions && latencyByRegion(regions, from, to);
  const settings = { ...defaultLinkSettings, ...network, ...(latencyMicros && { latencyMicros }) };
  for (const change of changes)
    if ((change.from ?? from) === from && (change.to ?? to) === to)
      Object.assign(settings, change.settings);
  return settings;
};

/**
 * Returns the scenery: the latencies that a story sets at time 0, such as those of a distant data centre. They are
 * not faults, so they are not drawn in amber, and Heal keeps them.
 */
export const sceneryOf = ({ captions, freePlay, script }: Scenario): LinkChanges =>
  freePlay && !captions?.length
    ? []
    : linkChangesInForce(
        script.flatMap((each) => (each.atMicros === 0 ? each.intervention : [])),
      ).filter(({ settings }) => settings.latencyMicros && !settings.loss);

/** Whether an action sets the scenery, as Heal does again. It compares values, because a link keeps no identities. */
export const isScenery = (scenario: Scenario, action: Intervention): boolean =>
  sceneryOf(scenario).some((each) => isSameValue(each, action));

/** Returns what one direction of a link does. */
export const linkConditionOf = (
  { linkChanges, scenario }: Network,
  from: NodeId,
  to: NodeId,
): LinkCondition => {
  const scenery = sceneryOf(scenario).filter((one) =>
    linkChanges.some((each) => isSameValue(each, one)),
  );
  const usual = ownLinkSettings(scenario, from, to, scenery);
  const settings = degradeLink(
    ownLinkSettings(scenario, from, to, linkChanges),
    [from, to].every(isServerId) ? linkChanges.reduce(degradationAfter, undefined) : undefined,
  );
  return {
    from,
    to,
    settings,
    extraDelayMicros: Math.max(0, settings.latencyMicros[1] - usual.latencyMicros[1]),
    leastExtraMicros: Math.max(0, settings.latencyMicros[0] - usual.latencyMicros[0]),
    loss: settings.loss > usual.loss ? settings.loss : 0,
  };
};

const withChanges = (
  { linkChanges, nodeIds, scenario }: Network,
  test: (change: InterventionOf<'setLink'>) => boolean,
): Network => ({ nodeIds, scenario, linkChanges: linkChanges.filter(test) });

/**
 * Returns what a link does unless an action singles it out. The default, n1 to n1, stands for a link within one
 * region. Those are the fastest links, so setting one latency for all links slows them the most.
 */
export const commonConditionOf = (network: Network, from = 'n1', to = from): LinkCondition =>
  linkConditionOf(
    withChanges(network, (each) => !(each.from ?? each.to)),
    from,
    to,
  );

/** Lists the links among `nodeIds` that actions have made slower or lossier than the rest. */
export const listBadLinks = (
  network: Network,
  nodeIds = network.nodeIds,
): readonly LinkCondition[] => {
  const links = new Map<string, readonly [NodeId, NodeId]>();
  const matching = (end: NodeId | undefined) => nodeIds.filter((id) => id === (end ?? id));
  for (const change of network.linkChanges)
    if ((change.from ?? change.to) && !isScenery(network.scenario, change))
      for (const from of matching(change.from))
        for (const to of matching(change.to))
          if (from !== to) links.set(`${from}>${to}`, [from, to]);
  return [...links.values()].flatMap((ends) => {
    const [own, common] = [linkConditionOf(network, ...ends), commonConditionOf(network, ...ends)];
    return own.extraDelayMicros > common.extraDelayMicros || own.loss > common.loss ? own : [];
  });
};

/**
 * Sums up the links among some nodes, by default the servers. It is undefined if none is lossy or slow. A written
 * story or an experiment fixes a latency to arrange a race, which it explains itself, so that does not count,
 * unless it states a distribution, as the dial does.
 */
export const badNetworkOf = (
  network: Network,
  nodeIds: readonly NodeId[] = network.nodeIds.filter(isServerId),
): BadNetwork | undefined => {
  const { captions, challenge, freePlay } = network.scenario;
  const isArranged = captions?.[0] ?? challenge ?? freePlay?.experiment ?? freePlay?.question;
  const counted = withChanges(
    network,
    ({ settings: { latencyMicros: range, loss, spread } }) =>
      !(isArranged && range && range[0] === range[1] && loss === undefined && !spread),
  );
  const links = listBadLinks(counted, nodeIds);
  const common = commonConditionOf(counted);
  const all = [common, ...links];
  const servers = nodeIds.filter(isServerId).length;
  const between = links.filter(({ from, to }) => [from, to].every(isServerId)).length;
  const isEverywhere =
    common.extraDelayMicros + common.settings.loss > 0 ||
    (between > 0 && between === servers * (servers - 1));
  const worst = withoutZeros({
    extraDelayMicros: Math.max(...all.map((each) => each.extraDelayMicros)),
    loss: Math.max(...all.map(({ settings }) => settings.loss)),
  });
  const canHeal = all.some(({ extraDelayMicros, loss }) => extraDelayMicros + loss > 0);
  return worst && { ...worst, canHeal, isEverywhere, links };
};
