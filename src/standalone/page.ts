import type { Scenario } from '../sim/scenario/scenario.ts';

/** A slide of a lecture: a heading, a text or an item. */
export interface Slide {
  readonly address: string;
  readonly title: string;
  /** Its protocols or its subject. */
  readonly topic: string;
  /** Set for a plain slide, whose title is its heading and may be empty. */
  readonly paragraphs?: readonly string[];
  /** The content of a slide block, which has no `paragraphs` of its own. */
  readonly markdown?: string;
  /** Set for the first slide of a part, whose title is the part's. */
  readonly opensPart?: true;
}

/** What an exported file opens with: a run or a lecture. */
export interface StandaloneStart {
  readonly title: string;
  /** The IDs of the protocols that the file holds. */
  readonly protocols: readonly string[];
  readonly hasComparisons?: boolean;
  /** The IDs of the protocols whose role plays it holds. */
  readonly rolePlays?: readonly string[];
  readonly run?: {
    readonly scenario: Scenario;
    readonly opensAtMicros: number;
    readonly eventCount: number | null;
    /** The view, as the query of a link. */
    readonly view: string;
  };
  /** Takes the place of `run` where there is more to show, such as a second run or a note. */
  readonly address?: string;
  readonly slides?: readonly Slide[];
}

/** The services that the loader of an exported file gives to the page. */
export interface Standalone extends StandaloneStart {
  /** The licences of the bundled packages. */
  readonly notices: string;
  /** The files of the protocols that run in the sandbox. */
  readonly sources: readonly string[];
  readonly startWorker: (name: string) => Worker;
}

declare global {
  /** Set by `loader.ts`. */
  var quorateStandalone: Standalone | undefined;
}

/** Defined if this page is an exported HTML file, which has the simulator with only the protocols that it needs. */
export const standalone = globalThis.quorateStandalone;

/** Returns false in an exported file that does not hold this protocol's role play. */
export const hasRolePlayCode = (protocol: string): boolean =>
  standalone === undefined || standalone.rolePlays?.includes(protocol) === true;

/** Returns whether this page can open an address. An exported file opens only runs, role plays and comparisons. */
export const canOpen = (hash: string): boolean =>
  standalone === undefined ||
  ['s', 'b', 'pair', standalone.hasComparisons && 'compare', ...standalone.protocols].includes(
    hash.split(/[/?]/)[1] ?? '',
  );
