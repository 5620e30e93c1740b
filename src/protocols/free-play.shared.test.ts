import { expect, it } from 'vitest';
import { encodeLink } from '../scenario/links/encode-link.ts';
import { decodeLink } from '../scenario/links/link.ts';
import { resolveLink } from '../scenario/links/resolve-link.ts';
import releasedExperiments from '../scenario/pins/released-experiments.json' with { type: 'json' };
import { parseScenario } from '../scenario/schema/schema.ts';
import { seconds } from '../sim/data/time.ts';
import { Run } from '../sim/run/run.ts';
import { freePlayOf, isFreePlay, scenariosOf } from './free-play.ts';
import type { SharedTests } from './testing/every-folder/shared-runs.ts';

export const tests: SharedTests = (protocol) => {
  it('has a free play in which no client acts and no property is violated', () => {
    const { scenario } = freePlayOf(protocol);
    expect(parseScenario(scenario)).toEqual({ kind: 'scenario', scenario });
    expect(isFreePlay(scenario)).toBe(true);
    expect(scenario.clients.length).toBeLessThanOrEqual(2);
    const run = Run.start(protocol, scenario);
    run.advanceTo(seconds(4));
    expect(run.operations).toEqual([]);
    expect(run.broken.map(({ monitor }) => monitor.id)).toEqual([]);
  });

  it('declares the IDs of its experiments, and keeps the released ones', async () => {
    const ids = ((await protocol.freePlay?.loadExperiments?.()) ?? []).map(({ id }) => id);
    expect(ids).toEqual([...new Set(ids.filter(Boolean))]);
    expect(ids).toEqual(expect.arrayContaining(releasedExperiments[protocol.id] ?? []));
  });

  it('has titles of experiments that the main button can hold', async () => {
    const experiments = (await protocol.freePlay?.loadExperiments?.()) ?? [];
    expect(experiments.map(({ title }) => title).filter(({ length }) => length > 40)).toEqual([]);
  });

  it('has a short link to free play', async () => {
    const { scenario } = freePlayOf(protocol);
    const hash = `#/${protocol.id}/free-play?t=1`;
    const position = { atMicros: seconds(1), eventCount: null };
    expect(encodeLink({ scenario, ...position }, scenariosOf(protocol))).toMatchObject({ hash });
    expect(await resolveLink(decodeLink(hash), async () => protocol)).toMatchObject({ scenario });
  });
};
