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
import { Oracle } from './oracle.ts';
import { cite } from './paper.ts';
import { actionsOf, cartItems } from './programs.ts';
import { calmNode } from './server.ts';
import type { Server } from './state.ts';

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
    const servers = new Map<NodeId, Server>();
    return ({ node, before, after }) => {
      servers.set(node, after);
      if (before === null || before.inputs === after.inputs) return null;
      for (const cart of after.inputs
        .slice(before.inputs.length)
        .filter(({ kind }) => kind !== 'edge')) {
        const own = actionsOf(after.inputs, cart);
        for (const [peer, { inputs, received }] of servers) {
          if (
            peer === node ||
            own.some(({ origin, sequence }) => (received[origin] ?? 0) < sequence)
          )
            continue;
          const theirs = actionsOf(inputs, cart);
          if (theirs.length !== own.length) continue;
          const [a, b] = [own, theirs].map((actions) =>
            cartItems(actions, parameters['cart'] === 'destructive').join(', '),
          );
          if (a !== b)
            return violation(
              [node, peer],
              `After the same actions, ${cart.client}’s cart is {${a}} at ${node} and {${b}} at ${peer}.`,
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
