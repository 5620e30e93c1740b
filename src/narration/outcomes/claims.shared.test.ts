import { expect, test } from 'vitest';
import { compareReplicas } from '../../check/replicas/comparison.ts';
import { isRegistered } from '../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { checkClaim, checkProof, checkReplicas } from '../../session/testing/check-claims.ts';
import {
  performExperiment,
  STANDARD_EXPERIMENTS,
} from '../../session/testing/standard-experiments.ts';
import { narratedOutcomesOf } from './run-outcomes.ts';

export const appliesTo = isRegistered;

/** The replicas are also compared at these delays after each action, when messages are still in flight. */
const SAMPLES_MICROS = [15_000, 30_000, 200_000];

export const tests: SharedTests = (protocol) => {
  test('says how its replicas compare', () => {
    expect(protocol.replicaData).toBeDefined();
  });

  test.each(STANDARD_EXPERIMENTS)(
    'every claim of the %s experiment is true of the servers',
    (experiment) => {
      const { run, pausesMicros } = performExperiment(protocol, experiment);
      const outcomes = narratedOutcomesOf(run).filter(({ claim, proof }) => claim ?? proof);
      const samples = run.interventions.flatMap(({ atMicros }) =>
        SAMPLES_MICROS.map((delay) => atMicros + delay),
      );
      for (const { atMicros, claim, event, proof, text } of outcomes) {
        run.seekToEvent(event + 1);
        try {
          if (claim !== undefined) checkClaim(run, claim);
          if (proof !== undefined) checkProof(run, proof);
        } catch (cause) {
          throw new Error(`False at ${atMicros} µs: ${text}`, { cause });
        }
        expect(text).not.toMatch(/undefined|null|NaN|\[object| {2}/);
      }
      for (const atMicros of [...new Set([...samples, ...pausesMicros])].sort(
        (one, other) => one - other,
      )) {
        run.seekTo(atMicros);
        const servers = run.world.nodeIds
          .map((id) => run.world.node(id))
          .filter(({ kind }) => kind === 'server');
        const claim = compareReplicas(protocol, servers)?.claim;
        try {
          if (claim !== undefined) checkReplicas(run, claim);
        } catch (cause) {
          throw new Error(`False at ${atMicros} µs: ${JSON.stringify(claim)}`, { cause });
        }
      }
    },
  );
};
