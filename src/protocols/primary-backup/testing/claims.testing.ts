import { commandText, type NodeId, operationIdOf, seconds } from '../../../kit/internal.ts';
import { claimedRequest, readChecks, readFacts } from '../../families/stores/claims.testing.ts';
import { eventsOf, survivorFacts, writeMillis } from '../../testing/answer-facts.ts';
import type { Truth } from '../../testing/check-sentence.ts';
import {
  connectedTo,
  runningWhere,
  type SentenceChecks,
  type ShownClaim,
} from '../../testing/claim-checks.ts';
import { recipientsOf, type StepEvent } from '../../testing/step-event.ts';
import { type Entry, entriesText } from '../algorithm/log.ts';
import type { Message, Server } from '../algorithm/state.ts';

type Claim = ShownClaim<Server>;

const hasEntry = ({ log }: Server, { value }: Claim): boolean =>
  [...log.entries].some(({ command }) => command && operationIdOf(command.request) === value);
const writeIs =
  (isAcknowledged: boolean, isStored: boolean) =>
  (claim: Claim): boolean =>
    (claimedRequest(claim).outcome === 'ok') === isAcknowledged &&
    claim.each((server) => hasEntry(server, claim) === isStored);
const primaries = ({ running, state }: Claim): string =>
  running.filter((id) => state(id).role === 'primary').join();
const arePrimaries = (claim: Claim): boolean => primaries(claim) === claim.nodes.join();

type Event = StepEvent<Server, Message>;

const writesAmong = (entries: readonly Pick<Entry, 'command' | 'epoch'>[]): string | null =>
  entriesText(entries.filter(({ command }) => command !== null)) || null;

const isCandidateBehind = ({ before: { log }, received }: Event): boolean => {
  const { lastEpoch, lastIndex } = received('stand', 'preVote');
  return (lastEpoch - log.epochAt(log.length) || lastIndex - log.length) < 0;
};

/** Returns the running primaries, the newest first. */
const byEpoch = (claim: Claim): readonly NodeId[] =>
  runningWhere(claim, ({ role }) => role === 'primary').toSorted(
    (a, b) => claim.state(b).epoch - claim.state(a).epoch,
  );
const newestPrimary = (claim: Claim) => {
  const [primary = ''] = byEpoch(claim);
  return { primary, epoch: claim.state(primary).epoch };
};
const holders = (claim: Claim): Truth => ({
  states: {
    nodes: claim.servers.filter(
      (id) =>
        hasEntry(claim.state(id), claim) &&
        !(claim.state(id).self.parameters.inMemory && claim.run.world.node(id).status === 'down'),
    ),
  },
});
const successor = ({ nodes, state }: Claim): Truth => ({
  mayState: { successor: nodes.find((id) => state(id).role === 'primary') },
});

export const checks: SentenceChecks<Server, Message> = {
  steps: {
    execute({ after, before, hasReplied, outbox }) {
      const to = recipientsOf(outbox('replicate'));
      return (
        !hasReplied && {
          states: {
            writes: writesAmong(after.log.after(before.log.length)),
            to: to.length > 0 ? to : null,
          },
        }
      );
    },
    'execute-and-reply': ({ after, before, hasReplied }) =>
      hasReplied && { states: { writes: writesAmong(after.log.after(before.log.length)) } },
    store({ after, before, from, received }) {
      const { entries, previousIndex, stable, replicationId = 0 } = received('replicate');
      const kept = replicationId === before.replicationId ? before.log.length : 0;
      return (
        after.log.length === previousIndex + entries.length && {
          states: { from, writes: writesAmong(entries.slice(kept - previousIndex)) },
          says: /store/,
          saysIf: {
            'catching up': after.waits && stable > kept,
            background: !after.waits,
          },
        }
      );
    },
    rejoin: ({ after, before, from, received }) =>
      after.primary === from &&
      writesAmong(after.log.after(before.log.length)) === null && {
        states: { from, epoch: received('replicate').epoch },
      },
    commit({ after, before: { log, stable } }) {
      const entries = log.entries.slice(Math.max(0, stable - log.base), after.stable - log.base);
      const { length } = after.acknowledged.filter((index) => index >= after.stable);
      const backups = after.needed === 1 ? 'one backup' : `${after.needed} backups`;
      return (
        (after.controller !== null || length >= after.needed) && {
          states: {
            writes: writesAmong(entries),
            backups: after.controller === null ? backups : 'every in-sync replica',
          },
          says: /commits/,
          saysIf: {
            'its own epoch': entries.some(
              ({ command, epoch }) => command !== null && epoch !== after.epoch,
            ),
          },
        }
      );
    },
    'pre-vote': ({ after, before, isTimeout, sent }) =>
      isTimeout && sent('preVote').epoch === before.epoch && after.epoch === before.epoch && {},
    'refuse-pre-vote': (event) =>
      !event.sent('preVoteReply').granted && {
        states: { from: event.from },
        saysIf: {
          'the primary itself': event.before.role === 'primary',
          ...(!isCandidateBehind(event) && { 'less up to date': false }),
          ...(event.before.primaryHeardAtMicros === null && { recently: false }),
        },
      },
    'start-election': ({ before, isTimeout, sent }) =>
      sent('stand').epoch > before.epoch && { saysIf: { ' win': !isTimeout } },
    'lose-quorum': ({ after, before, isTimeout }) =>
      isTimeout && before.responders.length < before.majority && after.role === 'backup' && {},
    'resume-empty': ({ after, before }) =>
      after.role === 'primary' &&
      after.store.values.size === 0 && { states: { epoch: before.epoch } },
    resynchronise: ({ after, before, from }) =>
      before.store.values.size > 0 &&
      after.replicationId !== before.replicationId && { states: { from }, says: /discard/ },
    'grant-vote': (event) =>
      event.sent('vote').granted && {
        states: { from: event.from },
        saysIf: isCandidateBehind(event) ? { 'up to date': false } : {},
      },
    'refuse-vote': (event) =>
      !event.sent('vote').granted && isCandidateBehind(event) && { states: { from: event.from } },
    'refuse-old-epoch': ({ before, from, received, sent }) =>
      !sent('vote').granted &&
      received('stand').epoch <= before.epoch && { states: { from, newer: before.epoch } },
    'take-over': ({ after: { log, role }, isTimeout, message }) =>
      role === 'primary' && {
        states: { epoch: log.epochAt(log.length) },
        saysIf: {
          wins: message?.type === 'vote',
          'no heartbeat': isTimeout,
          controller: message?.type === 'metadata',
        },
      },
    fence: ({ from, message, sent }) => ({
      states: { from, epoch: message?.epoch, newer: sent('refuse').epoch },
    }),
    'step-down': ({ after, before, message }) =>
      before.role === 'primary' && after.role === 'backup' && { states: { newer: message?.epoch } },
    discard({ after: { log }, before: { log: old }, from }) {
      let kept = old.base;
      while (kept < old.length && log.epochAt(kept + 1) === old.epochAt(kept + 1)) kept++;
      return {
        states: {
          from,
          writes: writesAmong(old.after(kept)),
          taken: writesAmong(log.after(Math.max(kept, log.base))),
        },
        says: /discard/,
      };
    },
    'install-snapshot': ({ after, from, received }) =>
      after.log.base === received('wholeState').lastIndex && { states: { from } },
    'change-isr': ({ sent }) => ({ states: { isr: sent('metadata').isr } }),
  },
  endingFacts: {
    ...readFacts<Server>(({ answeredBy }) => ({ server: answeredBy })),
    lost: successor,
    dropped: successor,
    acknowledged: holders,
    committed: holders,
    uncommitted: holders,
    'split-brain': (claim) => ({
      states: { ...newestPrimary(claim), stale: byEpoch(claim).slice(1) },
    }),
    'too-few-backups'(claim) {
      const { primary } = newestPrimary(claim);
      const { backups, controller, minInSync, needed } = claim.state(primary);
      const { length } = connectedTo(claim, primary).filter((id) => backups.includes(id));
      return {
        states: { primary, needed: controller ? minInSync - 1 : needed, count: length || 'none' },
        // The smallest ISR, one replica that may crash, and the controller.
        mayState: { size: claim.state(primary).self.parameters.minInSync + 2 },
      };
    },
    serving: (claim) => ({
      states: newestPrimary(claim),
      mayState: {
        candidates: runningWhere(claim, ({ role }) => role === 'candidate'),
        askers: runningWhere(claim, ({ preVotes }) => preVotes.length > 0),
      },
    }),
  },
  answerFacts: {
    cost: (claim) => {
      const backups = { none: 0, one: 1, majority: 2, all: 4 }[
        claim.state('n1').self.parameters.acknowledge
      ];
      return {
        states: { write: 'x=tea', millis: writeMillis(claim)[0], ...(backups > 0 && { backups }) },
      };
    },
    acknowledged: (claim) =>
      byEpoch(claim)
        .filter((id) => hasEntry(claim.state(id), claim))
        .map((winner) => ({
          states: { winner, write: commandText(claimedRequest(claim).operation) },
        })),
    lost: (claim) => ({
      states: {
        primary: eventsOf<Server, Message>(claim).find(({ after }) => hasEntry(after, claim))?.node,
        write: commandText(claimedRequest(claim).operation),
      },
      says: /^Yes/,
    }),
    dropped: (claim) =>
      survivorFacts(claim, ({ id }) =>
        claim.nodes.some((node) => hasEntry(claim.state(node), { ...claim, value: id })),
      ),
  },
  endings: {
    cost: ({ holders, value }) =>
      value === 'done' || holders('x', 'tea').every((id) => id === 'n1'),
    ...readChecks,
    lost: writeIs(true, false),
    dropped: writeIs(false, false),
    acknowledged: writeIs(true, true),
    uncommitted: writeIs(false, true),
    committed: (claim) =>
      writeIs(false, true)(claim) &&
      claim.nodes.some((id) =>
        claim
          .state(id)
          .log.store(claim.state(id).stable)
          .sessions.has(claimedRequest(claim).client),
      ),
    disrupted({ later, run, running }) {
      const atAction = run.fork(run.interventions.at(-1)?.index ?? 0);
      const epochAtAction = (id: NodeId): number =>
        (atAction.node(id).state.context as Server).epoch;
      return running.some((id) => later(id, seconds(12)).epoch >= epochAtAction(id) + 2);
    },
    unstable: ({ later, running, state }) =>
      running.some((id) => later(id, seconds(3)).epoch > state(id).epoch),
    'no-primary': (claim) => primaries(claim) === '',
    'split-brain': (claim) => arePrimaries(claim) && claim.nodes.length > 1,
    'too-few-backups': ({ each, run, running, value }) =>
      each(
        ({ backups }, id) =>
          running.filter(
            (other) =>
              backups.includes(other) && !run.world.isCut(id, other) && !run.world.isCut(other, id),
          ).length < Number(value),
      ),
    serving: arePrimaries,
  },
};
