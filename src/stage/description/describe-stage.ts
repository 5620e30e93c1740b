import { formatCount } from '../../kit/presentation/words.ts';
import { compareReplicasForTags, linkKey } from '../../narration/cluster.ts';
import { formatClientCard } from '../../narration/results.ts';
import { describeDegradation } from '../../narration/text.ts';
import { clientsReachingAllSides } from '../../session/network/change-side.ts';
import { networkConditionOf } from '../../session/network/link-faults.ts';
import { formatNames, summariseReplicas } from '../../session/text/replica-summary.ts';
import { MAX_SLOTS_PER_ROW } from '../../session/view/columns.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { Run } from '../../sim/run/run.ts';
import { regionNameOf } from '../../sim/scenario/regions.ts';
import { shownReplyTags } from '../clients/shown-tags.ts';
import { readClocksAndLocks } from '../instruments/readings.ts';
import { describeFaultyLink, listFaultyLinks } from '../links/faulty-links.ts';
import { describeQuorums, type QuorumViewModel } from '../quorums/quorum-view-model.ts';
import type { StageViewModel } from '../stage-view.ts';
import { describeVotes } from '../votes/vote-words.ts';
import { openElectionsOf } from '../votes/votes.ts';

/** A long list of sentences on one topic is cut to this many, followed by a count of the rest. */
const MOST_SENTENCES = 6;

const limited = (sentences: readonly string[], noun: string): readonly string[] =>
  sentences.length > MOST_SENTENCES + 1
    ? [
        ...sentences.slice(0, MOST_SENTENCES),
        `There are ${sentences.length - MOST_SENTENCES} more ${noun}.`,
      ]
    : sentences;

/** Returns a sentence for each label, which lists the nodes that have it. Empty labels are left out. */
const listByLabel = (labelled: readonly (readonly [NodeId, string])[]): readonly string[] => {
  const groups = new Map<string, NodeId[]>();
  for (const [id, label] of labelled) {
    const group = groups.get(label);
    if (group !== undefined) group.push(id);
    else if (label !== '') groups.set(label, [id]);
  }
  return [...groups].map(([label, ids]) => `${label}: ${formatNames(ids)}.`);
};

const describeRoles = ({ labels, nodes, protocol }: StageViewModel): readonly string[] => {
  const running = [...nodes.values()]
    .filter(({ status }) => status !== 'down')
    .sort((one, other) => Number(other.leads) - Number(one.leads));
  const roles = running.map(({ epoch, id, role, specialRole }) => {
    const name = (specialRole === '' && labels.get(id)?.role) || role;
    return [id, epoch === null ? name : `${name} in ${protocol.epochWord} ${epoch}`] as const;
  });
  return limited(listByLabel(roles), 'roles');
};

const describeStandstill = ({ protocol, world }: Run): readonly string[] => {
  if (!world.isByHand) return [];
  const messages = world
    .messages()
    .toSorted((one, other) => one.cause - other.cause)
    .map(
      ({ from, message, to }) =>
        `${protocol.describeMessage(message).label} waits on its way from ${from} to ${to}.`,
    );
  return ['Time stands still.', ...limited(messages, 'messages')];
};

const describeRegions = ({ scenario }: Run, { members }: StageViewModel): readonly string[] => {
  const regions = [...members.servers, ...members.clients].map((id) => {
    const region = regionNameOf(scenario.regions, id);
    return [id, region ? `In ${region}` : ''] as const;
  });
  return limited(listByLabel(regions), 'regions');
};

const describeFailures = ({ labels, nodes }: StageViewModel): readonly string[] => {
  const stopped = listByLabel(
    [...nodes.values()].map(({ id, status }) => [
      id,
      status === 'up' ? '' : status === 'paused' ? 'Paused' : 'Down',
    ]),
  );
  const slow = [...nodes.values()].map(
    ({ id, slowDiskMicros }) => [id, slowDiskMicros ? 'Slow disk' : ''] as const,
  );
  const suspicions = [...labels].flatMap(([id, { suspicion }]) =>
    suspicion === '' ? [] : `${id} is ${suspicion}.`,
  );
  return [
    ...(stopped.length === 0 ? ['No server is down.'] : stopped),
    ...listByLabel(slow),
    ...limited(suspicions, 'suspected servers'),
  ];
};

/** Lists the cut links that no partition between sides explains. */
const cutsWithinSides = ({ cuts, sideStatuses }: StageViewModel): readonly string[] => {
  const sideOf = new Map(
    sideStatuses.flatMap(({ part }) => [...part.servers, ...part.clients].map((id) => [id, part])),
  );
  const listed = new Set<string>();
  return [...cuts].flatMap((key) => {
    const [from = '', to = ''] = key.split('>');
    const isAcross = sideOf.has(from) && sideOf.has(to) && sideOf.get(from) !== sideOf.get(to);
    if (isAcross || listed.has(linkKey(to, from))) return [];
    listed.add(key);
    return cuts.has(linkKey(to, from)) ? `between ${from} and ${to}` : `from ${from} to ${to}`;
  });
};

const describeNetwork = (view: StageViewModel, hidesConclusions: boolean): readonly string[] => {
  if (view.cuts.size === 0) return ['No link is cut.'];
  const sides = view.sideStatuses.filter(({ part }) => part.servers.length > 0);
  const links = cutsWithinSides(view);
  const alone = view.sideStatuses.flatMap(({ part }) =>
    part.servers.length > 0 ? [] : part.clients,
  );
  const parts = sides.map(({ part }) => part);
  const bridging = sides.length > 1 ? clientsReachingAllSides(view.members, view.cuts, parts) : [];
  const eachSide = sides.map(({ part, sentence }, index) => {
    const members = `Side ${index + 1} has ${formatNames([...part.servers, ...part.clients])}`;
    return hidesConclusions ? `${members}.` : `${members} (${sentence}).`;
  });
  return [
    ...(sides.length > 1
      ? [
          `The network is partitioned into ${formatCount(sides.length, 'side')}.`,
          ...limited(eachSide, 'sides'),
        ]
      : []),
    ...(bridging.length > 0 ? [`Connected to every side: ${formatNames(bridging)}.`] : []),
    ...(alone.length > 0 ? [`Cut off from every server: ${formatNames(alone)}.`] : []),
    ...(links.length > 0 ? [`Cut links: ${formatNames(links)}.`] : []),
  ];
};

const describeLinkFaults = (run: Run): readonly string[] => {
  const fault = networkConditionOf(run);
  const links = listFaultyLinks(run).map(describeFaultyLink);
  return [
    ...(fault ? [`At present, ${describeDegradation(fault)}.`] : []),
    ...(links.length > 0 ? [`Slow or lossy links: ${formatNames(links)}.`] : []),
  ];
};

const describeValues = ({ labels, summary }: StageViewModel): readonly string[] => {
  const held = [...labels].map(([id, { data }]) => [id, data && `Holding ${data}`] as const);
  const dropped = summary.servers.map(({ id, discarded }) => {
    const text = discarded
      .slice(0, MAX_SLOTS_PER_ROW)
      .map(({ label }) => label)
      .join(', ');
    return [id, text && `Just discarded ${text}`] as const;
  });
  return limited(listByLabel([...held, ...dropped]), 'values');
};

/**
 * The text of a client's card is cut to this length. A set or a text can be long, and the client's accessible name has
 * all of it.
 */
const MAX_CARD_CHARACTERS = 100;

const describeCards = (run: Run, view: StageViewModel, hidesTags: boolean): readonly string[] =>
  limited(
    [...view.clients.values()].flatMap(({ id, screen }) => {
      if (screen === null || screen.card.state === 'waiting') return [];
      const whole = [...formatClientCard(screen.card)];
      const text =
        whole.slice(0, MAX_CARD_CHARACTERS).join('') +
        (whole.length > MAX_CARD_CHARACTERS ? '…' : '');
      const tag = hidesTags ? undefined : shownReplyTags(run, view).get(screen.last.id);
      return `${id} shows ${text}.${tag ? ` This ${tag.predicate}.` : ''}`;
    }),
    'clients',
  );

const describeWaiting = (
  { clients, nodes }: StageViewModel,
  drawn: readonly QuorumViewModel[],
): readonly string[] => {
  const requests = [...clients.values()].flatMap(({ id, request, server, waitingSinceMicros }) =>
    waitingSinceMicros === null ? [] : `${id} is waiting for ${server} to answer ${request}.`,
  );
  const undrawn = [...nodes.values()].filter(({ id }) =>
    drawn.every(({ isComplete, node }) => isComplete || node !== id),
  );
  const quorums = undrawn.flatMap(({ id, quorums: meters }) =>
    meters
      // Skip a quorum count that has a note, because its condition is not simply a number of replies.
      .filter(({ have, needed, note }) => have.length < needed && note === undefined)
      .map(
        ({ have, label, needed, quorum }) =>
          `${id} has ${have.length} of the ${needed} needed for ${label}${quorum ? ` (${quorum})` : ''}.`,
      ),
  );
  return [
    ...(requests.length === 0 && clients.size > 0 ? ['No client is waiting.'] : []),
    ...limited(requests, 'waiting clients'),
    ...limited(quorums, 'incomplete quorums'),
  ];
};

/**
 * Returns the stage's text alternative, one line for each topic: roles, regions, failures, the network, values,
 * replicas, quorums, votes, clients' cards and waiting. Like the drawing, it can hide the conclusions that would answer a question.
 */
export const describeStage = (
  run: Run,
  view: StageViewModel,
  hidesConclusions: boolean,
  quorums: readonly QuorumViewModel[] = [],
): readonly string[] => {
  const servers = view.members.servers.map((id) => run.world.node(id));
  const comparison = hidesConclusions ? null : compareReplicasForTags(run, servers);
  const votes = openElectionsOf(run, view);
  return [
    describeRoles(view),
    describeRegions(run, view),
    describeFailures(view),
    [...describeNetwork(view, hidesConclusions), ...describeLinkFaults(run)],
    describeValues(view),
    limited(
      readClocksAndLocks(run.world, view).flatMap(({ kind, text }) =>
        hidesConclusions && kind === 'clock' ? [] : text,
      ),
      'servers',
    ),
    comparison === null ? [] : [summariseReplicas(comparison)],
    describeQuorums(quorums),
    limited(describeVotes(hidesConclusions ? { ...votes, refusals: [] } : votes), 'votes'),
    describeCards(run, view, hidesConclusions),
    describeWaiting(view, quorums),
    describeStandstill(run),
  ].flatMap((sentences) => (sentences.length === 0 ? [] : sentences.join(' ')));
};
