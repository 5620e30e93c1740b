import { expect } from 'vitest';
import { judgeRun } from '../../check/run/judge-run.ts';
import { nodeDescriptionOf, storedValue } from '../../narration/cluster/descriptions.ts';
import { namedOperationsOf, operationForButton, storedCopiesAt } from '../../narration/cluster.ts';
import { playCaptionsSince } from '../../narration/index.ts';
import { formatRequestResultRow, headlineOf } from '../../narration/results.ts';
import { summariseRunByEnding } from '../../narration/text.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { scriptedWrites } from '../../scenario/scripted-writes.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import { streamKey } from '../../sim/data/random.ts';
import { sendOperation } from '../actions/commands.ts';
import { sendDefaultRead } from '../actions/instant-requests.ts';
import { openFreePlay } from '../testing/open-free-play.ts';
import { createRandomPicker, generateRandomSetup } from '../testing/walks.ts';
import { historyEntriesOf } from './request-rows.ts';

const REGRESSION_SEEDS = { 'causal-broadcast': [591_946_199], 'chain-reaction': [591_946_199] };

/** Plain words and their new names. Both sort alike, for ties, and are equally long, for a caption's limit. */
const RENAMINGS = [
  { Dqzqzq: 'Dr. No', aqzq: 'a, b', bqzq: 'best', dqzqzqzqzqzq: 'do your best', nq: 'n2' },
  {
    Wqzqzqz: 'Why? OK',
    cq: 'c1',
    dqzqz: 'done.',
    iqzqzqzqzq: "it's 10:30",
    sqzqzqzqzqzq: 'salt and oil',
  },
  { Cqz: 'C++', eqzqzqzqzqzq: 'eggs (a few)', lqzqzq: 'leader', nqzq: 'none', pqzqzq: 'pay $&' },
];

/**
 * The protocols whose runs depend on what a value says. Casper, gossip, PBFT and virtual synchrony hash values, but are
 * tested like the rest. So is CALM, which refuses a comma, with a semicolon in its place.
 */
const INTERPRETERS = {
  aggregation: 'its inputs are numbers',
  'mixed-consistency': 'its amounts are numbers',
  'randomised-consensus': 'it decides between 0 and 1',
  snapshot: 'its amounts are numbers',
};

const writesOf = (protocol) =>
  namedOperationsOf(protocol).filter(({ kind }) =>
    /^(put|insert|insertAt|propose|transaction)$|value/.test(kind),
  );

export const appliesTo = (protocol) =>
  !(protocol.id in INTERPRETERS) && writesOf(protocol).length > 0;

const withValue = (operation, value) =>
  operation.writes
    ? { ...operation, writes: operation.writes.map(({ key }) => ({ key, value })) }
    : { ...operation, value };

const describeRows = (run) =>
  historyEntriesOf(run)
    .flatMap((entry) => [entry, ...(entry.entries ?? [])])
    .map(
      ({ detail, row, text, title }) =>
        `Row: ${row ? `${formatRequestResultRow(row)} ${row.text}` : (text ?? `${title} ${detail}`)}`,
    );

/** Writes on both sides of a partition, heals it and crashes servers. A third of the runs repeat a value and destroy the servers. Returns all that the user is told. */
const tell = async (protocol, seed, values) => {
  const pick = createRandomPicker(streamKey(seed, protocol.id));
  const lines = [];
  const onStop = (stop, run) => {
    lines.push(`Stop: ${stop.text}`);
    if (!stop.ending) return;
    lines.push(
      `Headline: ${headlineOf(stop)}`,
      `Quoted: ${summariseRunByEnding(stop)}`,
      ...playCaptionsSince(run, null).map(({ text }) => `Play: ${text}`),
      ...describeRows(run),
      ...scriptedWrites(run.scenario).map(
        ({ key }) =>
          `Stored: ${storedValue(nodeDescriptionOf(protocol, run.world.node('n2').state), key)}`,
      ),
      ...storedCopiesAt(run, 'n1').copies.map(({ label, state }) => `Chip: ${label} ${state}`),
    );
  };
  const { follow, look, run, session } = await openFreePlay(
    protocol,
    onStop,
    seed % 2 === 0 ? generateRandomSetup(protocol, pick) : {},
  );
  const servers = run().world.nodeIds.filter(isServerId);
  const alone = pick(servers);
  const other = pick(servers.filter((id) => id !== alone)) ?? alone;
  const named = pick(writesOf(protocol));
  const unused = [...values];
  const used = [];
  const isHarsh = seed % 3 === 0;
  const write = (server) => () => {
    const repeats = isHarsh && used.length === 3;
    const [value] = repeats ? used : unused.splice(pick([...unused.keys()]), 1);
    used.push(value);
    const operation = withValue(operationForButton(run(), named, server), value);
    sendOperation(run(), operation, { client: null, server }, 'stage', session);
  };
  const read = (server) => () => sendDefaultRead({ client: null, server }, session);
  const act = (kind, nodes) => () =>
    session.interveneAll(nodes.map((node) => ({ kind, node, ...(isHarsh && { destroys: true }) })));
  for (const step of [
    write(null),
    () => session.intervene({ kind: 'partition', groups: [[alone, 'c1']] }),
    write(alone),
    write(other),
    read(alone),
    () => session.intervene({ kind: 'heal' }),
    read(other),
    write(null),
    act('kill', [other]),
    write(alone),
    act(
      'kill',
      servers.filter((id) => id !== other),
    ),
  ]) {
    step();
    look();
    follow();
  }
  return [...lines, ...judgeRun(run()).map((verdict) => `Verdict: ${JSON.stringify(verdict)}`)];
};

export const tests: SharedTests = (protocol) => {
  randomSearch(
    'changes nothing but the values when they are renamed',
    { count: RENAMINGS.length, cost: 20, regressions: REGRESSION_SEEDS[protocol.id] },
    async (seeds) => {
      for (const seed of seeds) {
        const names = RENAMINGS[(seed + 2) % RENAMINGS.length];
        const words = Object.keys(names);
        const pattern = new RegExp(`\\b(${words.join('|')})\\b`, 'g');
        const rename = (word) =>
          protocol.id === 'calm' ? names[word].replace(',', ';') : names[word];
        const plain = await tell(protocol, seed, words);
        expect(plain.join().match(pattern)).not.toBeNull();
        const expected = plain.map((line) => line.replace(pattern, rename));
        expect(await tell(protocol, seed, words.map(rename))).toEqual(expected);
      }
    },
  );
};
