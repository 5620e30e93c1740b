// The public API for writing protocols, published as `quorate`. See docs/api.md and docs/toolkit.md.

// biome-ignore lint/performance/noReExportAll: the deprecated names are listed in one place
export * from '../deprecated/exports.ts';
export { type NodeId, operationIdOf, type RequestId } from '../sim/identifiers.ts';
export type { Operation } from '../sim/operation.ts';
export type { Figures, Protocol } from '../sim/protocol.ts';
export { SharedList } from '../sim/shared-list.ts';
export { SharedMap } from '../sim/shared-map.ts';
export { type Micros, milliseconds as ms, seconds } from '../sim/time.ts';
export { defineStories } from '../story/parse-story.ts';
export {
  type ChannelAck,
  type Channels,
  channelAckStyle,
  noChannels,
  overChannels,
  resendAfter,
  type Sequenced,
  sendInOrder,
} from './channel.ts';
export { messageDescriber, narrator, nodeDescription } from './explain.ts';
export { holdsUnder, nonByzantineFaults, violatedUnder } from './faults.ts';
export { logGrid } from './figures/log-grid.ts';
export { sequenceDiagram } from './figures/sequence.ts';
export { leaderLiveness } from './liveness/leader.ts';
export {
  responseLiveness,
  terminationLiveness,
} from './liveness/tasks.ts';
export { majorityQuorum } from './liveness/terms.ts';
export { countingCases } from './monitors/counting.ts';
export { coverageChecks } from './monitors/coverage.ts';
export { agreeByKey, monitorsOf, stateless, violation } from './monitors/fact-monitors.ts';
export { type FactSources, volatileFacts } from './monitors/fact-reading.ts';
export { stableFacts } from './monitors/stable-facts.ts';
export type { NodeContext, ServerState, WithDefaults } from './node/types.ts';
export { defineNode } from './node.ts';
export { done, failed, found } from './outcomes.ts';
export {
  booleanParameter,
  choiceParameter,
  defineParameters,
  durationParameter,
  integerParameter,
  type ParameterValues,
  requireOrder,
} from './parameters.ts';
export { defineProtocol } from './protocol/define-protocol.ts';
export { invariant } from './protocol/invariant.ts';
export { majorityOf } from './quorum.ts';
export { citing, defineProperties, defineRules } from './statements.ts';
export { defineWhyNot } from './why-not.ts';
