import {
  coverNote,
  defineProperties,
  type FactSources,
  formatList,
  fullQuorum,
  isSameValue,
  leaderLiveness,
  type Monitor,
  majorityQuorum,
  monitorsOf,
  type NodeId,
  ofKind,
  onlyKinds,
  operationIdOf,
  stableFacts,
  stateless,
  violation,
  volatileFacts,
  withMemory,
} from '../../kit/internal.ts';
import { checkpointFor } from './checkpoint.ts';
import { multiPaxosNode } from './multi-paxos.ts';
import { cite } from './paper.ts';
import { isPrepared, type Message, type Server, slotOutOf } from './server.ts';
import { type Command, commandText, type Pvalue } from './slots.ts';

const properties = defineProperties('multi-paxos', cite, {
  agreement: {
    cases: { noun: 'decision' },
    title: 'Agreement',
    section: '§3: the state machines execute the same sequence',
    claim: 'No two servers decide different commands for the same slot.',
  },
  'no-gaps': {
    cases: { noun: 'executed command' },
    title: 'In-order execution',
    section: '§3: command 136 is executed after command 135',
    claim: 'A replica executes slots in order and skips none.',
  },
  'chosen-for-good': {
    cases: { noun: 'decision' },
    title: 'Chosen commands are final',
    section: '§2.2, P2b; §3',
    claim:
      'Once a command is chosen for a slot, every higher-ballot proposal for that slot has the same command.',
  },
  'one-command-a-ballot': {
    cases: { noun: 'proposal' },
    title: 'One command per ballot and slot',
    section: '§2.2; van Renesse, A4',
    claim: 'A ballot proposes at most one command for each slot.',
  },
  'window-respected': {
    cases: { noun: 'proposal' },
    title: 'Bounded window',
    section: '§3: a leader can get α commands ahead',
    claim: 'No leader proposes for slot i + α before executing slot i.',
  },
  'no-hole-left': {
    cases: { noun: 'proposal' },
    title: 'Holes are filled',
    section: '§3: commands 136 and 137',
    claim: 'A leader proposes for a slot only after proposing for every earlier undecided slot.',
  },
  'one-configuration-a-slot': {
    cases: { noun: 'proposal' },
    title: 'One configuration per slot',
    section: '§3: the servers that execute instance i + α',
    claim: 'All proposals for a slot use the same set of acceptors.',
  },
  'lease-exclusive': {
    cases: { noun: 'read under a lease', plural: 'reads under a lease' },
    title: 'Lease exclusivity',
    section: '§3; Paxos Made Live, §5.2',
    claim:
      'No leader serves a lease read after its configuration, or a later one, has elected a new leader.',
  },
  'somebody-can-be-served': {
    title: 'Liveness',
    section: '§3',
    claim:
      'While a server can exchange messages with a quorum and the configuration is unchanged, a working leader emerges within ten maximum leader timeouts.',
  },
  'command-decided': {
    title: 'A command is decided',
    section: '§3',
    claim: 'A client’s command is decided in some slot.',
  },
  'hole-seen': {
    title: 'A hole in the log',
    section: '§3: commands 138 and 139 are known, 136 and 137 are not',
    claim: 'A replica learns a slot’s decision before that of an earlier slot.',
  },
  'command-recovered': {
    title: 'A new leader recovers a command',
    section: '§3: commands 135 and 140',
    claim: 'A leader proposes a command that was accepted under an earlier ballot.',
  },
  'command-decided-twice': {
    title: 'A command is decided twice',
    section: '§3',
    claim: 'The same client request is chosen in two slots.',
  },
  'read-by-lease': {
    title: 'A lease read',
    section: 'Paxos Made Live, §5.2',
    claim: 'The leader serves a read without contacting other servers.',
  },
  restored: {
    title: 'A checkpoint is installed',
    section: 'van Renesse, §4.2',
    claim: 'A lagging replica catches up from another replica’s checkpoint.',
  },
  preempted: {
    title: 'A ballot is preempted',
    section: '§3',
    claim: 'An acceptor rejects a ballot below the one that it has promised.',
  },
});

type Fact =
  /**
   * `executed` is the proposer's last executed slot; `skipped` is an earlier open slot without a
   * proposal.
   */
  | {
      readonly kind: 'proposed';
      readonly node: NodeId;
      readonly pvalue: Pvalue;
      readonly acceptors: readonly NodeId[];
      readonly executed: number;
      readonly skipped: number | null;
    }
  | { readonly kind: 'decided'; readonly node: NodeId; readonly pvalue: Pvalue }
  /** `isReplay` marks a replica that replays its log after a restart. */
  | {
      readonly kind: 'executed';
      readonly node: NodeId;
      readonly pvalue: Pvalue;
      readonly isReplay: boolean;
    }
  /** `node` installed a checkpoint that ends at `slot`. */
  | { readonly kind: 'restored'; readonly node: NodeId; readonly slot: number }
  | ({ readonly kind: 'leads' | 'leaseRead' } & Leadership);

interface Leadership {
  readonly node: NodeId;
  readonly ballot: number;
  /** The index of the leader's current configuration. */
  readonly configuration: number;
}

const currentConfiguration = (server: Server): number =>
  server.machine.configurations.findLastIndex(({ fromSlot }) => fromSlot <= slotOutOf(server));

/** Returns a leader's current configuration, or null unless that configuration has elected it. */
const electedIn = (server: Server): number | null =>
  server.role === 'leading' &&
  (server.machine.configurations.length === 1 || isPrepared(server, slotOutOf(server)))
    ? currentConfiguration(server)
    : null;

const sources: FactSources<Server, Fact> = {
  read: multiPaxosNode.read,
  decides: (node, before, after) => {
    const facts: Fact[] = [];
    if (after.proposals !== before?.proposals) {
      for (const [slot, { acceptors, pvalue }] of after.proposals) {
        if (before?.proposals.get(slot)?.pvalue === pvalue) continue;
        const executed = slotOutOf(after) - 1;
        let skipped: number | null = null;
        for (let open = slot - 1; open > executed; open--)
          if (!after.proposals.has(open) && !after.decisions.has(open)) skipped = open;
        facts.push({ kind: 'proposed', node, pvalue, acceptors, executed, skipped });
      }
    }
    const { ballot } = after;
    const configuration = electedIn(after);
    if (
      configuration !== null &&
      (before?.ballot !== ballot || electedIn(before) !== configuration)
    )
      facts.push({ kind: 'leads', node, ballot, configuration });
    if (after.leaseReads > (before?.leaseReads ?? 0))
      facts.push({ kind: 'leaseRead', node, ballot, configuration: currentConfiguration(after) });
    return facts;
  },
  // A leader counts its own vote, so its decision is final once that vote is on disk.
  isFinal: (fact, { accepted }) =>
    'pvalue' in fact && accepted?.get(fact.pvalue.slot)?.ballot === fact.pvalue.ballot,
  concludes: (node, before, after) => {
    const facts: Fact[] = [];
    if (after.log !== before?.log) {
      const known = before?.log.length ?? 0;
      const checkpoint = checkpointFor(after.log, known + 1);
      if (checkpoint !== undefined)
        facts.push({ kind: 'restored', node, slot: checkpoint.last.slot });
      for (const pvalue of after.log.slice(known))
        facts.push(
          { kind: 'decided', node, pvalue },
          { kind: 'executed', node, pvalue, isReplay: before === null || pvalue.slot === 1 },
        );
    }
    if (after.decisions !== before?.decisions) {
      for (const [slot, pvalue] of after.decisions)
        if (!before?.decisions.has(slot)) facts.push({ kind: 'decided', node, pvalue });
    }
    return facts;
  },
  sends: ({ from: node, message }) => {
    const sent = message as Message; // clients' messages have other types
    return sent.type === 'decision'
      ? sent.decided.map((pvalue) => ({ kind: 'decided', node, pvalue }))
      : [];
  },
};
const always = monitorsOf('always', stableFacts(sources));
const sometimes = monitorsOf('sometimes', volatileFacts(sources));

const agreement = always(
  { ...properties.agreement, detectsFork: true, relevance: onlyKinds('decided') },
  () => {
    const first = new Map<number, { readonly node: NodeId; readonly command: Command }>();
    const memory = () => new Map([...first].map(([slot, { command }]) => [slot, command]));
    return withMemory(memory, (fact) => {
      if (fact.kind !== 'decided') return null;
      const { node, pvalue } = fact;
      const known = first.get(pvalue.slot);
      if (known === undefined) first.set(pvalue.slot, { node, command: pvalue.command });
      return known === undefined || isSameValue(known.command, pvalue.command)
        ? null
        : violation(
            [known.node, node],
            `In slot ${pvalue.slot}, ${known.node} decided ${commandText(known.command)} but ${node} decided ${commandText(pvalue.command)}.`,
          );
    });
  },
);

const inOrder = always(
  {
    ...properties['no-gaps'],
    isCase: ofKind('executed'),
    relevance: onlyKinds('restored', 'executed'),
  },
  () => {
    const last = new Map<NodeId, number>();
    const memory = () => last;
    return withMemory(memory, (fact) => {
      if (fact.kind === 'restored') last.set(fact.node, fact.slot);
      if (fact.kind !== 'executed') return null;
      const { isReplay, node, pvalue } = fact;
      const before = isReplay ? pvalue.slot - 1 : (last.get(node) ?? 0);
      last.set(node, pvalue.slot);
      return pvalue.slot === before + 1
        ? null
        : violation([node], `${node} executes slot ${pvalue.slot} right after slot ${before}.`);
    });
  },
);

const aboutChoices = {
  ...properties['chosen-for-good'],
  isCase: ofKind('decided'),
  about: 'acknowledged-writes',
  relevance: onlyKinds('proposed', 'decided'),
} as const;
const chosenIsFinal = always(aboutChoices, () => {
  const decided = new Map<number, Pvalue>();
  const proposed = new Map<number, { readonly node: NodeId; readonly pvalue: Pvalue }[]>();
  const check = (node: NodeId, proposal: Pvalue, choice: Pvalue) =>
    proposal.ballot <= choice.ballot || isSameValue(proposal.command, choice.command)
      ? null
      : {
          discarded: choice.command?.request ? [operationIdOf(choice.command.request)] : [],
          ...violation(
            [node],
            `${commandText(choice.command)} was chosen for slot ${choice.slot} in ballot ${choice.ballot}, but ${node} proposes ${commandText(proposal.command)} in ballot ${proposal.ballot}.`,
          ),
        };
  const memory = () => [decided, proposed];
  return withMemory(memory, (fact) => {
    if (fact.kind !== 'proposed' && fact.kind !== 'decided') return null;
    const { node, pvalue } = fact;
    const { slot } = pvalue;
    const known = decided.get(slot);
    if (fact.kind === 'proposed') {
      if (known !== undefined) return check(node, pvalue, known);
      proposed.set(slot, [...(proposed.get(slot) ?? []), { node, pvalue }]);
      return null;
    }
    if (known !== undefined) return null;
    decided.set(slot, pvalue);
    const earlier = proposed.get(slot) ?? [];
    proposed.delete(slot);
    for (const each of earlier) {
      const found = check(each.node, each.pvalue, pvalue);
      if (found !== null) return found;
    }
    return null;
  });
});

const aboutProposals = { ...properties['one-command-a-ballot'], relevance: onlyKinds('proposed') };
const oneCommandPerBallot = always(aboutProposals, () => {
  /** Proposals by ballot and slot. */
  const first = new Map<string, { readonly node: NodeId; readonly command: Command }>();
  const memory = () => first;
  return withMemory(memory, (fact) => {
    if (fact.kind !== 'proposed') return null;
    const { node, pvalue } = fact;
    const { ballot, command, slot } = pvalue;
    const known = first.get(`${ballot} ${slot}`);
    first.set(`${ballot} ${slot}`, { node, command });
    return known === undefined || isSameValue(known.command, command)
      ? null
      : violation(
          [known.node, node],
          `For slot ${slot} in ballot ${ballot}, ${known.node} proposed ${commandText(known.command)} but ${node} proposed ${commandText(command)}.`,
        );
  });
});

const aboutWindows = { ...properties['window-respected'], relevance: onlyKinds('proposed') };
const withinWindow = always(aboutWindows, ({ parameters }) => {
  const memory = () => null;
  return withMemory(memory, (fact) => {
    if (fact.kind !== 'proposed') return null;
    const { executed, node, pvalue } = fact;
    return pvalue.slot <= executed + Number(parameters['alpha'])
      ? null
      : violation(
          [node],
          `${node} proposes for slot ${pvalue.slot} and has executed only up to slot ${executed}.`,
        );
  });
});

const noHoleLeft = always(
  { ...properties['no-hole-left'], isCase: ofKind('proposed') },
  stateless((fact) =>
    fact.kind === 'proposed' && fact.skipped !== null
      ? violation(
          [fact.node],
          `${fact.node} proposes for slot ${fact.pvalue.slot} but leaves a hole at slot ${fact.skipped}, which blocks execution.`,
        )
      : null,
  ),
);

const aboutAcceptors = {
  ...properties['one-configuration-a-slot'],
  relevance: onlyKinds('proposed'),
};
const oneConfigurationPerSlot = always(aboutAcceptors, () => {
  const first = new Map<number, { readonly node: NodeId; readonly acceptors: readonly NodeId[] }>();
  const memory = () => first;
  return withMemory(memory, (fact) => {
    if (fact.kind !== 'proposed') return null;
    const { acceptors, node, pvalue } = fact;
    const known = first.get(pvalue.slot);
    if (known === undefined) first.set(pvalue.slot, { node, acceptors });
    return known === undefined || known.acceptors.join() === acceptors.join()
      ? null
      : violation(
          [known.node, node],
          `For slot ${pvalue.slot}, ${known.node} used the acceptors ${formatList(known.acceptors)}, but ${node} uses ${formatList(acceptors)}.`,
        );
  });
});

const aboutLeases = {
  ...properties['lease-exclusive'],
  isCase: ofKind('leaseRead'),
  requires: { reads: 'lease' },
  relevance: onlyKinds('leads', 'leaseRead'),
};
const leaseExclusive = always(aboutLeases, () => {
  // A leader elected by a superseded configuration can choose nothing new, so it is no rival.
  const leaders = new Map<number, Leadership>();
  const memory = () => leaders;
  return withMemory(memory, (fact) => {
    if (fact.kind === 'leads' && fact.ballot > (leaders.get(fact.configuration)?.ballot ?? 0))
      leaders.set(fact.configuration, fact);
    if (fact.kind !== 'leaseRead') return null;
    const latest = [...leaders.values()].find(
      ({ ballot, configuration }) =>
        configuration > fact.configuration ||
        (configuration === fact.configuration && ballot > fact.ballot),
    );
    if (latest === undefined) return null;
    return violation(
      [fact.node, latest.node],
      `${fact.node} serves a lease read in ballot ${fact.ballot}, but ${latest.node} is already the leader in ballot ${latest.ballot}.`,
    );
  });
});

/** The safety properties. */
export const safety: readonly Monitor[] = [
  agreement,
  inOrder,
  chosenIsFinal,
  oneCommandPerBallot,
  withinWindow,
  noHoleLeft,
  oneConfigurationPerSlot,
  leaseExclusive,
];

/** The liveness deadline, in maximum leader timeouts. */
const MAX_LEADERLESS_TIMEOUTS = 10;

/**
 * Whether a leader has no proposal older than its last heartbeat. Liveness is not checked after a
 * reconfiguration, because the required quorum changes.
 */
const isServing = ({ machine, proposals, resendBelow, role }: Server): boolean => {
  if (machine.configurations.length > 1) return true;
  return role === 'leading' && ![...proposals.keys()].some((slot) => slot < resendBelow);
};

export const liveness: Monitor = leaderLiveness(properties['somebody-can-be-served'], {
  read: multiPaxosNode.read,
  serves: isServing,
  needs: ({ nodes, parameters: { auxiliaries, members, quorums } }) => {
    const mains = nodes.slice(0, nodes.length - Number(auxiliaries));
    const acceptors = [
      ...mains.slice(0, Number(members) || mains.length),
      ...nodes.slice(mains.length),
    ];
    // The full set of acceptors contains a quorum in every quorum system.
    return [quorums === 'majority' ? majorityQuorum(acceptors) : fullQuorum(acceptors)];
  },
  within: ({ parameters }) => MAX_LEADERLESS_TIMEOUTS * Number(parameters['leaderTimeoutMaximum']),
  patience: ({ parameters }) => Number(parameters['leaderTimeoutMinimum']) / 2,
});

/** The coverage checks. */
export const coverage: readonly Monitor[] = [
  sometimes(
    properties['command-decided'],
    stateless((fact) =>
      fact.kind === 'decided' && fact.pvalue.command !== null
        ? violation(
            [fact.node],
            `${fact.node} knows that ${commandText(fact.pvalue.command)} is decided in slot ${fact.pvalue.slot}.`,
          )
        : null,
    ),
  ),
  sometimes(
    properties['hole-seen'],
    stateless((fact, { after }) => {
      const server = multiPaxosNode.read(after);
      const slot = fact.kind === 'decided' ? fact.pvalue.slot : 0;
      return server?.decisions.has(slot)
        ? violation(
            [fact.node],
            `${fact.node} has learned slot ${slot} but is still waiting for slot ${slotOutOf(server)}.`,
          )
        : null;
    }),
  ),
  sometimes(
    properties['command-recovered'],
    stateless((fact, { after }) => {
      if (fact.kind !== 'proposed' || fact.pvalue.command === null) return null;
      const reported = multiPaxosNode.read(after)?.reported.get(fact.pvalue.slot);
      return reported === undefined
        ? null
        : violation(
            [fact.node],
            `${fact.node} re-proposes ${commandText(fact.pvalue.command)} for slot ${fact.pvalue.slot}, where it was accepted in ballot ${reported.ballot}.`,
          );
    }),
  ),
  sometimes(properties['command-decided-twice'], () => {
    const slots = new Map<string, number>();
    const memory = () => slots;
    return withMemory(memory, (fact) => {
      if (fact.kind !== 'decided') return null;
      const { command, slot } = fact.pvalue;
      if (!command?.request) return null;
      const request = `${command.request.client}#${command.request.sequence}`;
      const first = slots.get(request) ?? slot;
      slots.set(request, first);
      return first === slot
        ? null
        : violation(
            [fact.node],
            `${commandText(command)} is decided in slots ${first} and ${slot}.`,
          );
    });
  }),
  sometimes(
    properties['read-by-lease'],
    stateless((fact) =>
      fact.kind === 'leaseRead'
        ? violation([fact.node], `${fact.node} serves a read under its lease.`)
        : null,
    ),
  ),
  coverNote(properties.restored, ({ id }) => id === 'restored'),
  coverNote(properties.preempted, ({ rule }) => rule === 'multi-paxos/one-ballot-for-all-slots'),
];
