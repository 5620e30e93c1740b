import {
  agreeByKey,
  Cluster,
  countingCases,
  coverageChecks,
  defineProperties,
  formatList,
  fullyConnected,
  honestOnly,
  type Monitor,
  monitorsOf,
  type NodeId,
  none,
  stableFacts,
  terminationLiveness,
  violation,
} from '../../kit/internal.ts';
import { correctQuorumObligation, corruptedBy } from '../families/agreement/byzantine.ts';
import { durableLinks } from '../families/agreement/durable-links.ts';
import { byzantineLimit } from '../families/agreement/votes.ts';
import { brachaNode } from './node.ts';
import { cite } from './paper.ts';
import {
  type Broadcast,
  type BroadcastId,
  formatBroadcast,
  instanceOf,
  type Server,
} from './state.ts';

const section = 'reliable broadcast';
const statements = defineProperties('bracha-broadcast', cite, {
  agreement: {
    cases: { noun: 'delivery', plural: 'deliveries' },
    title: 'Agreement',
    section,
    claim: 'No two correct servers deliver different values for one broadcast.',
  },
  integrity: {
    title: 'Integrity',
    section,
    claim:
      'A correct server delivers each broadcast at most once. If the sender is correct, the value is the one that it sent.',
  },
  totality: {
    title: 'Totality',
    section,
    claim:
      'Once all messages between correct servers have arrived, either all of them have delivered a broadcast or none has.',
  },
  validity: {
    title: 'Validity (liveness)',
    section,
    claim:
      'A correct sender delivers its oldest broadcast within 20 retransmission intervals while n − f correct servers are connected and have caught up.',
  },
});

type Fact = Broadcast & { readonly node: NodeId; readonly kind: 'sent' | 'delivered' };

const facts = honestOnly(
  stableFacts<Server, Fact>({
    read: brachaNode.read,
    decides: (node, before, { own, delivered }) => {
      if (before === null) return none;
      if (own !== null && own !== before.own) return [{ kind: 'sent', node, ...own }];
      return delivered
        .slice(before.delivered.length)
        .map((each) => ({ kind: 'delivered', node, ...each }));
    },
  }),
);

const agreement = monitorsOf('always', facts)(
  statements.agreement,
  agreeByKey(
    (fact) => (fact.kind === 'delivered' ? formatBroadcast(fact) : null),
    (first, fact) =>
      first.value === fact.value
        ? null
        : `For ${formatBroadcast(fact)}, ${first.node} delivered ${first.value} but ${fact.node} delivered ${fact.value}.`,
  ),
);

const integrity: Monitor = {
  ...statements.integrity,
  kind: 'always',
  watch: countingCases({ noun: 'delivery', plural: 'deliveries' }, (setup, tally) => {
    const read = facts(setup);
    const correct = new Set(setup.nodes);
    const sent = new Map<string, string>();
    const deliveries = new Set<string>();
    return (record) => {
      correct.delete(corruptedBy(record) ?? '');
      for (const fact of read(record)) {
        const { node, sender, value } = fact;
        const name = formatBroadcast(fact);
        const delivery = `${node} delivered ${name}`;
        if (fact.kind === 'sent') sent.set(name, value);
        else if (deliveries.has(delivery)) return violation([node], `${delivery} twice.`);
        else if (correct.has(sender) && sent.get(name) !== value)
          return violation(
            [node, sender],
            `${delivery} as ${value}, which ${sender} did not send.`,
          );
        else deliveries.add(delivery);
        if (fact.kind === 'delivered') tally.count(record);
      }
      return null;
    };
  }),
};

/** Whether every message of a broadcast between these servers has arrived. */
const isQuiescent = (servers: readonly Server[], broadcast: BroadcastId): boolean => {
  const views = servers.map((server) => ({
    id: server.self.id,
    instance: instanceOf(server, broadcast),
  }));
  const includesSender = views.some(({ id }) => id === broadcast.sender);
  return views.every(
    ({ id, instance: own }) =>
      (!includesSender || id in own.echoes) &&
      views.every(
        ({ instance }) =>
          instance.echoes[id] === own.echoes[id] && instance.readies[id] === own.readies[id],
      ),
  );
};

/** Byzantine servers may stay silent forever, so a quiescent broadcast can be judged without a deadline. */
const totality: Monitor = {
  ...statements.totality,
  kind: 'always',
  watch: ({ nodes }) => {
    const correct = new Set(nodes);
    const cluster = new Cluster(nodes);
    const states = new Map<NodeId, Server>();
    return (record) => {
      correct.delete(corruptedBy(record) ?? '');
      cluster.observe(record);
      const server = brachaNode.read(record.after);
      if (server === null || states.get(server.self.id)?.instances === server.instances)
        return null;
      states.set(server.self.id, server);
      const { latest } = server;
      if (latest === null) return null;
      const honest = [...states.values()].filter(({ self }) => correct.has(self.id));
      const running = honest.filter(({ self }) => cluster.statusOf(self.id) === 'up');
      // A stopped server may never return, so it counts as one of the f faults if there is room.
      const servers = running.length >= correctQuorum(nodes.length) ? running : honest;
      const stuck = servers
        .filter((each) => instanceOf(each, latest).delivered === null)
        .map(({ self }) => self.id);
      if (stuck.length === 0 || stuck.length === servers.length || !isQuiescent(servers, latest))
        return null;
      const others = servers.map(({ self }) => self.id).filter((id) => !stuck.includes(id));
      return violation(
        stuck,
        `${formatList(others)} delivered ${formatBroadcast(latest)}, but ${formatList(stuck)} cannot deliver it without help from a faulty server.`,
      );
    };
  },
};

/** Returns n − f, the number of correct servers that guarantees progress. */
const correctQuorum = (servers: number): number => servers - byzantineLimit(servers);

/** A broadcast stays due even if its client has given up and started another. */
const oldestUndelivered = ({ own, completed }: Server): number | null =>
  completed < (own?.sequence ?? 0) ? completed + 1 : null;

const validity = terminationLiveness(statements.validity, {
  read: brachaNode.read,
  waiting: oldestUndelivered,
  waitsFor: (server) => {
    const sequence = oldestUndelivered(server);
    return sequence === null ? [] : [`its broadcast ${sequence}`];
  },
  needs: ({ nodes }) => [fullyConnected({ atLeast: correctQuorum(nodes.length), of: nodes })],
  obligation: ({ nodes }) =>
    durableLinks.allowForBacklog(correctQuorumObligation(correctQuorum(nodes.length))),
  within: ({ parameters }) => 20 * Number(parameters['probeInterval']),
  patience: ({ parameters }) => Number(parameters['probeInterval']),
});

/** The four properties of Byzantine reliable broadcast. */
export const properties: readonly Monitor[] = [agreement, integrity, totality, validity];

export const coverage = coverageChecks('bracha-broadcast', cite, {
  delivered: {
    title: 'A broadcast is delivered',
    section,
    claim: 'A server delivers a value.',
    note: 'delivered',
  },
  amplified: {
    title: 'READY is amplified',
    section,
    claim: 'A server sends READY without having seen a quorum of ECHOs.',
    note: 'amplified',
  },
});
