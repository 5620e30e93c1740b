import { formatServers } from '../../kit/presentation/words.ts';
import { describeMessageLoss } from '../../narration/text.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import type { MessageInFlight } from '../../sim/run/record.ts';
import type { RecentlyLostMessage, StageViewModel } from '../stage-view.ts';
import { findMessageDefinition, findTermDefinition, type TermDefinitions } from './definitions.ts';
import { describeMessagePurpose } from './describe-message.ts';
import { describeServer } from './describe-server.ts';

/**
 * Something drawn on the stage that a tooltip can explain, with the facts that identify it. `text` is what is written
 * on it.
 */
export type StageElementRef =
  | {
      readonly kind:
        | 'node'
        | 'epoch'
        | 'role'
        | 'note'
        | 'siblings'
        | 'suspicion'
        | 'heading'
        | 'behind'
        | 'overlap'
        | 'key';
      readonly node: NodeId;
      readonly text: string;
    }
  | {
      readonly kind: 'quorum';
      readonly members: readonly NodeId[];
      readonly state: 'example' | 'gathering' | 'complete' | 'earlier';
    }
  | {
      readonly kind: 'message';
      readonly message: MessageInFlight;
      readonly refusal?: string | null;
    }
  | { readonly kind: 'loss'; readonly loss: RecentlyLostMessage };

const QUORUM_STATES = {
  gathering: 'counted so far towards a quorum',
  complete: 'a complete quorum',
  earlier: 'the quorum of an earlier decision',
} as const;

const withMeaning = (fact: string, meaning: string | undefined): string =>
  meaning === undefined ? `${fact}.` : `${fact}: ${meaning}.`;

const explainRole = (
  view: StageViewModel,
  definitions: TermDefinitions,
  node: NodeId,
  text: string,
): string | null => {
  const appearance = view.nodes.get(node);
  const meaning = findTermDefinition(definitions, text);
  const isUnusual = appearance?.status !== 'up' || appearance.traitor || appearance.isStale;
  return isUnusual || meaning === undefined
    ? describeServer(view, node)
    : withMeaning(`${text} (${node})`, meaning);
};

const explainClient = ({ clients }: StageViewModel, id: NodeId): string | null => {
  const screen = clients.get(id)?.screen;
  if (!screen) return `${id} is a client, whose card will show what it asks and what it is told.`;
  return screen.card.state === 'unknown'
    ? `${id} got no definite reply, so it cannot tell whether its request was carried out, or still will be.`
    : null;
};

const explainHeading = ({ sideStatuses }: StageViewModel, node: NodeId): string | null => {
  const side = sideStatuses.find(({ part }) => part.servers.includes(node));
  if (side === undefined) return null;
  const subject =
    sideStatuses.length > 1
      ? `A partition separates ${formatServers(side.part.servers)} from the other servers; “${side.sentence}” counts this side’s`
      : `“${side.sentence}” counts the cluster’s`;
  return `${subject} running servers, and says what they can still do.`;
};

/** Says in one sentence what a mark is. Returns null if the mark's own `data-tip` says enough. */
export const explainStageElement = (
  view: StageViewModel,
  definitions: TermDefinitions,
  mark: StageElementRef,
): string | null => {
  const { labels, nodes, protocol } = view;
  const nameOf = ({ from, message, to }: MessageInFlight): string =>
    `“${protocol.describeMessage(message).label}” from ${from} to ${to}`;
  switch (mark.kind) {
    case 'node':
      return describeServer(view, mark.node) ?? explainClient(view, mark.node);
    case 'epoch': {
      const epoch = nodes.get(mark.node)?.epoch ?? null;
      if (epoch === null) return `“${mark.text}” is what this protocol calls ${mark.node}.`;
      return withMeaning(
        `${mark.node}’s ${protocol.epochWord} is ${epoch}`,
        findTermDefinition(definitions, protocol.epochWord),
      );
    }
    case 'role':
      return explainRole(view, definitions, mark.node, mark.text);
    case 'note':
      if (view.summary.servers.some((each) => each.id === mark.node && each.hasForgottenCommits))
        return describeServer(view, mark.node);
      return nodes.get(mark.node)?.status === 'down'
        ? `${mark.node} wrote this to disk before it crashed, so it will have it after a restart.`
        : withMeaning(
            `“${mark.text}” at ${mark.node}`,
            findTermDefinition(definitions, mark.text) ??
              'the version or status of the copy next to it',
          );
    case 'siblings':
      return `${mark.node} keeps these values as siblings, because neither write had seen the other.`;
    case 'suspicion':
      return `${mark.node} is ${labels.get(mark.node)?.suspicion}, which may be wrong, because a slow server looks like a crashed one.`;
    case 'heading':
      return explainHeading(view, mark.node);
    case 'behind':
      return `${mark.node} lacks an update that another replica has, but contradicts none.`;
    case 'overlap':
      return `${mark.node} is a member of both outlined quorums; such an overlap is how a later step can learn of an earlier one.`;
    case 'key':
      return `The hash of ${mark.text} falls here on the ring, and the servers along the dark arc are responsible for it.`;
    case 'quorum': {
      const shape = `This shape surrounds ${formatServers(mark.members)}`;
      return mark.state === 'example'
        ? `${shape}, to show a group or a possible quorum before anything is decided.`
        : withMeaning(
            `${shape}, ${QUORUM_STATES[mark.state]}`,
            findTermDefinition(definitions, 'quorum'),
          );
    }
    case 'message':
      if (mark.refusal) return `${nameOf(mark.message)}: ${mark.refusal}`;
      return withMeaning(
        nameOf(mark.message),
        findMessageDefinition(definitions, protocol.describeMessage(mark.message.message).label) ??
          describeMessagePurpose(protocol, mark.message),
      );
    case 'loss':
      return `${nameOf(mark.loss.message)} never arrived, because ${describeMessageLoss(mark.loss.reason)}.`;
  }
};
