import {
  citing,
  countingCases,
  defineProperties,
  type EventRecord,
  keyPlace,
  type Micros,
  type Monitor,
  monitorsOf,
  type NodeId,
  type Property,
  seconds,
  stableFacts,
  violation,
} from '../../../kit/internal.ts';
import type { LabRequirement } from '../../lab.ts';
import { type GuestState, readGuest } from '../guest-state.ts';
import { deadlineMonitor } from '../progress/deadline-monitor.ts';
import { COORDINATOR, type CommitOutcome, type Message } from './coordinator.ts';
import { outcomesField, outcomesOf } from './server.ts';

/** A change to a transaction's outcome at one server. It is undefined if the server erased it. */
interface Change {
  readonly node: NodeId;
  readonly tx: string;
  readonly outcome: CommitOutcome | undefined;
}

const PAST = { commit: 'committed', abort: 'aborted' } as const;

const changesOf = (node: NodeId, before: GuestState | null, after: GuestState): Change[] => {
  if (before !== null && outcomesField(before) === outcomesField(after)) return [];
  const earlier = before === null ? new Map<string, CommitOutcome>() : outcomesOf(before);
  const later = outcomesOf(after);
  return [...new Set([...earlier.keys(), ...later.keys()])]
    .filter((tx) => earlier.get(tx) !== later.get(tx))
    .map((tx) => ({ node, tx, outcome: later.get(tx) }));
};

/** An outcome counts once the disk write of its step has finished, as a crash could undo it before. */
const changes = stableFacts<GuestState, Change>({ read: readGuest, concludes: changesOf });

const atomicity = (property: Property): Monitor =>
  monitorsOf('always', changes)(property, () => {
    const firsts = new Map<string, { node: NodeId; outcome: CommitOutcome }>();
    return ({ node, outcome, tx }) => {
      if (outcome === undefined)
        return {
          ...violation(
            [node],
            `${node} had finished ${tx}, and then erased its outcome.`,
            'An outcome was erased',
          ),
          subject: tx,
        };
      const first = firsts.get(tx) ?? { node, outcome };
      firsts.set(tx, first);
      if (first.outcome === outcome) return null;
      const sentence = `${first.node} ${PAST[first.outcome]} the transaction ${tx}, but ${node === first.node ? 'later' : node} ${PAST[outcome]} it.`;
      return {
        ...violation(
          [first.node, node],
          sentence,
          node === first.node ? 'A decision was reversed' : 'Both committed and aborted',
          keyPlace(tx),
        ),
        subject: tx,
      };
    };
  });

/** Returns the transactions for which an event sends a Yes vote. */
const yesVotesIn = ({ sent }: EventRecord): readonly string[] =>
  sent.flatMap((each) => {
    const message = each.message as Message; // any other type is skipped
    return message.type === 'vote' && message.yes === true ? message.tx : [];
  });

const validity = (property: Property): Monitor => ({
  ...property,
  kind: 'always',
  watch: countingCases({ noun: 'Yes vote' }, (_, tally) => {
    const refused = new Set<string>();
    return (record) => {
      for (const sent of record.sent) {
        const message = sent.message as Message; // any other type is skipped
        if (message.type === 'prepare' && !message.canCommit)
          refused.add(`${sent.to} ${message.tx}`);
      }
      const { node } = record;
      const votes = yesVotesIn(record);
      if (node === null || votes.length === 0) return null;
      tally.count(record);
      const tx = votes.find((each) => refused.has(`${node} ${each}`));
      if (tx === undefined) return null;
      return violation(
        [node],
        `${node} voted Yes on ${tx}, although canCommit was false.`,
        'Voted Yes, but cannot commit',
      );
    };
  }),
});

const TERMINATION_MICROS = seconds(1);

const termination = (property: Property): Monitor =>
  deadlineMonitor(property, TERMINATION_MICROS, (calm, tally) => {
    /** By transaction, since when each server has known its outcome, and each participant has been in doubt. */
    const informed = new Map<string, Map<NodeId, Micros>>();
    const doubts = new Map<string, { node: NodeId; tx: string; sinceMicros: Micros }>();
    const states = new Map<NodeId, GuestState>();
    return {
      observe(record) {
        const { atMicros, node } = record;
        const server = readGuest(record.after);
        if (node === null || server === null) return false;
        const finished = changesOf(node, states.get(node) ?? null, server);
        states.set(node, server);
        for (const { outcome, tx } of finished) {
          const servers = informed.get(tx) ?? new Map<NodeId, Micros>();
          informed.set(tx, servers);
          // A crash can undo an outcome that has not reached the disk.
          if (outcome === undefined) servers.delete(node);
          else servers.set(node, atMicros);
          const doubt = doubts.get(`${node} ${tx}`);
          if (doubt !== undefined) doubt.sinceMicros = atMicros;
          if (doubt !== undefined && outcome !== undefined) tally.count(record);
        }
        const votes = yesVotesIn(record).filter((tx) => !doubts.has(`${node} ${tx}`));
        for (const tx of votes) doubts.set(`${node} ${tx}`, { node, tx, sinceMicros: atMicros });
        return finished.length + votes.length > 0;
      },
      open: () =>
        [...doubts.values()].flatMap(({ node, sinceMicros, tx }) => {
          const servers = informed.get(tx);
          if (servers?.has(node)) return [];
          const [other = node, knownMicros = Infinity] =
            [...(servers ?? [])].find(([id]) => calm.connects(node, id)) ?? [];
          const pending = `${node} voted Yes on ${tx} and still has no outcome`;
          return {
            dueMicros: Math.max(sinceMicros, knownMicros, calm.sinceMicros) + TERMINATION_MICROS,
            nodes: [node, other],
            pending,
            missed: `${pending}, although ${other} knows it and has been reachable for 1 s.`,
          };
        }),
    };
  });

/** Requires that each participant votes as `canCommit` says, and has finished each transaction at the end. */
export const finishesAsAsked: LabRequirement = ({ nowMicros, records, world }) => {
  const all = [...records];
  const sent = all.flatMap((record) => record.sent);
  for (const record of all) {
    if (record.kind !== 'deliver') continue;
    const { atMicros, index: atEvent, message: delivered } = record;
    const [node, prepare] = [delivered.to, delivered.message as Message]; // any other type is skipped
    if (prepare.type !== 'prepare') continue;
    const { canCommit, tx } = prepare;
    const hasVoted = sent.some(({ from, message, to }) => {
      const vote = message as Message; // as above
      const isVote = from === node && to === COORDINATOR && vote.type === 'vote';
      return isVote && vote.tx === tx && vote.yes === canCommit;
    });
    if (!hasVoted) {
      const sentence = `${node} did not vote ${canCommit ? 'Yes' : 'No'} on ${tx}, although canCommit was ${canCommit}.`;
      return { sentence, atMicros, atEvent };
    }
    const server = readGuest(world.node(node).state);
    if (server !== null && !outcomesOf(server).has(tx)) {
      const sentence = `${node} has no outcome for ${tx}, although it received the decision.`;
      return { sentence, atMicros: nowMicros, nodes: [node] };
    }
  }
  return null;
};

/** Returns the properties of atomic commitment for the protocol with this ID. */
export const commitMonitors = (id: string): readonly Monitor[] => {
  const properties = defineProperties(id, citing('The lab'), {
    atomicity: {
      title: 'Atomicity',
      section: 'Task',
      claim: 'All servers reach the same outcome, and none changes or erases it.',
      cases: { noun: 'outcome' },
    },
    validity: {
      title: 'Validity',
      section: 'Task',
      claim: 'A participant votes Yes only if it can commit.',
    },
    termination: {
      title: 'Termination',
      section: 'Task',
      claim:
        'A participant that voted Yes finishes within 1 s once it can reach a server that knows the outcome.',
      cases: { noun: 'Yes vote', result: 'each finished' },
    },
  });
  return [
    atomicity(properties.atomicity),
    validity(properties.validity),
    termination(properties.termination),
  ];
};
