import {
  alike,
  type EmittedNote,
  formatServers,
  inNodeOrder,
  isSameValue,
  type NoteOf,
  phaseBuilder,
  type Sentence,
  say,
  type TypedPhases,
  withVerb,
} from '../../../kit/internal.ts';
import type { Server } from '../algorithm/server.ts';
import { commandText, type Pvalue } from '../algorithm/slots.ts';
import { charts } from './charts.ts';
import { condition, fate } from './endings.ts';
import type { note } from './notes.ts';

type Proposed = Omit<Pvalue, 'ballot'>;
type Learning = NoteOf<Server, typeof note, 'learn'>;

const RECENT_SLOTS = 10;

const phase = phaseBuilder<Server, typeof note>();

const byBallot = ({ data }: { readonly data: Pick<Pvalue, 'ballot'> }): number => data.ballot;
const bySlot = ({ data }: { readonly data: Pick<Pvalue, 'slot'> }): number => data.slot;

/** Leaves out no-ops, and a client's retries, each of which takes another slot. */
const isNewCommand = ({
  data,
  server: { accepted, log },
}: EmittedNote<Server, Proposed>): boolean =>
  data.command !== null &&
  ![...accepted.values(), ...log.slice(Math.max(0, log.length - RECENT_SLOTS))].some(
    (each) => each.slot < data.slot && isSameValue(each.command, data.command),
  );

const inSlot = ({ command, slot }: Proposed): Sentence =>
  say`${{ command: commandText(command) }} for slot ${{ slot }}`;

const coversAllSlots = ({ self: { rules } }: Server): boolean =>
  rules['multi-paxos/prepare-all-open-slots'] !== false &&
  rules['multi-paxos/one-ballot-for-all-slots'] !== false;

/** Returns the commands that a step has executed without having accepted them, or without knowing a leader. */
const missedCommands = ({ before, server }: Learning): readonly Pvalue[] =>
  server.log
    .slice(before.log.length)
    .filter(
      ({ command, slot }) =>
        before.leader === null || !isSameValue(before.accepted.get(slot)?.command, command),
    );

const lastMissed = (step: Learning): Pvalue | undefined =>
  missedCommands(step).findLast(({ command }) => command !== null);

const isRetry = ({ log }: Server, { command, slot }: Pvalue): boolean =>
  log.slice(0).some((each) => each.slot < slot && isSameValue(each.command, command));

/** Phase 1 of a ballot, phase 2 of a slot, and catching up. */
export const phases: TypedPhases<Server> = {
  decisions: ['choose', 'step-down', 'elected'],
  charts,
  fate,
  condition,
  play: { propose: 'whole', 'propose-reported': 'whole', choose: 'whole' },
  stops: {
    prepare: phase(['start-phase-1'], {
      election: 'start',
      failure: (nodes) => ['Phase 1 failed', `${formatServers(nodes)} got too few promises`],
      subject: byBallot,
      maxStops: 2,
      sentence: ({ before, data: { ballot, fromSlot }, node, server }) =>
        say`Phase 1: ${{ node }} ${before.role === 'following' ? 'hears from no leader' : 'has failed with its last ballot'}, so it sends PREPARE for ballot ${{ ballot }}. ${server.self.rules['multi-paxos/prepare-all-open-slots'] === false ? say`It asks only about slot ${{ fromSlot }}` : say`It must find out what was accepted from slot ${{ fromSlot }} onwards`}.`,
    }),
    promise: phase(['promise'], {
      election: 'step',
      subject: byBallot,
      maxStops: 2,
      sentence({ data: { ballot }, nodes, notes }) {
        const [found] = notes.flatMap(({ data: { report }, node: reporter }) =>
          [...report.accepted, ...report.decided].map(
            (each) => say`${{ reporter }} reports ${inSlot(each)}`,
          ),
        );
        return say`${withVerb({ nodes }, 'promises', 'promise')} to reject ballots below ${{ ballot }}, the highest that ${nodes.length > 1 ? 'they have' : 'it has'} seen. ${found ?? 'No PROMISE reports an accepted command'}.`;
      },
    }),
    'reject-prepare': phase(['reject-ballot'], {
      election: 'refusal',
      failure: () => ['Phase 1 failed', 'an acceptor had promised a higher ballot'],
      when: ({ data }) => data.phase === 1,
      subject: byBallot,
      maxStops: 1,
      sentence: (step) =>
        say`${withVerb({ nodes: alike(step, ({ data }) => data.promised) }, 'rejects', 'reject')} ${{ proposer: step.data.from }}’s ballot ${{ ballot: step.data.ballot }}, having promised ballot ${{ promised: step.data.promised }}.`,
    }),
    elected: phase(['become-leader'], {
      subject: byBallot,
      sentence: ({ data: { ballot, voters }, node }) =>
        say`${{ node }} leads ballot ${{ ballot }}, with promises from ${{ voters: inNodeOrder(voters) }}. From now on, each command needs only phase 2.`,
    }),
    'propose-reported': phase(['propose-reported'], {
      when: isNewCommand,
      subject: bySlot,
      sentence: ({ data, node }) =>
        say`${{ node }} sends ACCEPT with ${inSlot(data)} again. Phase 1 found it accepted in ballot ${{ ballot: data.ballot }}, so it may already be chosen.`,
    }),
    'fill-hole': phase(['fill-hole'], {
      subject: bySlot,
      maxStops: 1,
      sentence: ({ data: { slot }, node }) =>
        say`No promise reported a command for slot ${{ slot }}, so ${{ node }} proposes a no-op. A hole would hold up the later slots.`,
    }),
    propose: phase(['propose'], {
      when: isNewCommand,
      subject: bySlot,
      sentence({ data, node, server }) {
        const promises = say`its promises for ballot ${{ ballot: server.ballot }}`;
        return say`Phase 2: the leader ${{ node }} sends ACCEPT with ${inSlot(data)}. It skips phase 1, ${coversAllSlots(server) ? say`because ${promises} cover this slot too` : say`although ${promises} may not cover this slot`}.`;
      },
    }),
    accept: phase(['accept'], {
      when: isNewCommand,
      subject: bySlot,
      sentence: (step) =>
        say`${withVerb({ nodes: alike(step, ({ data }) => [data.from, commandText(data.command)]) }, 'accepts', 'accept')} ${inSlot(step.data)}. ${{ leader: step.data.from }} needs ACCEPTED from a quorum to know that it is chosen.`,
    }),
    choose: phase(['choose', 'choose-without-effect'], {
      when: isNewCommand,
      subject: bySlot,
      sentence: ({ data, node }) =>
        say`${{ node }} learns that ${{ voters: inNodeOrder(data.voters) }} accepted ${inSlot(data)}. That is a quorum, so the command is chosen.`,
    }),
    'read-under-lease': phase(['read-under-lease'], {
      sentence: ({ node }) =>
        say`${{ node }} serves the read from its own copy, because by its own clock it still holds the lease.`,
    }),
    'step-down': phase(['step-down'], {
      when: ({ before }) => before.role === 'leading',
      subject: byBallot,
      maxStops: 1,
      sentence: ({ data: { ballot }, node, server }) =>
        say`${{ node }} steps down on seeing the higher ballot ${{ ballot }}.${coversAllSlots(server) ? ' Acceptors that have promised it reject the old leader.' : ''}`,
    }),
    'request-catch-up': phase(['request-catch-up'], {
      maxStops: 1,
      sentence: ({ nodes }) =>
        say`${withVerb({ nodes }, 'sends', 'send')} CATCH-UP for the missing decisions, because the leader’s heartbeat shows that more slots are chosen.`,
    }),
    'catch-up': phase(['learn'], {
      when: (each) => each.before.role !== 'leading' && lastMissed(each) !== undefined,
      subject: (each) => lastMissed(each)?.slot ?? 0,
      maxStops: 2,
      sentence(step) {
        const [last, nodes] = [lastMissed(step), alike(step, (each) => lastMissed(each)?.command)];
        return last
          ? say`${withVerb({ nodes }, 'learns and executes', 'learn and execute')} the missed decisions, including ${inSlot(last)}. ${isRetry(step.server, last) ? 'That slot holds a client’s retry of an earlier command.' : 'A chosen command needs no further vote.'}`
          : null;
      },
    }),
    reconfigure: phase(['reconfigure'], {
      maxStops: 1,
      sentence: ({ data: { fromSlot, members } }) =>
        say`From slot ${{ fromSlot }}, the members are ${{ members }}. Earlier slots keep their old quorums.`,
    }),
  },
  skippedNotes: ['phase-1-stalls', 'proposal-stalls'],
};
