import { describe, expect, it } from 'vitest';
import { listFailures, prepareDrill, testFailure } from '../../narration/failures.ts';
import { loadCaptions } from '../../narration/index.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { Run } from '../../sim/run/run.ts';
import { roundTripMicros } from '../../sim/scenario/world-regions.ts';
import { buildDesign } from './build-design.ts';
import { designSeeds, drawDesign } from './testing/random-design.ts';

const USERS = ['virginia', 'dublin'];

// Each function predicts one client's cell from counts and distances alone. An absent member is not predicted.
// `side` is the servers that the client reaches, `gone` the destroyed ones, and `far` those across a cut.

const majorityOf = ({ servers }) => Math.floor(servers.length / 2) + 1;

/** The round trip from a server to the farthest of the nearest `count` of some servers. */
const quorumTrip = ({ trip }, from, among, count) =>
  among.map((id) => (id === from ? 0 : trip(from, id))).sort((a, b) => a - b)[count - 1];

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
    const {
      client,
      clients,
      far,
      gone,
      home,
      isHealthy,
      leader,
      modes,
      others,
      servers,
      side,
      trip,
    } = cell;
    const { lost, writeMicros, ...common } = withLeader(cell);
    const quorum = majorityOf(cell);
    const isDeposed = side.includes(leader) && far.length >= quorum && others.length > 0;
    const contact = home(client);
    return {
      ...common,
      // A follower elsewhere stores the write that it forwards, unless the client tries another server in time.
      lost: lost && !gone.includes(contact) ? undefined : lost,
      // A sync reaches only the leader that the server knows. Without one, a read can be stale during any failure.
      stale: modes.syncBeforeRead
        ? isDeposed
        : isHealthy
          ? contact !== leader && clients.some((each) => home(each) !== contact)
          : isDeposed || undefined,
      ...(isHealthy && {
        writeMicros:
          trip(client, contact) +
          (contact === leader ? 0 : trip(contact, leader)) +
          quorumTrip(cell, leader, servers, quorum),
      }),
    };
  },

  abd: (cell) => {
    const { client, gone, home, isHealthy, servers, side, trip } = cell;
    const quorum = majorityOf(cell);
    const contact = home(client);
    return {
      writes: side.length >= quorum,
      reads: side.length >= quorum,
      lost: gone.includes(contact) && gone.length >= quorum,
      stale: false,
      ...(isHealthy && {
        writeMicros: trip(client, contact) + 2 * quorumTrip(cell, contact, servers, quorum),
      }),
    };
  },

  'primary-backup': (cell) => {
    const { client, failed, far, home, isCutOff, isHealthy, modes, others, servers, side, trip } =
      cell;
    const quorum = majorityOf(cell);
    const copies = { none: 1, one: 2, majority: quorum, all: servers.length }[modes.acknowledge];
    const canLead = (group) => group.length >= (modes.failover === 'order' ? 1 : quorum);
    const canWrite = (group) => (group.includes('n1') || canLead(group)) && group.length >= copies;
    const outside = servers.filter((id) => !failed.includes(id));
    const receivers = Math.max(0, copies - failed.length);
    const isBypassed = canLead(outside.slice(receivers));
    const lostWithPrimary = failed.includes('n1') && ((receivers === 0 && !isCutOff) || isBypassed);
    // Without an election, a backup that is cut off takes over and deposes the primary at the heal.
    const lostToRival = isCutOff && side.includes('n1') && canWrite(side) && canLead(far);
    // In a fixed order, either side can have the higher epoch at the heal.
    const isUncertain =
      isCutOff && modes.failover === 'order' && !failed.includes('n1') && canWrite(side);
    // A backup that takes over answers no read until its epoch's first entry commits, so only the other backups do.
    const backups = side.length - (modes.failover === 'order' ? 1 : 0);
    const reads = side.includes('n1') || canWrite(side) || (modes.backupReads && backups > 0);
    const missesOthers = reads && canWrite(far) && others.length > 0;
    return {
      writes: canWrite(side),
      reads,
      lost: lostWithPrimary || lostToRival || (isUncertain ? undefined : false),
      stale: isHealthy
        ? modes.backupReads && home(client) !== 'n1' && copies < servers.length
        : missesOthers || (lostWithPrimary || modes.backupReads ? undefined : false),
      ...(isHealthy && {
        writeMicros: trip(client, 'n1') + quorumTrip(cell, 'n1', servers, copies),
      }),
    };
  },

  'multi-master': ({ client, clients, far, gone, home, isHealthy, modes, others, side, trip }) => ({
    writes: side.length > 0,
    reads: side.length > 0,
    lost:
      gone.includes(home(client)) ||
      (modes.conflicts === 'last-writer-wins' &&
        side.length > 0 &&
        far.length > 0 &&
        others.length > 0),
    stale: isHealthy
      ? clients.some((each) => home(each) !== home(client))
      : (side.length > 0 && far.length > 0 && others.length > 0) || undefined,
    ...(isHealthy && { writeMicros: trip(client, home(client)) }),
  }),

  dynamo: (cell) => {
    const { client, clients, far, gone, home, isHealthy, modes, others, rings, side, trip } = cell;
    const { N, R, W, quorum, versions } = modes;
    const isStrict = quorum === 'strict';
    const count = (ring, group) => group.filter((id) => !isStrict || ring.includes(id)).length;
    const isSplit = (own) =>
      others.length > 0 && rings.some((ring) => count(ring, side) >= own && count(ring, far) >= W);
    const overlaps = isStrict && R + W > N;
    const isLost = rings.some(
      (ring) => gone.includes(home(client, ring)) && count(ring, gone) >= W,
    );
    const differ = rings.some((ring) =>
      clients.some((each) => home(each, ring) !== home(client, ring)),
    );
    return {
      writes: rings.every((ring) => count(ring, side) >= W),
      reads: rings.every((ring) => count(ring, side) >= R),
      lost: isLost || (versions === 'lww' && isSplit(W)),
      // A sloppy quorum also misses a write if a slow link outlasts the coordinator's patience.
      stale: overlaps ? false : (isHealthy ? R + W <= N && differ : isSplit(R)) || undefined,
      ...(isHealthy && {
        writeMicros: Math.max(
          ...rings.map(
            (ring) =>
              trip(client, home(client, ring)) + quorumTrip(cell, home(client, ring), ring, W),
          ),
        ),
      }),
    };
  },
};

/** The arithmetic covers the textbook's modes. */
const inTextbookModes = (design) => {
  const { failover, masters } = design.modes;
  const modes = {
    ...(failover === 'controller' && { failover: 'election' }),
    ...(masters && { masters: 'all' }),
  };
  return { ...design, modes: { ...design.modes, ...modes } };
};

describe.each(Object.keys(PREDICTIONS))('the table of failures of %s', (id) => {
  it.each(designSeeds(7))('agrees with quorum arithmetic on design %i', async (seed) => {
    const protocol = await loadProtocol(id);
    const built = buildDesign(protocol, { users: USERS }, inTextbookModes(drawDesign(id, seed)));
    const { design, leader, scenario } = built;
    const servers = design.servers.map((_, index) => `n${index + 1}`);
    const regionOf = (node) => (node[0] === 'c' ? USERS : design.servers)[Number(node[1]) - 1];
    const trip = (one, other) => roundTripMicros(regionOf(one), regionOf(other));
    const home = (client, among = servers) =>
      servers
        .filter((each) => among.includes(each))
        .toSorted((a, b) => trip(client, a) - trip(client, b))[0];
    const { state } = Run.start(protocol, scenario).world.node('n1');
    const rings = Array.from(
      { length: 500 },
      (_, index) => protocol.replicasOfKey?.(state, `k${index}`) ?? [],
    );
    const drill = prepareDrill(protocol, (await loadCaptions(protocol)).phases, scenario);
    const disagreements = [];
    for (const failure of listFailures(drill.setup, seed % 3 === 0 ? 'server' : 'region'))
      for (const { client, harms, service } of testFailure(drill, failure).cells) {
        const isInside = (each) => failure.clients.includes(each);
        const isCutOff = failure.kind === 'cut-off';
        const side = servers.filter((each) => failure.servers.includes(each) === isInside(client));
        const { writeMicros, ...expected } = PREDICTIONS[id]({
          ...{ client, home, isCutOff, leader, rings, servers, side, trip },
          modes: design.modes,
          clients: ['c1', 'c2'],
          others: ['c1', 'c2'].filter((each) => isInside(each) !== isInside(client)),
          isHealthy: failure.kind === 'none',
          failed: failure.servers,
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
