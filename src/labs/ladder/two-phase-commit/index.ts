import {
  defineProtocol,
  holdsUnder,
  type NodeDescription,
  type NodeState,
  nonByzantineFaults,
  seconds,
} from '../../../kit/internal.ts';
import { describeAnyMessage } from '../../../kit/protocol/defaults.ts';
import { describeAnyNode } from '../../../kit/protocol/describe-node.ts';
import type { WireMessage } from '../../../sim/machine/effect.ts';
import type { MessageDescription } from '../../../sim/protocol/descriptions.ts';
import type { GuestTypes } from '../../guest/node.ts';
import type { Lab } from '../../lab.ts';
import { readGuest } from '../guest-state.ts';
import { checks, stories } from './checks.ts';
import { COORDINATOR, type Message } from './coordinator.ts';
import { commitMonitors } from './properties.ts';
import { outcomesOf, withCoordinator } from './server.ts';
import { texts } from './task.ts';

const SHOWN_OUTCOMES = 12;

/** Shows a server's part in the protocol and its latest outcome. */
const describeNode = (state: NodeState): NodeDescription => {
  const server = readGuest(state);
  const leads = server?.self.id === COORDINATOR;
  const outcomes = server ? [...outcomesOf(server)].slice(-SHOWN_OUTCOMES) : [];
  return {
    ...describeAnyNode()(state),
    role: leads ? 'Coordinator' : 'Participant',
    belief: leads ? 'coordinates every transaction' : 'runs your code',
    leads,
    value: outcomes.at(-1)?.join(' ') ?? '',
    items: outcomes.map((each) => each.join('=')),
  };
};

/** Labels a decision by its outcome, which the default label would cut off. */
const describeMessage = (wire: WireMessage): MessageDescription => {
  const description = describeAnyMessage()(wire);
  const message = wire as Message; // any other type keeps its label
  return message.type === 'decision'
    ? { ...description, label: `${message.outcome} ${message.tx}` }
    : description;
};

/** The participants of two-phase commit, under a trusted coordinator. */
export const lab: Lab = {
  id: 'two-phase-commit',
  title: 'Two-phase commit',
  ...texts,
  build(program, id) {
    const monitors = commitMonitors(id);
    const protocol = defineProtocol<GuestTypes>({
      id,
      title: 'Two-phase commit with your participants',
      ...withCoordinator(program),
      monitors,
      guarantees: monitors.map((monitor) => holdsUnder(monitor.id, nonByzantineFaults)),
      stories,
      clients: { operations: ['pay()', 'overdraw()'] },
      cluster: { sizes: { choices: [3, 4, 5], minimum: 2, maximum: 9 } },
      presentation: { describeNode, describeMessage },
    });
    return Object.assign(protocol, { suppliedServer: COORDINATOR });
  },
  sizes: [2, 3, 4, 5],
  keyChecks: ['abort', 'crash-before-decision'],
  checks,
  search: {
    runs: 400,
    orders: 800,
    hasLongOutages: true,
    bounds: {
      interventions: 40,
      variety: {
        nodes: [2, 3, 3, 4, 4, 5],
        warmUpOperations: 12,
        outageMicros: seconds(8),
        lateCopies: true,
        permanentCrashes: 'any',
      },
    },
  },
};
