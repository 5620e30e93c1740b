/** The entry point for the one violation that the stage marks at a moment, with its label and its evidence. */

export { harmAt } from './violations/choose-harm.ts';
export { formatHarm, isFresh, isInstantOf, type MarkedHarm } from './violations/marked-harm.ts';
export { listReadEvidence, type ReadEvidence } from './violations/read-evidence.ts';
