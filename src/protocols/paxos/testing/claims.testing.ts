import { seconds } from '../../../kit/internal.ts';
import { eventsOf } from '../../testing/answer-facts.ts';
import {
  connectedTo,
  runningWhere,
  type SentenceChecks,
  type ShownClaim,
} from '../../testing/claim-checks.ts';
import { type StepEvent, stepEventOf } from '../../testing/step-event.ts';
import { paxosNode } from '../algorithm/paxos.ts';
import type { Message, PaxosNode, Proposal } from '../algorithm/state.ts';

type Claim = ShownClaim<PaxosNode>;

/** Returns the chosen proposals, from every vote that any acceptor has ever held. */
const chosenProposals = ({ run, state }: Claim): readonly Proposal[] => {
  const votes = new Map<string, Set<string | null>>();
  const chosen = new Set<Proposal>();
  for (const { after, node } of run.records.between(0, run.eventCount)) {
    const accepted = paxosNode.read(after)?.accepted;
    if (!accepted) continue;
    const key = JSON.stringify(accepted);
    const voters = (votes.get(key) ?? new Set<string | null>()).add(node);
    votes.set(key, voters);
    if (voters.size >= state('n1').quorum) chosen.add(accepted);
  }
  return [...chosen].sort((a, b) => a.number - b.number);
};
const chosenValues = (claim: Claim): readonly string[] => [
  ...new Set(chosenProposals(claim).map(({ value }) => value)),
];

const isChosen = (claim: Claim): boolean => chosenValues(claim).includes(String(claim.value));
const keepsTrying = ({ each, later }: Claim): boolean =>
  each(
    ({ tried }, id) => later(id, seconds(5)).tried > tried && later(id, seconds(5)).chosen === null,
  );
const proposedIn = ({ request }: Claim): string | null =>
  request?.operation.kind === 'propose' ? request.operation.value : null;

/** Returns the promises with which a proposer has started phase 2. */
/** The first acceptor whose promise with a value has been sent but is not in the proposer's quorum, and that quorum. */
const latePromiseFacts = (
  event: StepEvent<PaxosNode, Message>,
  run: ShownClaim<PaxosNode>['run'],
) => {
  const quorum = promisesOf(event).map(({ from }) => from);
  const late = [...run.records]
    .filter(({ atMicros, kind }) => kind === 'deliver' && atMicros <= event.atMicros)
    .map((record) => stepEventOf<PaxosNode, Message>(run, record))
    .find(
      ({ node, outbox }) =>
        !quorum.includes(node) &&
        outbox('promise').some(
          ({ accepted, number }) => accepted && number === event.outbox('accept')[0]?.number,
        ),
    );
  return late ? { late: late.node, quorum } : {};
};

const promisesOf = ({
  before,
  from,
  message,
  node,
}: StepEvent<PaxosNode, Message>): PaxosNode['promises'] =>
  message?.type === 'promise'
    ? [...before.promises, { from, accepted: message.accepted }]
    : [{ from: node, accepted: before.accepted }];

export const checks: SentenceChecks<PaxosNode, Message> = {
  steps: {
    prepare: ({ after, before, outbox }) =>
      outbox('prepare').every(({ number }) => number === after.tried) &&
      after.tried > before.tried && {
        states: { ballot: after.tried },
        saysIf: { again: before.role !== 'listening' },
      },
    promise({ sent }, { events }) {
      const earlier = Math.max(...events.map((each) => each.sent('promise').accepted?.number ?? 0));
      const reporter = events.find(({ before }) => before.accepted?.number === earlier);
      return {
        states: {
          ballot: sent('promise').number,
          reporter: reporter?.node,
          value: reporter?.before.accepted?.value,
          earlier: earlier || null,
        },
      };
    },
    propose: (event, { run }) =>
      promisesOf(event).length >= event.after.quorum &&
      event.outbox('accept').every(({ value }) => value === event.after.ownValue) && {
        states: { value: event.after.ownValue, ...latePromiseFacts(event, run) },
        saysIf: { 'None reported': promisesOf(event).every(({ accepted }) => accepted === null) },
      },
    adopt(event) {
      const {
        after: { accepted: own, ownValue, quorum },
        outbox,
      } = event;
      const value = (outbox('accept')[0] ?? own)?.value;
      const reports = promisesOf(event).flatMap(({ accepted, from }) =>
        accepted ? { ...accepted, from } : [],
      );
      return (
        promisesOf(event).length >= quorum &&
        reports
          .filter((each) => each.value === value)
          .map(({ from, number }) => ({
            states: { reporter: from, value, ownValue: ownValue === value ? null : ownValue },
            saysIf: {
              Ignoring: reports.some((each) => each.number > number && each.value !== value),
            },
          }))
      );
    },
    accept: ({ after: { accepted }, received }) =>
      accepted?.number === received('accept').number && {
        states: { ballot: accepted.number, value: accepted.value },
        says: /accepts? the/,
      },
    learn: ({ after, before }, claim) =>
      isChosen(claim) && before.chosen === null && { states: { value: after.chosen?.value } },
    'already-chosen': ({ before, hasReplied, outbox }) =>
      hasReplied && outbox('prepare').length === 0 && { states: { value: before.chosen?.value } },
    preempted: ({ after, before, from, received }) =>
      after.number !== before.number && {
        states: { ballot: before.number, from, promised: received('refusal').promised },
      },
    retransmit: ({ after: { quorum }, sent }) => ({
      states: { quorum, message: sent('prepare', 'accept').type.toUpperCase() },
    }),
  },
  endingFacts: {
    chosen: (claim) =>
      chosenProposals(claim)
        .filter(({ value }) => value === proposedIn(claim))
        .map(({ number, value }) => ({ states: { ballot: number, value } })),
    lost: (claim) =>
      chosenValues(claim).map((other) => ({ states: { value: proposedIn(claim), other } })),
    undecided: (claim) => ({ states: { value: proposedIn(claim) } }),
    disagreement: (claim) => ({
      states: {
        values: (stated) =>
          String(stated)
            .split(/, | and /)
            .every((value) => chosenValues(claim).includes(value)),
      },
    }),
    'no-quorum': (claim) =>
      claim.nodes.map((proposer) => {
        const { acceptors, quorum } = claim.state(proposer);
        return {
          states: {
            proposer,
            quorum,
            count: connectedTo(claim, proposer).filter((id) => acceptors.includes(id)).length,
          },
        };
      }),
    retrying: (claim) => ({
      states: { nodes: runningWhere(claim, ({ pending }) => pending.length > 0) },
    }),
    learned(claim) {
      const { acceptors, proposers, quorum } = claim.state('n1');
      // Restarting a proposer helps only if it can then reach a quorum.
      const isWorthRestarting = (id: string): boolean =>
        claim.run.world.node(id).status === 'down' &&
        [id, ...connectedTo(claim, id)].filter((each) => acceptors.includes(each)).length >= quorum;
      return {
        states: { value: claim.value },
        mayState: { down: proposers.find(isWorthRestarting) },
        saysIf: 2 * quorum > acceptors.length ? {} : { 'any later quorum': false },
      };
    },
    unlearned: (claim) => ({
      states: {
        value: claim.value,
        nodes: runningWhere(
          claim,
          ({ audience, chosen }, id) => chosen === null && audience.includes(id),
        ),
      },
    }),
  },
  answerFacts: {
    chosen: (claim) =>
      eventsOf<PaxosNode, Message>(claim)
        .filter(({ after }) => after.chosen !== null)
        .slice(0, 1)
        .map(({ after: { chosen, tally } }) => ({
          states: { value: chosenValues(claim).join() },
          mayState: {
            ballot: chosen?.number,
            voters: tally.find(({ number }) => number === chosen?.number)?.by,
          },
        })),
    adopted: (claim) =>
      eventsOf<PaxosNode, Message>(claim).flatMap(({ after: { ownValue }, node, outbox }) =>
        outbox('accept')
          .filter(({ value }) => value !== ownValue)
          .map(({ value }) => ({ states: { node, ownValue, value }, says: /^No/ })),
      ),
  },
  endings: {
    chosen: isChosen,
    lost: isChosen,
    adopted: (claim) =>
      isChosen(claim) && claim.each((_, id) => claim.received(id, 'promise').length > 0),
    undecided: (claim) => chosenValues(claim).length === 0,
    disagreement: (claim) => chosenValues(claim).length > 1,
    'no-quorum': keepsTrying,
    retrying: keepsTrying,
    idle: (claim) =>
      chosenValues(claim).length === 0 && claim.running.every((id) => claim.state(id).number === 0),
    learned: (claim) =>
      isChosen(claim) &&
      runningWhere(
        claim,
        ({ audience, chosen }, id) => audience.includes(id) && chosen?.value !== claim.value,
      ).length === 0,
    unlearned: (claim) => isChosen(claim) && claim.each(({ chosen }) => chosen === null),
  },
};
