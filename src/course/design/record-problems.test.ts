import { describe, expect, it } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { roundTripMicros, WORLD_REGIONS } from '../../sim/scenario/world-regions.ts';
import { findLowerBound } from './conflicts.ts';
import { judgeDesign } from './judge-design.ts';
import { findImprovement, listJudged, timeMillisOf } from './objective.ts';
import { RECORD_PROBLEMS } from './record-problems.ts';

const trip = (from, to) => roundTripMicros(from, to) / 1_000;
const byDistance = (from, regions) => regions.toSorted((a, b) => trip(from, a) - trip(from, b));
const quorumTrip = (from, regions, size) =>
  size < 2 ? 0 : trip(from, byDistance(from, regions)[size - 1]);

/** Computes a request's time from the distances alone, without the servers of one region. */
const computeMillis = ({ modes, protocol, servers }, request, user, lost) => {
  const replicas = (modes.failover ? servers.slice(0, -1) : servers).filter(
    (each) => each !== lost,
  );
  const [nearest] = byDistance(user, replicas);
  if (request === 'read' && modes.backupReads) return trip(user, nearest);
  if (protocol === 'dynamo') return trip(user, nearest) + quorumTrip(nearest, replicas, modes.W);
  const quorum = modes.failover ? replicas.length : Math.floor(servers.length / 2) + 1;
  const size = request === 'read' && modes.reads === 'lease' ? 1 : quorum;
  const leaders = servers[0] === lost ? replicas : [servers[0]];
  return Math.max(...leaders.map((each) => trip(user, each) + quorumTrip(each, replicas, size)));
};

describe.each(RECORD_PROBLEMS)('$title', (problem) => {
  const { hints, objective, solutions } = problem;

  it.each(solutions)(
    'is solved in $timeMillis ms by $design.protocol',
    async ({ design, timeMillis }) => {
      const report = await judgeDesign(
        await loadProtocol(design.protocol),
        { ...problem, requirements: listJudged(problem) },
        design,
        undefined,
        ({ verdicts }) => !verdicts.includes(null),
      );
      expect(report.verdicts.filter(({ isMet }) => !isMet)).toEqual([]);
      expect(timeMillisOf(problem, report)).toBe(timeMillis);
      const { route } = report.verdicts.at(-1).witness;
      const travelMillis = route
        .slice(1)
        .reduce((sum, to, index) => sum + trip(route[index], to) / 2, 0);
      expect([0, 1, 2, 3]).toContain(timeMillis - travelMillis);
    },
  );

  it('has the times of quorum arithmetic, plus at most 2 ms for disks', () => {
    const losses = [undefined, ...(objective.failures.length > 0 ? WORLD_REGIONS : [])];
    for (const { design, timeMillis } of solutions) {
      const times = objective.users.flatMap((user) =>
        losses.map((lost) => computeMillis(design, objective.request, user, lost)),
      );
      expect([0, 1, 2]).toContain(timeMillis - Math.max(...times));
    }
  });

  it('has a record within 2 ms of its lower bound, which needs the guarantees', () => {
    const { millis } = findLowerBound(problem.requirements, objective);
    expect([0, 1, 2]).toContain(solutions.at(-1).timeMillis - millis);
    const weaker = problem.requirements.filter(({ kind }) => kind === 'time' || kind === 'service');
    expect(findLowerBound(weaker, objective)).toBeUndefined();
  });

  it('has a hint that leads from each solution to the next', () => {
    expect(hints).toHaveLength(solutions.length);
    const times = [undefined, ...solutions.map(({ timeMillis }) => timeMillis)];
    expect(times.map((each) => findImprovement(problem, each))).toEqual([...hints.keys(), -1]);
    expect(findImprovement(problem, solutions[0].timeMillis + 2)).toBe(1);
  });
});

it.each([
  [150, 174],
  [296, 121],
  [297, undefined],
])('bounds fresh reads in São Paulo if a write in Sydney has %i ms', (limitMillis, millis) => {
  const requirements = [
    { kind: 'time', request: 'write', users: ['sydney'], limitMillis, failures: [] },
    { kind: 'fresh-reads', failures: [] },
  ];
  expect(findLowerBound(requirements, { request: 'read', users: ['saopaulo'] })?.millis).toBe(
    millis,
  );
});
