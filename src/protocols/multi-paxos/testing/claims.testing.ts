import { operationIdOf, seconds } from '../../../kit/internal.ts';
import {
  leaderChecks,
  leaderFacts,
  writeChecks,
  writeFacts,
} from '../../families/agreement/claims.testing.ts';
import { eventsOf, survivorFacts } from '../../testing/answer-facts.ts';
import { connectedTo, type SentenceChecks, type ShownClaim } from '../../testing/claim-checks.ts';
import { type StepEvent, sendersOf } from '../../testing/step-event.ts';
import { isQuorum } from '../algorithm/quorums.ts';
import { acceptorsAt, type Message, type Server } from '../algorithm/server.ts';
import { commandText, type Pvalue } from '../algorithm/slots.ts';

type Event = StepEvent<Server, Message>;

const stored = ({ accepted, decisions, log }: Server) =>
  [...accepted.values(), ...decisions.values()]
    .filter(({ slot }) => slot > log.length)
    .map(({ command }) => command);
const executed = ({ log }: Server) => log.slice(0).map(({ command }) => command);
const write = writeFacts(stored, executed);

const factsOf = (pvalue: Pvalue | undefined) => ({
  command: pvalue && commandText(pvalue.command),
  slot: pvalue?.slot,
});

/** Returns a leader's proposal for the stop's slot. A sole acceptor sends it to nobody. */
const proposalOf = (
  { after, before, outbox }: Event,
  { value }: ShownClaim<Server>,
): Pvalue | undefined =>
  [
    ...outbox('accept'),
    ...[...before.proposals.values()].map(({ pvalue }) => pvalue),
    ...after.log.slice(before.log.length),
    ...after.decisions.values(),
  ].find(({ slot }) => slot === value);

export const checks: SentenceChecks<Server, Message> = {
  steps: {
    prepare: ({ after, before, isTimeout, outbox }) =>
      outbox('prepare').every(({ ballot }) => ballot === after.ballot) && {
        states: { ballot: after.ballot, fromSlot: before.log.length + 1 },
        saysIf: { 'no leader': isTimeout && before.role === 'following' },
      },
    'reject-prepare': ({ before, from, received, sent }) =>
      sent('preempted').ballot > received('prepare').ballot && {
        states: { proposer: from, ballot: received('prepare').ballot, promised: before.ballot },
        says: /reject/,
      },
    promise({ sent }, { events }) {
      const [report] = events.flatMap((each) => {
        const { accepted, decided } = each.sent('promise');
        return [...accepted, ...decided].map((pvalue) => ({
          reporter: each.node,
          ...factsOf(pvalue),
        }));
      });
      return { states: { ballot: sent('promise').ballot, ...report } };
    },
    elected: ({ after: { ballot, role }, inbox, node }) =>
      role === 'leading' && {
        states: {
          ballot,
          voters: [node, ...sendersOf(inbox('promise').filter((each) => each.ballot === ballot))],
        },
      },
    'propose-reported': (event, claim) => ({
      states: {
        ...factsOf(proposalOf(event, claim)),
        ballot: event.after.reported.get(Number(claim.value))?.ballot,
      },
    }),
    'fill-hole': (event, claim) =>
      proposalOf(event, claim)?.command === null &&
      !event.after.reported.has(Number(claim.value)) && {
        states: { slot: claim.value },
        says: /No promise/,
      },
    propose: (event, claim) => ({
      states: { ...factsOf(proposalOf(event, claim)), ballot: proposalOf(event, claim)?.ballot },
    }),
    accept: ({ from, received, sent }) => ({
      states: { ...factsOf(received('accept')), slot: sent('accepted').slot, leader: from },
      says: /accepts? /,
    }),
    choose(event, claim) {
      const { after, inbox, node } = event;
      const acceptors =
        event.before.proposals.get(Number(claim.value))?.acceptors ??
        acceptorsAt(after, Number(claim.value));
      const voters = [
        node,
        ...sendersOf(
          inbox('accepted').filter(
            ({ ballot, slot }) => ballot === after.ballot && slot === claim.value,
          ),
        ),
      ].filter((id) => acceptors.includes(id));
      return (
        isQuorum(2, voters, acceptors, after.quorums) && {
          states: { ...factsOf(proposalOf(event, claim)), voters },
        }
      );
    },
    'read-under-lease': ({ after, before, hasReplied }) =>
      hasReplied && after.leaseReads > before.leaseReads && {},
    'step-down': ({ after, before }) =>
      after.role === 'following' &&
      after.ballot > before.ballot && { states: { ballot: after.ballot } },
    'request-catch-up': ({ received, sent }) =>
      sent('catchUp').fromSlot <= received('ping').decidedUpTo && {},
    'catch-up': ({ after, before }) =>
      after.log.slice(before.log.length).map((pvalue) => ({ states: factsOf(pvalue) })),
    reconfigure: ({ after, before }) =>
      after.machine.configurations
        .slice(before.machine.configurations.length)
        .map(({ fromSlot, members }) => ({ states: { fromSlot, members } })),
  },
  endingFacts: {
    ...write,
    stranded: write.uncommitted,
    ...leaderFacts<Server>(
      ({ ballot, role }) => (role === 'leading' ? ballot : null),
      (claim, id) => {
        const server = claim.state(id);
        return isQuorum(
          2,
          connectedTo(claim, id),
          acceptorsAt(server, server.log.length + 1),
          server.quorums,
        );
      },
    ),
  },
  answerFacts: {
    committed: (claim) => [
      ...survivorFacts(claim, ({ id }) =>
        eventsOf<Server, Message>(claim).some(({ after }) =>
          executed(after).some((each) => each?.request && operationIdOf(each.request) === id),
        ),
      ),
      ...eventsOf<Server, Message>(claim).flatMap(({ after, node, outbox }) =>
        outbox('accept')
          .filter(({ slot }) => after.reported.has(slot))
          .map(({ command, slot }) => ({
            states: { node, slot, write: commandText(command) },
            says: /^Yes/,
          })),
      ),
    ],
  },
  endings: {
    ...writeChecks(stored, executed),
    stranded: ({ each, later, value }) =>
      each((_, id) => {
        const { accepted, log } = later(id, seconds(1));
        return [...accepted.values()].some(
          ({ command, slot }) =>
            slot > log.length &&
            `${command?.request?.client}#${command?.request?.sequence}` === value,
        );
      }),
    ...leaderChecks<Server>(
      ({ role }) => role === 'leading',
      ({ ballot }) => ballot,
      ({ log }) => log.length,
    ),
  },
};
