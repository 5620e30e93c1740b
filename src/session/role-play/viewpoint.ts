import type { Consequence } from '../../hunt/role-play/consequence.ts';
import { copiesAtLocation, storedCopiesAt } from '../../narration/cluster.ts';
import type { MarkedViolation } from '../../narration/violations.ts';
import type { EvidencePlace } from '../../sim/protocol/monitor.ts';
import type { DecisionOption } from '../../sim/protocol/role-play.ts';
import type { Run } from '../../sim/run/run.ts';
import type { ShownViolationMark } from '../state.ts';

/**
 * Returns true if the stage should hide the quorum counts while a choice plays. On the way to a violation, most counts
 * rely on a false reply or belong to another step.
 */
export const hidesQuorums = ({ kind, property }: Consequence, option: DecisionOption): boolean =>
  (property !== undefined || kind === 'stuck') && !option.showsQuorums;

const isNoOp = (run: Run, { node, place }: EvidencePlace): boolean =>
  place?.kind === 'index' &&
  copiesAtLocation(storedCopiesAt(run, node), place)?.at(-1)?.isNoOp === true;

/**
 * Returns the places that show a violation, without no-op entries, which are drawn blank. Undefined if nothing else is
 * left.
 */
export const evidenceWithoutNoOps = (
  run: Run,
  harm: MarkedViolation | null,
): readonly EvidencePlace[] | undefined => {
  const evidence = harm?.evidence?.filter((each) => !isNoOp(run, each));
  return evidence?.length ? evidence : undefined;
};

/** Returns the stage's label for a result in which servers wait forever. */
export const stallLabelOf = ({
  endMicros,
  heading,
  kind,
  text,
  waiting = [],
}: Consequence): ShownViolationMark => ({
  id: kind,
  label: heading,
  description: `${heading}. ${text}`,
  atMicros: endMicros,
  evidence: waiting.map((node) => ({ node })),
  isMild: false,
  isStop: true,
});
