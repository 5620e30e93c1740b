import { describe, expect, it } from 'vitest';
import {
  listFailureCases,
  prepareFailureTrials,
  runFailureTrials,
} from '../../narration/failures.ts';
import { loadBasicNarrator } from '../../narration/index.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { Run } from '../../sim/run/run.ts';
import { roundTripMicros } from '../../sim/scenario/world-regions.ts';
import { buildDesign } from './build-design.ts';
import { designSeeds, drawDesign } from './testing/random-design.ts';

const USERS = ['virginia', 'dublin'];

/** Designs that lose a write at the heal or only seem to, and rings that are too long to search for a fallback node. */
const RARE_SEEDS = { 'primary-backup': [38], dynamo: [12, 30, 32] };

// Each function predicts one client's cell from counts and distances alone. An absent member is not predicted.
// `side` is the servers that the client reaches, `gone` the destroyed ones, and `far` those across a cut.
// `homes` lists a client's equally near servers, of which the worst counts.

const majorityOf = ({ servers }) => Math.floor(servers.length / 2) + 1;

/** The round trip from a server to the farthest of the nearest `count` of some servers. */
const quorumTrip = ({ trip }, from, among, count) =>
  among.map((id) => (id === from ? 0 : trip(from, id))).sort((a, b) => a - b)[count - 1];

const slowestOf = (servers, timeOf) => Math.max(...servers.map(timeOf));

/** Whether a client can read at one of some servers after a write at another. */
const readsElsewhere = ({ clients, homes }, readers, among) =>
  readers.some((id) => clients.some((each) => homes(each, among).some((other) => other !== id)));

const withController = (cell) => {
  const { client, far, gone, homes, isHealthy, modes, others, servers, side, trip } = cell;
  const [data, controller] = [servers.slice(0, -1), servers.at(-1)];
  const waits = modes.acknowledge !== 'none';
  const count = (group) => data.filter((id) => group.includes(id)).length;
  // Only the controller can shrink the ISR or replace the primary.
  const canWrite = (group) =>
    group.includes(controller)
      ? count(group) >= (waits ? modes.minInSync : 1)
      : group.includes('n1') && (!waits || count(group) === data.length);
  const isReplaced = [side, far].some((group) => !group.includes('n1') && canWrite(group));
  const lost = waits ? count(gone) === data.length : gone.includes('n1') || isReplaced;
  const backups = count(side) - Number(side.includes(controller));
  const reads = side.includes('n1') || canWrite(side) || (modes.backupReads && backups > 0);
  return {
    writes: canWrite(side),
    reads,
    lost,
    stale: isHealthy
      ? modes.backupReads && !waits && homes(client, data).some((id) => id !== 'n1')
      : (reads && canWrite(far) && others.length > 0) ||
        (lost || modes.backupReads ? undefined : false),
    ...(isHealthy && {
      writeMicros: trip(client, 'n1') + quorumTrip(cell, 'n1', data, waits ? data.length : 1),
    }),
  };
};

const withLeader = (cell) => {
  const { client, gone, isHealthy, leader, servers, side, trip } = cell;
  const quorum = majorityOf(cell);
  return {
    writes: side.length >= quorum,
    reads: side.length >= quorum,
    lost: gone.includes(leader) && gone.length >= quorum,
    stale: false,
    ...(isHealthy && {
      writeMicros: trip(client, leader) + quorumTrip(cell, leader, servers, quorum),
    }),
  };
};

const PREDICTIONS = {
  raft: withLeader,

  zab: (cell) => {
    const { client, far, gone, homes, isHealthy, leader, modes, others, servers, side, trip } =
      cell;
    const { lost, writeMicros, ...common } = withLeader(cell);
    const quorum = majorityOf(cell);
    const isDeposed = side.includes(leader) && far.length >= quorum && others.length > 0;
    const contacts = homes(client);
    return {
      ...common,
      // A follower elsewhere stores the write that it forwards.
      lost: lost && contacts.some((id) => gone.includes(id)),
      // A sync reaches only the leader that the server knows. Without one, a read can be stale during any failure.
      stale: modes.syncBeforeRead
        ? isDeposed
        : isHealthy
          ? readsElsewhere(
              cell,
              contacts.filter((id) => id !== leader),
            )
          : isDeposed || undefined,
      ...(isHealthy && {
        writeMicros: slowestOf(
          contacts,
          (contact) =>
            trip(client, contact) +
            (contact === leader ? 0 : trip(contact, leader)) +
            quorumTrip(cell, leader, servers, quorum),
        ),
      }),
    };
  },

  abd: (cell) => {
    const { client, gone, homes, isHealthy, servers, side, trip } = cell;
    const quorum = majorityOf(cell);
    const contacts = homes(client);
    return {
      writes: side.length >= quorum,
      reads: side.length >= quorum,
      lost: contacts.some((id) => gone.includes(id)) && gone.length >= quorum,
      stale: false,
      ...(isHealthy && {
        writeMicros: slowestOf(
          contacts,
          (id) => trip(client, id) + 2 * quorumTrip(cell, id, servers, quorum),
        ),
      }),
    };
  },

  'primary-backup': (cell) => {
    if (cell.modes.failover === 'controller') return withController(cell);
    const { client, far, homes, isCutOff, isHealthy, modes, others, servers, side, trip } = cell;
    const quorum = majorityOf(cell);
    const copies = { none: 1, one: 2, majority: quorum, all: servers.length }[modes.acknowledge];
    const canLead = (group) => group.length >= (modes.failover === 'order' ? 1 : quorum);
    const canWrite = (group) => (group.includes('n1') || canLead(group)) && group.length >= copies;
    // Either side of a partition can lose its last messages, and the primary's matter.
    const failed = isCutOff ? [side, far].find((group) => group.includes('n1')) : cell.gone;
    const outside = servers.filter((id) => !failed.includes(id));
    const receivers = Math.max(0, copies - failed.length);
    const isBypassed = canLead(outside.slice(receivers));
    const lostWithPrimary = failed.includes('n1') && ((receivers === 0 && !isCutOff) || isBypassed);
    // Without an election, a backup that is cut off takes over and deposes the primary at the heal.
    const lostToRival = isCutOff && side.includes('n1') && canWrite(side) && canLead(far);
    // A cut-off candidate forces an election at the heal, which a majority without the latest write can win.
    const lostAtHeal =
      isCutOff &&
      modes.failover === 'election' &&
      outside.length > 0 &&
      canLead(servers.slice(copies));
    // A backup that takes over answers no read until its epoch's first entry commits, so only the other backups do.
    const backups = side.length - (modes.failover === 'order' ? 1 : 0);
    const reads = side.includes('n1') || canWrite(side) || (modes.backupReads && backups > 0);
    const missesOthers = reads && canWrite(far) && others.length > 0;
    return {
      writes: canWrite(side),
      reads,
      lost: lostWithPrimary || lostToRival || lostAtHeal,
      stale: isHealthy
        ? modes.backupReads && homes(client).some((id) => id !== 'n1') && copies < servers.length
        : missesOthers || (lostWithPrimary || modes.backupReads ? undefined : false),
      ...(isHealthy && {
        writeMicros: trip(client, 'n1') + quorumTrip(cell, 'n1', servers, copies),
      }),
    };
  },

  'multi-master': (cell) => {
    const { client, far, gone, homes, isHealthy, modes, others, servers, side, trip } = cell;
    const masters = modes.masters === 'two' ? servers.slice(0, 2) : servers;
    const canWrite = (group) => group.some((id) => masters.includes(id));
    const hasRival = canWrite(far) && others.length > 0;
    return {
      writes: canWrite(side),
      reads: side.length > 0,
      lost:
        homes(client, masters).some((id) => gone.includes(id)) ||
        (modes.conflicts === 'last-writer-wins' && canWrite(side) && hasRival),
      stale: isHealthy
        ? readsElsewhere(cell, homes(client), masters)
        : (side.length > 0 && hasRival) || undefined,
      ...(isHealthy && { writeMicros: trip(client, homes(client, masters)[0]) }),
    };
  },

  dynamo: (cell) => {
    const { client, far, gone, homes, isHealthy, modes, others, rings, servers, side, trip } = cell;
    const { N, R, W, quorum, versions } = modes;
    const isStrict = quorum === 'strict';
    const count = (ring, group) => group.filter((id) => !isStrict || ring.includes(id)).length;
    // A forwarded write waits three timeouts and a suspicion lasts ten, so it gets past at most four silent servers.
    const findsCoordinator = ([first]) =>
      [...servers, ...servers]
        .slice(servers.indexOf(first))
        .slice(0, N + 4)
        .some((id) => side.includes(id));
    const isSplit = (own) =>
      others.length > 0 && rings.some((ring) => count(ring, side) >= own && count(ring, far) >= W);
    const overlaps = isStrict && R + W > N;
    // A fallback node is asked only after a timeout, which one failure does not give it.
    const isLost = rings.some(
      (ring) =>
        homes(client, ring).some((id) => gone.includes(id)) &&
        gone.filter((id) => ring.includes(id)).length >= W,
    );
    const differ = rings.some((ring) => readsElsewhere(cell, homes(client, ring), ring));
    return {
      writes: rings.every((ring) => count(ring, side) >= W && findsCoordinator(ring)),
      reads: rings.every((ring) => count(ring, side) >= R),
      lost: isLost || (versions === 'lww' && isSplit(W)),
      stale: isHealthy ? R + W <= N && differ : !overlaps && (isSplit(R) || undefined),
      ...(isHealthy && {
        writeMicros: slowestOf(rings, (ring) =>
          slowestOf(homes(client, ring), (id) => trip(client, id) + quorumTrip(cell, id, ring, W)),
        ),
      }),
    };
  },
};

describe.each(Object.keys(PREDICTIONS))('the table of failures of %s', (id) => {
  it.each([
    ...new Set([...designSeeds(id === 'primary-backup' ? 14 : 7), ...(RARE_SEEDS[id] ?? [])]),
  ])('agrees with quorum arithmetic on design %i', async (seed) => {
    const protocol = await loadProtocol(id);
    const built = buildDesign(protocol, { users: USERS }, drawDesign(id, seed));
    const { design, leader, scenario } = built;
    const servers = design.servers.map((_, index) => `n${index + 1}`);
    const regionOf = (node) => (node[0] === 'c' ? USERS : design.servers)[Number(node[1]) - 1];
    const trip = (one, other) => roundTripMicros(regionOf(one), regionOf(other));
    const homes = (client, among = servers) =>
      among.filter((each) => among.every((other) => trip(client, each) <= trip(client, other)));
    const { state } = Run.start(protocol, scenario).world.node('n1');
    const rings = Array.from(
      { length: 500 },
      (_, index) => protocol.replicasOfKey?.(state, `k${index}`) ?? [],
    );
    const trialSetup = prepareFailureTrials(
      protocol,
      (await loadBasicNarrator(protocol)).phases,
      scenario,
    );
    const disagreements = [];
    for (const failure of listFailureCases(trialSetup.setup, seed % 3 === 0 ? 'server' : 'region'))
      for (const { client, harms, service } of runFailureTrials(trialSetup, failure).cells) {
        const isInside = (each) => failure.clients.includes(each);
        const isCutOff = failure.kind === 'cut-off';
        const side = servers.filter((each) => failure.servers.includes(each) === isInside(client));
        const { writeMicros, ...expected } = PREDICTIONS[id]({
          ...{ client, homes, isCutOff, leader, rings, servers, side, trip },
          modes: design.modes,
          clients: ['c1', 'c2'],
          others: ['c1', 'c2'].filter((each) => isInside(each) !== isInside(client)),
          isHealthy: failure.kind === 'none',
          gone: isCutOff ? [] : failure.servers,
          far: isCutOff ? servers.filter((each) => !side.includes(each)) : [],
        });
        const found = {
          writes: service.writeMicros !== null,
          reads: service.readMicros !== null,
          lost: harms.some(({ kind }) => kind !== 'stale'),
          stale: harms.some(({ kind }) => kind === 'stale'),
        };
        const where = `${failure.name} ${failure.kind}, ${client}`;
        for (const [name, value] of Object.entries(expected))
          if (value !== undefined && value !== found[name])
            disagreements.push(`${where}: ${name} is ${found[name]}`);
        // Disks add up to two milliseconds each.
        const extra = service.writeMicros - (writeMicros ?? service.writeMicros);
        if (extra < 0 || extra > 6_000) disagreements.push(`${where}: ${extra} µs more`);
      }
    expect(disagreements, `${JSON.stringify(design)}, led by ${leader}`).toEqual([]);
  });
});
