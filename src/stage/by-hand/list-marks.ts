import { uniqBy } from 'es-toolkit/array';
import { messageColour } from '../../kit/figures/colours.ts';
import {
  type ByHandMessage,
  listByHandMessages,
  nextByHandMoveOf,
} from '../../narration/by-hand.ts';
import { messageIdOf } from '../../sim/run/record.ts';
import type { Run } from '../../sim/run/run.ts';
import { cssColour } from '../../ui/epoch.ts';
import type { StageLayout } from '../layout/layout.ts';
import { laneBetween } from '../links/lanes.ts';
import type { StageViewModel } from '../stage-view.ts';
import { broadcastIdOf, groupMessagesIntoButtons } from './group-messages.ts';
import type { ButtonPlacementRequest } from './place-messages.ts';
import { listShortLabels } from './short-labels.ts';

/**
 * Only this many of the oldest marks are shown, plus the one that is delivered next. Further marks appear as these are
 * delivered.
 */
const MAX_MARKS = 40;

/** A mark in By hand mode: the button for one message, or for several waiting ones, which opens a list of them. */
export interface MessageButtonModel extends ButtonPlacementRequest {
  /** The mark's messages, oldest first. */
  readonly members: readonly ByHandMessage[];
  /** The member whose label, colour and state the mark shows. */
  readonly principal: ByHandMessage;
  readonly colour: string;
}

/** Lists the marks for the messages that By hand mode shows. */
export const listMessageButtons = (
  run: Run,
  { palette }: StageViewModel,
  layout: StageLayout,
): readonly MessageButtonModel[] => {
  const move = nextByHandMoveOf(run)?.action;
  const isNext = ({ message }: ByHandMessage): boolean =>
    move?.kind === 'deliverNow' && move.message === messageIdOf(message);
  const isMinor = ({ message, state }: ByHandMessage): boolean => {
    const { family, isRoutine = family === 'heartbeat' } = run.protocol.describeMessage(
      message.message,
    );
    return isRoutine || state !== 'waiting';
  };
  const messages = listByHandMessages(run).filter(
    ({ message: { from, to } }) => layout.points.has(from) && layout.points.has(to),
  );
  const descriptionOf = ({ message }: ByHandMessage) =>
    run.protocol.describeMessage(message.message);
  const labels = uniqBy(
    messages.filter(({ state }) => state !== 'delivered').map(descriptionOf),
    ({ label }) => label,
  );
  const groups = groupMessagesIntoButtons(messages).filter(
    (members, index) => index < MAX_MARKS || members.some(isNext),
  );
  return groups.flatMap((members): MessageButtonModel | [] => {
    // Show the newest message that is not minor, since it says most about what is going on.
    const principal = members.findLast((each) => !isMinor(each)) ?? members.at(-1);
    if (principal === undefined || members[0] === undefined) return [];
    const { from, lossReason } = principal.message;
    const receivers = [...new Set(members.map((each) => each.message.to))];
    const forms =
      lossReason === 'receiver-down' ? [] : listShortLabels(descriptionOf(principal), labels);
    return {
      id: messageIdOf(members[0].message),
      members,
      principal,
      forms,
      count: members.length,
      broadcast: broadcastIdOf(principal),
      lanes: receivers.map((to) => ({ from, to, lane: laneBetween(layout, from, to) })),
      isMinor: isMinor(principal),
      isNext: members.some(isNext),
      colour: cssColour(messageColour(descriptionOf(principal)), palette),
    };
  });
};
