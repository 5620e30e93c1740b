import type { Browser, Locator, Page } from 'playwright';
import type { SampleStatistics } from '../../check/metrics/distribution.ts';
import { raft } from '../../protocols/raft/index.ts';
import { encodeLink } from '../../scenario/links/encode-link.ts';
import { type Micros, milliseconds, seconds } from '../../sim/data/time.ts';
import type { ScriptEntry } from '../../sim/scenario/intervention.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { World } from '../../sim/world/world.ts';
import { countFrames, type FrameRate, openPage, traceScript, withBrowser } from './browser.ts';

/** The cost of panning and zooming a run's diagram. */
export interface DiagramCost extends FrameRate {
  readonly messages: number;
  /** Milliseconds of script per frame. */
  readonly script: SampleStatistics;
}

const messageCounts = [1_000, 10_000, 100_000] as const;

const NODES = 5;
const KILL_EVERY_MICROS = seconds(2);
const DOWN_MICROS = seconds(1);

/**
 * Returns a five-server Raft scenario with a write every 100 ms, in which a different server
 * crashes for a second every 2 s. It has messages, terms, crashes and flags throughout.
 */
export const troubledScenario = (untilMicros: Micros): Scenario => {
  const script: ScriptEntry[] = [];
  for (let count = 1; count * KILL_EVERY_MICROS + DOWN_MICROS <= untilMicros; count++) {
    const atMicros = count * KILL_EVERY_MICROS;
    const node = `n${1 + (count % NODES)}`;
    script.push({ atMicros, intervention: { kind: 'kill', node } });
    script.push({ atMicros: atMicros + DOWN_MICROS, intervention: { kind: 'restart', node } });
  }
  return {
    protocol: 'raft',
    seed: 1,
    nodes: NODES,
    clients: [
      {
        workload: {
          everyMicros: [milliseconds(100), milliseconds(100)],
          keys: ['x', 'y', 'z'],
          operations: ['put'],
        },
      },
    ],
    script,
    untilMicros,
  };
};

/** Returns the time by which that scenario has sent this many messages. */
const momentOfMessage = (messages: number): Micros => {
  let sent = 0;
  const world = new World(raft, troubledScenario(seconds(3_600)), {
    onRecord: (record) => {
      sent += record.sent.length;
    },
  });
  while (sent < messages && world.step(seconds(3_600)));
  return world.nowMicros;
};

const diagramOf = (page: Page): Locator => page.getByRole('region', { name: 'Space-time diagram' });

const BETWEEN_CHECKS_MILLISECONDS = 1_000;

/** Waits until the page has simulated the whole run and the diagram has settled. */
const untilKnown = async (page: Page): Promise<void> => {
  await page.getByRole('button', { name: 'Fit the whole run' }).click();
  let before: Buffer = Buffer.alloc(0);
  for (;;) {
    const now = await diagramOf(page).screenshot();
    const isSimulating = await page.getByText(/^Simulating up to/).isVisible();
    if (!isSimulating && now.equals(before)) return;
    before = now;
    await page.waitForTimeout(BETWEEN_CHECKS_MILLISECONDS);
  }
};

/** The delta of one wheel notch. The browser handles one notch or mouse move per frame. */
const PIXELS_A_TURN = 90;
/** The zoom factor of one notch. */
const ZOOM_A_TURN = 1.155;
const TURNS_BETWEEN_DRAGS = 16;
const DRAG_PIXELS = 480;
const MOVES_A_DRAG = 24;

/** Drags the mouse back and forth, as a user pans. */
const drag = async (page: Page, x: number, y: number): Promise<void> => {
  await page.mouse.down();
  for (let move = 1; move <= 2 * MOVES_A_DRAG; move++) {
    const share = 1 - Math.abs(move - MOVES_A_DRAG) / MOVES_A_DRAG;
    await page.mouse.move(x - share * DRAG_PIXELS, y);
  }
  await page.mouse.up();
};

/** Zooms from the whole run to a millisecond and back, panning every few notches. */
const panAndZoom = async (page: Page, runMicros: Micros): Promise<void> => {
  const box = await diagramOf(page).boundingBox();
  if (box === null) throw new Error('The page shows no diagram.');
  const x = box.x + box.width * 0.6;
  const y = box.y + box.height * 0.3;
  const turns = Math.ceil(Math.log(runMicros / milliseconds(1)) / Math.log(ZOOM_A_TURN));
  await page.mouse.move(x, y);
  for (const direction of [-1, 1]) {
    for (let turn = 0; turn < turns; turn++) {
      if (turn % TURNS_BETWEEN_DRAGS === 0) await drag(page, x, y);
      await page.mouse.wheel(0, direction * PIXELS_A_TURN);
    }
  }
};

const measureMessages = async (
  browser: Browser,
  url: string,
  messages: number,
): Promise<DiagramCost> => {
  const atMicros = momentOfMessage(messages);
  const place = {
    scenario: troubledScenario(atMicros),
    atMicros,
    eventCount: null,
    revision: raft.revision,
  };
  const encoded = encodeLink(place, []);
  if (encoded.kind === 'problem') throw new Error(encoded.problem.sentence);
  const page = await openPage(browser);
  await page.goto(url + encoded.hash);
  await page.getByRole('button', { name: 'Whole run', exact: true }).click();
  await page.getByRole('tab', { name: 'Space-time' }).click();
  await untilKnown(page);
  const move = () => panAndZoom(page, atMicros);
  const rate = await countFrames(page, move);
  const { script } = await traceScript(browser, page, move);
  await page.close();
  return { messages, ...rate, script };
};

/**
 * Opens runs of 1,000, 10,000 and 100,000 messages in headless Chromium at 1440 x 900, and pans and
 * zooms each space-time diagram through its whole range. It does so twice, to count frames and to
 * record a trace, because tracing has its own overhead.
 */
export const measureDiagram = async (folder: string): Promise<readonly DiagramCost[]> => {
  const costs: DiagramCost[] = [];
  await withBrowser(folder, async (browser, url) => {
    for (const messages of messageCounts) costs.push(await measureMessages(browser, url, messages));
  });
  return costs;
};
