// The released import path and names. The current names are exported by `index.ts`.

/** @deprecated */
export {
  coverChanges as whenChanged,
  coverCompletion as whenEnded,
  coverNote as whenSaid,
  sightsOf,
} from './monitors/coverage.ts';
/** @deprecated */
export {
  honestOnly as amongHonest,
  type ServerChange as Changed,
  serverChanges as believedChanges,
} from './monitors/derived-readings.ts';
/** @deprecated */
export {
  agreeByKey as alike,
  type FactWatch,
  monitorsOf,
  onlyKinds as only,
  type Property,
  relevanceOf as heedsOf,
  relevantPartOf as heardIn,
  stateless as memoryless,
  violation,
  withRelevance as heedful,
} from './monitors/fact-monitors.ts';
/** @deprecated */
export {
  type Change,
  type FactReader,
  type FactReading,
  type FactSources,
  mapFacts as readFrom,
  volatileFacts as believed,
  withMemory as remembering,
} from './monitors/fact-reading.ts';
/** @deprecated */
export { stableFacts as established } from './monitors/stable-facts.ts';
