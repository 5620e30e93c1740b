import { expect } from 'vitest';
import { lostWritesOf } from '../../check/durability/run-lost-writes.ts';
import { NOT_DURABLE_FATE_KIND } from '../../narration/endings/lost-writes.ts';
import type { RecordedNote } from '../../narration/lookahead/notes.ts';
import type { CaptionClaim } from '../../narration/model/claim.ts';
import { lastStepOfStop, type NarrationStop } from '../../narration/model/stop.ts';
import { timeoutScaleOf } from '../../narration/setup.ts';
import type { ClaimChecks, ShownClaim } from '../../protocols/testing/claim-checks.ts';
import { operationsAfter } from '../../sim/clients/operations-log.ts';
import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import type { Conclusion } from '../../sim/protocol/phases.ts';
import { withoutSlowWrites } from '../../sim/protocol/slow-disks.ts';
import { withoutUnsavedSteps } from '../../sim/protocol/unsaved-steps.ts';
import type { Run } from '../../sim/run/run.ts';
import { isPlaced } from '../../sim/scenario/regions.ts';
import { checkClaim, checkProof } from './check-claims.ts';
import { checkEndingFacts, checkStepFacts, type SentenceFactChecks } from './check-facts.ts';
import { checkRecoveryClaims, checkRecoveryStop, checkRetry } from './check-recovery.ts';
import { serversHoldingValue } from './experiment-result.ts';

/** A lossy or slow network deposes leaders by chance and not on a schedule, so the next changes may take this much longer. */
const PATIENCE_WITH_CHANCE = 5;

/** Presents a claim to a protocol's checks, with the run at its stop. */
export const claimForProtocolChecks = (
  run: Run,
  {
    isFromDisks,
    kind,
    nodes = [],
    request,
    source,
    text,
    value = null,
  }: Conclusion & Partial<Pick<CaptionClaim, 'isFromDisks' | 'request' | 'source'>>,
  expiresAtMicros = Number.POSITIVE_INFINITY,
): ShownClaim<unknown> => {
  const { eventCount, interventions, records, world } = run;
  const servers = world.nodeIds.filter(isServerId);
  // A write that a crash kept from a replica's disk is missing there, although its last state has it.
  const state = (id: NodeId): unknown => {
    const node = isFromDisks ? withoutSlowWrites(world.node(id)) : world.node(id);
    return (source === 'fate' ? withoutUnsavedSteps(node) : node).state.context;
  };
  // The checks' times are for the usual timeouts.
  const scale = isPlaced(run.scenario) ? timeoutScaleOf(run.protocol, run.scenario) : 1;
  const actedAt =
    interventions.findLast(({ atMicros, index }) => atMicros > 0 && index < eventCount)?.index ?? 0;
  return {
    text,
    nodes,
    value,
    request,
    run,
    toldAtMicros: run.nowMicros,
    scale,
    servers,
    running: servers.filter((id) => world.node(id).status === 'up'),
    state,
    each: (test) => nodes.length > 0 && nodes.every((id) => test(state(id), id)),
    sent: (from, ...types) =>
      [...records.between(actedAt, eventCount)].some(
        ({ effects, node }) =>
          node === from &&
          effects.some((each) => each.kind === 'send' && types.includes(each.message.type)),
      ),
    received: (to, type) =>
      [...records.between(0, eventCount)].flatMap((each) =>
        each.kind === 'deliver' && each.node === to && each.message.message.type === type
          ? each.message
          : [],
      ),
    holders: (key, stored) => serversHoldingValue(run, key, stored),
    later(id, micros) {
      const future = run.fork(eventCount);
      const patience = kind === 'unstable' && world.badNetwork ? PATIENCE_WITH_CHANCE : 1;
      future.advanceTo(Math.min(run.nowMicros + patience * scale * micros, expiresAtMicros));
      return future.node(id).state.context;
    },
  };
};

/** Checks that a step's servers are its subject, and that each of its messages starts or ends at one of them. */
const checkSubject = (run: Run, stop: NarrationStop): void => {
  const { phase, recovery, subject } = lastStepOfStop(stop);
  const actors = phase?.step.nodes ?? recovery?.nodes;
  if (actors === undefined) return;
  expect(subject.nodes).toEqual(expect.arrayContaining([...actors]));
  expect(run.world.nodeIds).toEqual(expect.arrayContaining([...subject.nodes]));
  expect(
    subject.messages.filter(({ from, to }) => !actors.includes(from) && !actors.includes(to)),
  ).toEqual([]);
};

/** Shared code words a predicted loss. The servers on which it depends must lack the write. */
const checkLossCondition = ({ result, text }: CaptionClaim): void => {
  const { crashed = [], running = [] } = result?.holders ?? {};
  const named = result?.lostIf?.match(/n\d+/g) ?? [];
  expect(text).toContain(` if ${result?.lostIf}: `);
  expect(named).not.toEqual([]);
  expect(named.filter((id) => [...crashed, ...running].includes(id))).toEqual([]);
};

/** A protocol's checks know its own sentence, without the “For now” that a bad network puts before it. */
const inOwnWords = (claim: CaptionClaim): CaptionClaim => ({
  ...claim,
  text: claim.unqualifiedText ?? claim.text,
});

/** Checks a stop's wording, and each of its claims against the run. */
export const checkStop = (
  stop: NarrationStop,
  run: Run,
  checks: ClaimChecks<unknown> | SentenceFactChecks | undefined,
): void => {
  const { ending, proof, text } = stop;
  const { claim, phase } = lastStepOfStop(stop);
  expect(text).toMatch(/[.?]$/);
  expect(text).not.toMatch(/undefined|NaN|\[object|\.\.(?!\w)| {2}| [,.]|^ /);
  checkSubject(run, stop);
  if (claim) checkClaim(run, claim);
  checkRecoveryStop(run, lastStepOfStop(stop));
  checkRetry(run, lastStepOfStop(stop));
  if (proof) checkProof(run, proof);
  const verify = (table: ClaimChecks<unknown>['stops'] | undefined, each: CaptionClaim): void => {
    const check = table?.[each.kind];
    // Only a condition that is claimed “for now” need not outlast its ending.
    const isForNow = each.unqualifiedText !== undefined;
    const holds =
      check?.(claimForProtocolChecks(run, each)) ||
      (isForNow && check?.(claimForProtocolChecks(run, each, ending?.expiresAtMicros)));
    expect(check ? holds : 'no check', each.kind).toBe(true);
  };
  const hasFacts = checks !== undefined && 'steps' in checks;
  if (phase && claim) {
    const records = (phase.step.notes as readonly RecordedNote[]).map(({ record }) => record);
    if (hasFacts) checkStepFacts(checks, phase, records, claimForProtocolChecks(run, claim));
    else verify(checks?.stops, claim);
  }
  for (const each of ending?.claims.map(inOwnWords) ?? []) {
    if (each.request)
      expect(operationsAfter(run.operations, run.eventCount)).toContainEqual(each.request);
    // The Durability verdict also finds a write that a merge has discarded, before its protocol names any server.
    const isMergedAway = each.kind === 'discarded' && each.request?.outcome === 'ok' && !each.nodes;
    if (each.kind === NOT_DURABLE_FATE_KIND || isMergedAway) {
      expect(lostWritesOf(run).ids).toContain(each.request?.id);
      continue;
    }
    if (each.source === 'recovery') checkRecoveryClaims(run, each);
    else if (each.source !== 'plain') verify(checks?.endings, each);
    if (each.result?.lostIf) checkLossCondition(each);
    else if (hasFacts && (each.source === 'fate' || each.source === 'condition'))
      checkEndingFacts(checks.endingFacts, each, claimForProtocolChecks(run, each));
    if (hasFacts && each.source === 'answer')
      checkEndingFacts(checks.answerFacts, each, claimForProtocolChecks(run, each));
  }
};
