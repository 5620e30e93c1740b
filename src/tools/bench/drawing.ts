import type { Browser, Page } from 'playwright';
import type { SampleStatistics } from '../../check/metrics/distribution.ts';
import { formatInteger } from '../../kit/presentation/words.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { raft } from '../../protocols/raft/index.ts';
import { encodeLink } from '../../scenario/links/encode-link.ts';
import { type Micros, milliseconds, seconds } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { withoutStoryId } from '../../sim/scenario/origin.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import {
  CPU_SLOWDOWNS,
  openPage,
  slowCpu,
  tracePresented,
  traceScript,
  withBrowser,
} from './browser.ts';

/** A cluster size and an approximate number of messages in flight. */
export interface Crowd {
  readonly nodes: number;
  readonly inFlight: number;
}

/** The cluster sizes and message counts that are measured. */
const crowds: readonly Crowd[] = [
  { nodes: 5, inFlight: 10 },
  { nodes: 25, inFlight: 200 },
  { nodes: 51, inFlight: 1_000 },
];

/** The start of a busy period in each 100-node story. */
const busyMillis = { gossip: 700, swim: 400, plumtree: 60, bimodal: 800, aggregation: 100 };

const HEARTBEAT_MICROS = milliseconds(50);

/**
 * Returns a stable Raft cluster whose link latency keeps the requested number of heartbeats and
 * replies in flight.
 */
export const crowdScenario = ({ nodes, inFlight }: Crowd): Scenario => {
  const latency = Math.round((inFlight * HEARTBEAT_MICROS) / (2 * (nodes - 1)));
  return {
    protocol: 'raft',
    seed: 1,
    nodes,
    clients: [],
    parameters: {
      electionTimeoutMinimum: seconds(30),
      electionTimeoutMaximum: seconds(60),
      heartbeatInterval: HEARTBEAT_MICROS,
    },
    network: { latencyMicros: [Math.round(latency * 0.9), Math.round(latency * 1.1)] },
    script: [
      {
        atMicros: milliseconds(10),
        intervention: { kind: 'fireTimer', node: 'n1', timer: 'electionTimeout' },
      },
    ],
    untilMicros: seconds(600),
  };
};

/** The cost of drawing one cluster. */
export interface DrawingCost {
  /** The frames that reach the screen. */
  readonly framesPerSecond: number;
  readonly name: string;
  /** The factor by which the CPU was slowed. */
  readonly slowdown: number;
  /** Milliseconds of script per frame. */
  readonly script: SampleStatistics;
}

const WARM_UP_MILLISECONDS = 2_000;
const TRACED_MILLISECONDS = 5_000;

const linkHash = ({ revision }: Protocol, scenario: Scenario, atMicros: Micros): string => {
  const encoded = encodeLink({ scenario, atMicros, eventCount: null, revision }, []);
  if (encoded.kind === 'problem') throw new Error(encoded.problem.sentence);
  return encoded.hash;
};

/** Links to a protocol's 100-node story without its captions, which would pause playback. */
const hundredHash = async (id: string, atMicros: Micros): Promise<string> => {
  const protocol = await loadProtocol(id);
  const story = protocol?.scenarios.find((each) => each.id === 'hundred');
  if (!protocol || !story) throw new Error(`There is no story ${id}/hundred.`);
  return linkHash(protocol, { ...withoutStoryId(story.scenario), captions: [] }, atMicros);
};

/** Returns a link to a busy period of each 100-node story. */
export const hundredLinks = (): Promise<{ name: string; hash: string }[]> =>
  Promise.all(
    Object.entries(busyMillis).map(async ([id, atMillis]) => ({
      name: `${id}/hundred`,
      hash: await hundredHash(id, milliseconds(atMillis)),
    })),
  );

/** Opens a link, waits until the page has loaded and presses Play. */
export const openPlaying = async (browser: Browser, url: string): Promise<Page> => {
  const page = await openPage(browser);
  await page.goto(url);
  const play = page.getByRole('button', { name: /^play/i }).first();
  // The side view loads last, and its loading is not part of playing.
  await page.getByRole('region', { name: 'Figure', exact: true }).waitFor();
  await page.waitForLoadState('networkidle');
  await play.click();
  return page;
};

const measurePage = async (
  browser: Browser,
  url: string,
  slowdown: number,
): Promise<Omit<DrawingCost, 'name'>> => {
  const page = await openPlaying(browser, url);
  await page.waitForTimeout(WARM_UP_MILLISECONDS);
  await slowCpu(page, slowdown);
  const { framesPerSecond } = await tracePresented(browser, page, TRACED_MILLISECONDS);
  const { script } = await traceScript(browser, page, () =>
    page.waitForTimeout(TRACED_MILLISECONDS),
  );
  await page.close();
  return { slowdown, framesPerSecond, script };
};

/**
 * Plays the crowded clusters and the 100-node stories in headless Chromium at 1440 x 900 and the
 * default speed, and traces five seconds of each at each CPU speed. The five-node cluster comes first.
 */
export const measureDrawing = async (folder: string): Promise<readonly DrawingCost[]> => {
  const cases = crowds.map((crowd) => ({
    name: `${crowd.nodes} nodes, about ${formatInteger(crowd.inFlight)} messages in flight`,
    hash: linkHash(raft, crowdScenario(crowd), seconds(3)),
  }));
  cases.push(...(await hundredLinks()));
  const costs: DrawingCost[] = [];
  await withBrowser(folder, async (browser, url) => {
    for (const slowdown of CPU_SLOWDOWNS)
      for (const { name, hash } of cases)
        costs.push({ name, ...(await measurePage(browser, url + hash, slowdown)) });
  });
  return costs;
};
