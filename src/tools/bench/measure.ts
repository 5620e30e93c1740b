import type { BenchCase, BenchmarkFigure } from './case.ts';
import type { NodeSection } from './sections.ts';

/*
 * The process that measures one section for one commit. It is bundled like the page, and started as
 * `node --expose-gc measure.mjs SECTION`. It sends the names of its cases, then measures each case
 * whose name it receives.
 */

/** The answer to the start of the process or to the name of a case. */
export type Reply =
  | { readonly kind: 'cases'; readonly names: readonly string[] }
  | { readonly kind: 'figures'; readonly figures: readonly BenchmarkFigure[] }
  | { readonly kind: 'failure'; readonly reason: string };

/** Sections load on demand, so that an earlier commit which lacks a module can still run the others. */
const loaders: Readonly<Record<NodeSection, () => Promise<readonly BenchCase[]>>> = {
  engine: async () => (await import('./engine.ts')).engineCases,
  protocols: async () => (await import('./protocols.ts')).protocolCases,
  growth: async () => (await import('./growth.ts')).growthCases,
  seek: async () => (await import('./history.ts')).seekCases,
  history: async () => (await import('./history.ts')).historyCases,
  hour: async () => (await import('./history.ts')).hourCases,
  checks: async () => (await import('./checks.ts')).checkCases,
  hunt: async () => (await import('./hunt.ts')).huntCases,
  actions: async () => (await import('./actions.ts')).actionCases,
  failures: async () => (await import('./failures.ts')).failureCases,
  sandbox: async () => (await import('./sandbox.ts')).sandboxCases,
  play: async () => (await import('./play.ts')).playCases,
};

const reply = (answer: () => Promise<Reply>): Promise<unknown> =>
  answer()
    .catch(
      (error: unknown): Reply => ({
        kind: 'failure',
        reason: error instanceof Error ? error.message : String(error),
      }),
    )
    .then((message) => process.send?.(message));

// Only `startMeasurer` starts this process, with a section that it has checked.
const loading = loaders[process.argv[2] as NodeSection]();

process.on('message', (name) =>
  reply(async () => {
    const found = (await loading).find((each) => each.name === name);
    if (found === undefined) throw new Error('It has no such case.');
    return { kind: 'figures', figures: await found.measure() };
  }),
);

void reply(async () => ({ kind: 'cases', names: (await loading).map(({ name }) => name) }));
