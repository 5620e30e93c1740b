import { expect, it } from 'vitest';
import { isRegistered } from '../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';
import { isSoak } from '../../sim/testing/soak.ts';
import { explainNodeWaits } from './why-not.ts';
import { explainUncommittedEntry } from './why-uncommitted.ts';

/** The number of events between checks. Checking every event would be slow. */
const EVENTS_BETWEEN = 23;
const MAX_EVENTS = isSoak ? 4_000 : 1_000;

/** Without client operations, nothing waits. */
export const appliesTo = (protocol: Protocol): boolean =>
  isRegistered(protocol) && protocol.operations.length > 0;

export const tests: SharedTests = (protocol, runs) => {
  it('explains what its nodes wait for in full sentences that refer only to existing nodes and cut links', () => {
    let told = 0;
    for (const { id, scenario } of protocol.scenarios.filter(
      ({ scenario: { nodes } }) => nodes < 30,
    )) {
      // The shared run of a playground can end before the last event that is checked.
      const run = id === 'playground' ? Run.start(protocol, scenario) : runs.of(scenario);
      run.seekToEvent(0);
      while (run.eventCount < MAX_EVENTS && run.stepForward() !== null) {
        if (run.eventCount % EVENTS_BETWEEN !== 0) continue;
        const { world } = run;
        for (const node of world.nodeIds) {
          const { kind, state } = world.node(node);
          const log = kind === 'server' ? protocol.describeNode(state).log : [];
          const entries = log
            .filter(({ committed }) => !committed)
            .flatMap(({ index }) => explainUncommittedEntry(run, node, index) ?? []);
          for (const { question, answer, client } of [...explainNodeWaits(run, node), ...entries]) {
            told++;
            const all = `${scenario.title}, ${run.eventCount}: ${question} ${answer}`;
            expect(question, all).toMatch(/^Why .*\?$/);
            expect(answer, all).toMatch(/^[A-Za-z\d].*[^.]\.$/);
            expect(answer, all).not.toMatch(/undefined|null|\.\.| {2}|, and \.|\bno more of/);
            if (kind === 'server') expect(client, all).toBe(/\bc\d+\b/.exec(question)?.[0]);
            const named = `${question} ${answer}`.match(/\bn\d+\b/g) ?? [];
            for (const each of named) expect(world.nodeIds, all).toContain(each);
            if (/\bcut\b/.test(answer)) expect(world.cutLinks().length, all).toBeGreaterThan(0);
          }
        }
      }
    }
    expect(told).toBeGreaterThan(10);
  });
};
