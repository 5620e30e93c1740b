import {
  awaitQuorum,
  carrierDescriber,
  defineWhyNot,
  describeObstacles,
  explainWait,
  formatList,
  inNodeOrder,
  type NodeDescription,
  type NodeState,
  narrator,
  nodeDescription,
  type Protocol,
  type QuorumMeter,
} from '../../../kit/internal.ts';
import { durableLinks } from '../../families/agreement/durable-links.ts';
import { describeQuorumSide } from '../../families/agreement/reporting.ts';
import { randomisedNode } from '../algorithm/node.ts';
import { phaseOf, quorumOf, quorumSize, roundOf } from '../algorithm/rounds.ts';
import type { Message, Server, Vote } from '../algorithm/state.ts';
import { cite, rules } from '../paper.ts';
import { copyPresentation, estimateOf } from './replicas.ts';

const metersOf = (server: Server): readonly QuorumMeter[] => {
  const { input, decision, votes, conclusions, self } = server;
  if (input === null || decision !== null) return [];
  const of = inNodeOrder([self.id, ...self.peers]);
  const have = votes.get(conclusions.length)?.map(({ sender }) => sender) ?? [];
  return [{ label: `${phaseOf(server)}s`, have, needed: quorumOf(server), total: of.length, of }];
};

const formatVotes = (votes: readonly Vote[] = []): string =>
  votes.map(({ sender, value }) => `${sender}: ${value}`).join(', ') || 'none';

/** Describes a server by its round and estimate. */
export const describeNode = (state: NodeState): NodeDescription => {
  const server = randomisedNode.of(state);
  const { input, decision, conclusions, votes, unjustified } = server;
  if (input === null)
    return nodeDescription({ role: 'Undecided', belief: 'has not started', fields: {} });
  const round = roundOf(server);
  const estimate = estimateOf(server, input);
  return nodeDescription({
    role: decision === null ? 'Undecided' : 'Decided',
    epoch: round,
    belief:
      decision === null
        ? `is collecting the ${phaseOf(server)}s of round ${round}`
        : `decided ${decision} in round ${round}`,
    value: `${decision === null ? 'estimate' : 'decided'} ${estimate}`,
    replica: decision,

    fields: {
      input,
      estimate,
      received: decision === null ? formatVotes(votes.get(conclusions.length)) : null,
      'set aside': unjustified.length > 0 ? formatVotes(unjustified) : null,
      decision: decision ?? 'none',
    },
  });
};

export const describeMessage = carrierDescriber<Message>(copyPresentation, {
  report: ({ value }) => ['data', `REPORT ${value}`],
  proposal: ({ value }) => ['vote', `PROPOSE ${value}`],
  initial: ({ value }) => ['data', `INITIAL ${value}`],
  echo: ({ sender, value }) => ['vote', `ECHO ${sender}: ${value}`],
  ready: ({ sender, value }) => ['commit', `READY ${sender}: ${value}`],
  ...durableLinks.styles,
});

/** Reports whether one side of a partition knows the decision or can reach one. */
export const describePart: Protocol['describePart'] = (size, total, live = []) => {
  const servers = live.flatMap((state) => randomisedNode.read(state) ?? []);
  if (servers.some(({ decision }) => decision !== null))
    return { text: 'knows the decision', brief: 'decided', able: true };
  return describeQuorumSide(
    size >= quorumSize(total, servers[0]?.self.parameters.algorithm),
    'decide',
  );
};

export const narrate = narrator(rules, cite, {
  joinsNotes: true,
  onRestart: () => ({ text: 'restarts and continues from the step on its disk' }),
});

/** Explains which votes a server is waiting for. */
export const whyNot = defineWhyNot(randomisedNode.read, (server, around) => {
  const ignored = server.unjustified
    .filter(({ step }) => step === server.conclusions.length)
    .map(({ sender }) => sender);
  return metersOf(server).map((meter) => ({
    ...explainWait(
      `Why has ${around.id} not finished round ${roundOf(server)}?`,
      `it has ${meter.have.length} of the ${meter.needed} ${meter.label} that it needs`,
      ignored.length > 0
        ? `the previous step does not justify what ${formatList(ignored)} sent`
        : '',
      describeObstacles(
        around.others.filter((id) => !meter.have.includes(id) && !ignored.includes(id)),
        around,
      ),
    ),
    ...awaitQuorum(meter.label, meter, around),
    towards: 'randomised-consensus/decided',
  }));
});
