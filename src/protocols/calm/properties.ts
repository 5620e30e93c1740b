import {
  coverageChecks,
  defineProperties,
  fullQuorum,
  localService,
  type Monitor,
  monitorsOf,
  ms,
  type NodeId,
  responseLiveness,
  serverChanges,
  terminationLiveness,
  violation,
} from '../../kit/internal.ts';
import { CartTally } from './cart-tally.ts';
import { Oracle } from './oracle.ts';
import { cite } from './paper.ts';
import { type Counts, cartIdOf, cartItems } from './programs.ts';
import { calmNode } from './server.ts';

const properties = defineProperties('calm', cite, {
  'no-retraction': {
    title: 'No answer needs retracting',
    section: 'monotonicity',
    claim:
      'Every answer still holds once all inputs that were acknowledged before the query are taken into account.',
  },
  confluent: {
    title: 'Confluence',
    section: 'confluence',
    claim:
      'Servers that have the same inputs compute the same carts, whatever the order of arrival.',
  },
  answers: {
    title: 'Queries are answered',
    section: 'coordination',
    claim: 'A server that can reach all the others answers every waiting query.',
  },
  'coordination-free': {
    title: 'Monotone requests need no coordination',
    section: 'the CALM theorem',
    claim: 'Even an isolated server accepts inputs and answers deadlock queries.',
  },
});

/** Judges each answer against the clients' requests, so a retried action must not count twice. */
export const noRetraction: Monitor = {
  ...properties['no-retraction'],
  kind: 'always',
  watch: ({ parameters }) => {
    const oracle = new Oracle(parameters['cart']);
    return ({ effects, kind, node }) => {
      if (kind === 'start' && node !== null) oracle.restart(node);
      for (const effect of effects) {
        if (effect.kind === 'invoke') oracle.invoke(effect.request.client, effect.operation);
        if (effect.kind !== 'complete' || effect.result === null) continue;
        const sentence = oracle.complete(effect.request.client, effect.result);
        if (sentence !== null)
          return violation([effect.answeredBy ?? effect.request.client], sentence);
      }
      return null;
    };
  },
};

/** Compares the carts of servers that have the same actions. */
export const confluent = monitorsOf('always', serverChanges(calmNode.read))(
  properties.confluent,
  ({ parameters }) => {
    const isDestructive = parameters['cart'] === 'destructive';
    const servers = new Map<NodeId, { received: Counts; carts: Map<string, CartTally> }>();
    return ({ node, before, after }) => {
      const carts = (before && servers.get(node)?.carts) ?? new Map<string, CartTally>();
      servers.set(node, { received: after.received, carts });
      if (before?.inputs === after.inputs) return null;
      const actions = after.inputs
        .slice(before?.inputs.length ?? 0)
        .filter(({ kind }) => kind !== 'edge');
      for (const action of actions) {
        const tally = carts.get(cartIdOf(action)) ?? new CartTally(isDestructive);
        carts.set(cartIdOf(action), tally);
        tally.add(action);
      }
      if (before === null) return null;
      for (const action of actions) {
        const own = carts.get(cartIdOf(action));
        for (const [peer, other] of servers) {
          const theirs = other.carts.get(cartIdOf(action));
          if (peer === node || !theirs || !own?.contradicts(theirs, other.received)) continue;
          const [a, b] = [own, theirs].map((tally) =>
            cartItems(tally.actions, isDestructive).join(', '),
          );
          return violation(
            [node, peer],
            `After the same actions, ${action.client}’s cart is {${a}} at ${node} and {${b}} at ${peer}.`,
          );
        }
      }
      return null;
    };
  },
);

/** The safety properties, which the destructive cart violates. */
export const safety: readonly Monitor[] = [noRetraction, confluent];

/** The liveness properties. A query is followed at its server, because its client may give up before the deadline. */
export const liveness: readonly Monitor[] = [
  terminationLiveness(properties.answers, {
    read: calmNode.read,
    waiting: ({ queries }) => queries,
    waitsFor: ({ queries }) =>
      [...queries.values()].map(
        ({ request }) => `the inputs of ${request.client}#${request.sequence}`,
      ),
    needs: ({ nodes }) => [fullQuorum(nodes)],
    within: ({ parameters }) => 8 * Number(parameters['resendInterval']),
    patience: ({ parameters }) => Number(parameters['resendInterval']),
  }),
  responseLiveness(
    properties['coordination-free'],
    { ...localService, within: () => ms(400) },
    ({ kind }) => kind !== 'collect(key)' && kind !== 'checkout(key)',
  ),
];

/** Situations that random runs must reach. */
export const coverage = coverageChecks('calm', cite, {
  coordinated: {
    title: 'A query needs a barrier',
    section: 'garbage collection',
    claim: 'A server must hear from all the others before it answers.',
    note: 'barrier',
  },
  'awaited-manifest': {
    title: 'A checkout overtakes an action',
    section: 'shopping carts',
    claim: 'A manifest names an action that has not arrived.',
    note: 'manifest',
  },
});
