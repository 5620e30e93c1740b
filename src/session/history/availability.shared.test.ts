import { expect, it } from 'vitest';
import { ServiceLog } from '../../check/metrics/availability.ts';
import { overdueMicrosOf, serviceEventsIn } from '../../check/metrics/service-events.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { Run } from '../../sim/run/run.ts';

const measure = (run: Run, overdueMicros?: number) => {
  const log = new ServiceLog(() => true, overdueMicros);
  for (const event of serviceEventsIn(run.records)) log.observe(event);
  return log.until(run.nowMicros);
};

export const tests: SharedTests = (protocol, runs) => {
  const scenarios = protocol.scenarios.map(({ scenario }) => scenario);
  const requestIn = ({ script }) =>
    script.find(({ intervention }) => intervention.kind === 'operation');
  const given = scenarios.find(requestIn);

  it.runIf(given)('counts a request that stays open, however long its client would wait', () => {
    const crashes = Array.from({ length: given.nodes }, (_, index) => ({
      atMicros: 0,
      intervention: { kind: 'kill', node: `n${index + 1}` },
    }));
    const overdueMicros = overdueMicrosOf(protocol, given);
    const scenario = {
      ...given,
      clients: given.clients.map(() => ({})),
      clientSettings: { timeoutMicros: 3 * overdueMicros },
      script: [...crashes, { ...requestIn(given), atMicros: 0 }],
      untilMicros: 3 * overdueMicros,
    };
    expect(overdueMicrosOf(protocol, scenario)).toBe(overdueMicros);
    const run = Run.start(protocol, scenario);
    run.seekTo(overdueMicros);
    expect(measure(run, overdueMicros).someMicros).toBe(0);
    run.seekTo(2 * overdueMicros);
    expect(measure(run, overdueMicros).someMicros).toBe(2 * overdueMicros);
  });

  it('finds no request overdue in the playground', () => {
    const run = runs.of(scenarios[0]);
    expect(measure(run, overdueMicrosOf(protocol, run.scenario))).toEqual(measure(run));
  });
};
