/** The one violation that a run shows at a moment, with its plain words and its evidence. */

export { harmAt } from './violations/choose-harm.ts';
export { formatHarm, isFresh, isInstantOf, type MarkedHarm } from './violations/marked-harm.ts';
export { listReadEvidence, type ReadEvidence } from './violations/read-evidence.ts';
