import type { DiskSettings } from '../../sim/scenario/intervention.ts';

/* Options shared by the link and disk settings forms. */

/** A link's fault probabilities. */
export const linkFaultChoices = [
  { name: 'loss', label: 'Lost' },
  { name: 'duplication', label: 'Duplicated' },
  { name: 'reordering', label: 'Reordered' },
] as const;

/** The latency distributions. */
export const latencyDistributions = [
  { value: 'even', label: 'uniform' },
  { value: 'exponential', label: 'exponential' },
  { value: 'logNormal', label: 'log-normal' },
  { value: 'pareto', label: 'Pareto (heavy tail)' },
] as const;

/** The ways in which a disk schedules writes. */
export const diskWriteOrders = [
  { value: 'together', label: 'concurrent' },
  { value: 'queue', label: 'sequential' },
] as const;

/** Returns the value in `diskWriteOrders` that matches a disk's settings. */
export const diskWriteOrderOf = ({ queue }: Pick<DiskSettings, 'queue'>): 'together' | 'queue' =>
  queue ? 'queue' : 'together';

/** Converts a fraction to a percentage with two decimals. */
export const percentOf = (share: number): number => Number((share * 100).toFixed(2));
