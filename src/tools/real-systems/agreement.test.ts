import { describe, expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { describeEvidence } from '../../scenario/real-system-notes.ts';
import { REAL_SYSTEMS, systemSetupOf } from '../../scenario/real-systems.ts';
import { EXPERIMENTS, runExperiment, sizeOf } from './experiments.ts';
import measurements from './generated/outcomes.json' with { type: 'json' };
import { simulateCluster } from './simulated-cluster.testing.ts';

/** The models' outcomes that differ from the programs'. The systems' notes admit each. */
const DIFFERENCES = {
  mongodb: { 'cut-one-link': 'no election' },
  redis: { 'cut-towards-leader': 'no failover' },
};

describe.each(REAL_SYSTEMS.filter(({ id }) => id in measurements))(
  'the model of $name',
  (system) => {
    const { outcomes, version } = measurements[system.id];
    const differences = DIFFERENCES[system.id] ?? {};

    it.each(EXPERIMENTS)(
      'reacts to $id as the program did, or as its notes admit',
      async (experiment) => {
        const protocol = await loadProtocol(system.protocol);
        const setup = { ...systemSetupOf(protocol, system.id), nodes: sizeOf(experiment) };
        const simulated = await Promise.all(
          [setup.seed, 1, 2].map((seed, trial) =>
            runExperiment(simulateCluster(protocol, { ...setup, seed }), experiment, trial),
          ),
        );
        const admitted = differences[experiment.id];
        expect(outcomes[experiment.id]).not.toContain(admitted);
        expect(simulated).toEqual(outcomes[experiment.id].map((outcome) => admitted ?? outcome));
      },
    );

    it('states the measured version and agreement', () => {
      const { length } = EXPERIMENTS;
      expect(describeEvidence(system)).toContain(
        `${version}: ${length - Object.keys(differences).length} of ${length}`,
      );
    });
  },
);

it.each(REAL_SYSTEMS.filter(({ id }) => !(id in measurements)))(
  'says that $name was not measured',
  (system) => {
    expect(describeEvidence(system)).toContain('not measured');
  },
);
