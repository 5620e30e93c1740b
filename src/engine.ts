// The public API for running and judging scenarios, published as `quorate/engine`. See docs/cli.md.
export type { HistoryOperation } from './check/history.ts';
export { CRITERIA, type Criterion, judgeHistory } from './check/judge.ts';
export { judgeRun } from './check/run/judge-run.ts';
export type { PropertyVerdict } from './check/run/property-verdict.ts';
export { RunObserver } from './check/run/run-observer.ts';
export { loadProtocol, protocols, registerModule } from './protocols/index.ts';
export { formatWithRevision as formatScenario } from './scenario/files/file.ts';
export { readScenarioFile } from './scenario/files/read-file.ts';
export { encodeLink } from './scenario/links/encode-link.ts';
export { decodeLink } from './scenario/links/link.ts';
export { resolveLink } from './scenario/links/resolve-link.ts';
export { parseScenario } from './scenario/schema/schema.ts';
export { Run, type RunOptions } from './sim/run/run.ts';
export { ProtocolError, ScenarioError } from './sim/scenario/errors.ts';
export type { Intervention } from './sim/scenario/intervention.ts';
export type { Scenario } from './sim/scenario/scenario.ts';
export { World } from './sim/world/world.ts';
