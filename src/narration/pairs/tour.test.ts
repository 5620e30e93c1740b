import { expect, test } from 'vitest';
import { loadProtocol } from '../../protocols/index.ts';
import { encodeLink } from '../../scenario/links/encode-link.ts';
import { withSecondCluster } from '../../scenario/links/second-cluster-link.ts';
import { PREPARED_PAIRS } from '../../scenario/prepared-pairs.ts';
import { Run } from '../../sim/run/run.ts';
import { serverIds } from '../../sim/world/nodes.ts';
import { loadNarrator } from '../episodes/load-narrator.ts';
import { MAX_HEADLINE_CHARACTERS } from '../model/stop.ts';
import { loadPair } from './prepared.ts';
import { buildPairActionTable, listActionsWithResults } from './rows.ts';
import { comparePairTotals } from './totals.ts';
import { preparedPairTourOf, withTourRepair } from './tour.ts';

/** What each stop's caption says of the first and the second cluster, in the words of `listFacts`. */
const CLAIMS = {
  'who-answers': [
    ['n1 Leader', 'n1 Master; n2 Master'],
    ['tea: Saved; connected', 'tea: Saved'],
    ['milk: No answer', 'milk: Saved only at n1'],
    ['n2 Leader; c2 reads x: cocoa', 'c2 reads x: cocoa'],
    ['c1 reads x: No answer', 'c1 reads x: milk stale'],
    ['n1 Leader tea milk; cocoa: Saved at n2 and n3', 'n1 Master milk; cocoa: Saved at n2 and n3'],
    [
      'milk: No answer discarded; n1 Follower; agree: Yes',
      'milk: Saved then discarded; n1 Master cocoa; agree: Yes',
    ],
  ],
  'who-was-told': [
    ['n1 Primary; n3 Backup', 'n1 Primary; n3 Backup'],
    ['tea: Saved 21 ms', 'tea: Saved 89 ms'],
    ['n1 down; milk: Saved only at n1', 'n1 down; milk: Waiting'],
    ['n2 Primary', 'n2 Primary'],
    ['reads x: tea stale; milk: Saved then lost', 'reads x: No answer'],
    ['cocoa: Saved; n1 down', 'cocoa: No answer'],
    [
      'n1 Backup cocoa; milk: Saved then lost',
      'n1 Backup cocoa; milk: No answer discarded; cocoa: No answer but took effect',
    ],
  ],
  'what-is-kept': [
    ['n1 Master; n2 Master', 'n1 Master; n2 Master'],
    ['milk: Saved only at n1', 'milk: Saved only at n1'],
    ['n1 Master milk; cocoa: Saved at n2 and n3', 'n1 Master milk; cocoa: Saved at n2 and n3'],
    ['connected; n1 Master cocoa; agree: Yes', 'n1 Master milk cocoa; agree: Yes'],
    ['milk: Saved then discarded', 'milk: Saved'],
    ['reads x: cocoa', 'reads x: milk and cocoa siblings'],
  ],
  'sloppy-quorum': [
    ['n5 Replica', 'n5 Replica'],
    ['tea: Saved at n1, n2 and n3; connected', 'tea: Saved at n1, n2 and n3'],
    ['milk: No answer', 'milk: Saved at n4 and n5'],
    ['c1 reads x: Refused', 'c1 reads x: milk'],
    ['c2 reads x: tea 40 ms', 'c2 reads x: tea stale'],
    ['n1 Replica tea', 'n4 Fallback milk; n5 Fallback milk'],
    ['n1 Replica tea; agree: Yes', 'milk: Saved at n1, n2 and n3; n4 Replica; n5 Replica'],
  ],
  'who-blocks': [
    ['n4 Idle', 'n4 Idle'],
    ['Committed at n2, n3 and n4 41 ms', 'Committed at n2, n3 and n4 63 ms'],
    [
      'n1 down; n2 Prepared; n3 Prepared; n4 Prepared',
      'n1 down; n2 Uncertain; n3 Uncertain; n4 Uncertain',
    ],
    ['n2 Prepared', 'n2 elected; n2 Aborted; n3 Aborted; n4 Aborted'],
    ['blocked: 3', 'blocked: 0'],
    ['aborted after 1.24 s; blocked: 0', 'aborted after 340 ms'],
  ],
};

const listFacts = (run: Run): string =>
  [
    run.world.cutLinks().length === 0 ? 'connected' : 'partitioned',
    ...serverIds(run.scenario).map((id) => {
      const { state, status } = run.world.node(id);
      if (status === 'down') return `${id} down`;
      const node = run.protocol.describeNode(state);
      return [id, node.role, ...new Set(JSON.stringify(node).match(/\btea|milk|cocoa/g))].join(' ');
    }),
    ...buildPairActionTable([listActionsWithResults(run)]).map(
      ({ cells: [{ detail, text, waitMicros = 0 }], title }) =>
        `${title}: ${text} ${detail} ${Math.round(waitMicros / 1_000)} ms`,
    ),
    ...comparePairTotals([run]).map(({ cells, title }) => `${title}: ${cells[0].text}`),
  ]
    .join('; ')
    .replace(/\s+/g, ' ');

test.each(PREPARED_PAIRS)(
  'the stops of $id are distinct, and true of both runs',
  async ({ id }) => {
    const pair = await loadPair(`#/pair/${id}`, loadProtocol);
    const secondCluster = withTourRepair(pair.secondCluster);
    const { conclusion, stops } = preparedPairTourOf(secondCluster);
    const texts = [...stops.map(({ text }) => text), conclusion];
    expect(new Set(texts).size).toBe(CLAIMS[id].length + 1);
    expect(texts.filter(({ length }) => length > MAX_HEADLINE_CHARACTERS)).toEqual([]);
    expect(texts.slice(0, -2).join()).toContain('?');
    expect(texts.slice(-2).join()).not.toContain('?');
    const runs = [
      Run.start(pair.protocol, secondCluster.basis),
      Run.start(secondCluster.protocol, secondCluster.scenario),
    ];
    for (const [side, run] of runs.entries()) {
      await loadNarrator(run.protocol);
      for (const [index, { atMicros, text }] of stops.entries()) {
        run.advanceTo(atMicros);
        for (const claim of CLAIMS[id][index][side].split('; '))
          expect(listFacts(run), text).toContain(claim);
      }
    }
  },
);

test.each(PREPARED_PAIRS)(
  'a link to $id has the tour only if both runs are unchanged',
  async ({ id }) => {
    const secondCluster = withTourRepair(
      (await loadPair(`#/pair/${id}`, loadProtocol)).secondCluster,
    );
    const linkedTour = async (side, changes) => {
      const changed = { ...secondCluster, [side]: { ...secondCluster[side], ...changes } };
      const { hash } = encodeLink({ scenario: changed.basis, atMicros: 0, eventCount: null }, []);
      return preparedPairTourOf(
        (await loadPair(withSecondCluster(hash, changed).hash, loadProtocol)).secondCluster,
      );
    };
    for (const side of ['basis', 'scenario']) {
      expect(await linkedTour(side, { positions: { n1: [0.5, 0.5] } })).toEqual(
        preparedPairTourOf(secondCluster),
      );
      expect(await linkedTour(side, { seed: 99 })).toBeNull();
      expect(await linkedTour(side, { script: secondCluster[side].script.slice(1) })).toBeNull();
    }
  },
);
