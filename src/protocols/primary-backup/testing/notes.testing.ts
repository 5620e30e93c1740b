import type { NoteCheck, NoteChecks } from '../../testing/note-checks.ts';
import { recipientsOf, type StepEvent, sendersOf } from '../../testing/step-event.ts';
import { entriesText } from '../algorithm/log.ts';
import type { Message, Server } from '../algorithm/state.ts';

type Event = StepEvent<Server, Message>;
type Check = NoteCheck<Server, Message>;

/** Returns the length of the part of the log that a step has kept. */
const keptLength = ({ after, before: { log } }: Event): number => {
  let kept = log.base;
  while (kept < log.length && after.log.epochAt(kept + 1) === log.epochAt(kept + 1)) kept++;
  return kept;
};

const sender: Check = ({ from }) => [from];
const newEpoch: Check = ({ after }) => [after.epoch];
const newIsr: Check = ({ sent }) => [sent('metadata', 'alterIsr').isr];
const execution: Check = ({ after, before, outbox }) => [
  entriesText(after.log.after(before.log.length)),
  recipientsOf(outbox('replicate')),
];
const commit: Check = ({ after: { controller, needed, stable }, before }) => [
  'commits',
  entriesText(
    before.log.entries.slice(
      Math.max(0, before.stable - before.log.base),
      stable - before.log.base,
    ),
  ),
  controller === null ? String(needed).replace(/^1$/, 'one') : 'every in-sync replica',
];

export const noteChecks: NoteChecks<Server, Message> = {
  execute: execution,
  'execute-and-reply': execution,
  'recognise-retry': ({ before, from }) => [from, before.store.sessions.get(from)?.index],
  'reject-write': sender,
  store({ before, from, received }) {
    const { entries, previousIndex } = received('replicate');
    return ['stores', entriesText(entries.slice(before.log.length - previousIndex)), from];
  },
  commit,
  'commit-marker': commit,
  'commit-first-marker': commit,
  discard: (event) => [
    'discards',
    entriesText(event.before.log.after(keptLength(event))),
    event.from,
    event.message?.epoch,
  ],
  'send-snapshot': ({ from, sent }) => [from, sent('wholeState').agreesUntil + 1],
  'install-snapshot': ({ after, from }) => [after.log.base, from],
  'start-as-primary': newEpoch,
  'start-election': newEpoch,
  promoted: newEpoch,
  appointed: newEpoch,
  'take-over': ({ after, before }) => [before.primary, after.epoch],
  'refuse-vote': sender,
  'refuse-old-epoch': ({ before, from, message }) => [from, message?.epoch, before.epoch],
  'win-election': ({ after: { epoch, order }, inbox }) => [
    'wins',
    epoch,
    1 + sendersOf(inbox('vote').filter((each) => each.granted && each.epoch === epoch)).length,
    order.length,
  ],
  'old-primary-refused': ({ from, message, sent }) => [
    'rejects',
    from,
    message?.epoch,
    sent('refuse').epoch,
  ],
  'step-down': ({ before, message, repliedTo }) => [
    message?.epoch,
    before.epoch,
    repliedTo.length > 1 ? repliedTo.length : null,
  ],
  'propose-isr': newIsr,
  'shrink-isr': newIsr,
  'change-isr': newIsr,
  'elect-clean': ({ sent }) => [sent('metadata').primary, sent('metadata').epoch],
  'elect-unclean': ({ sent }) => [sent('metadata').primary],
};
