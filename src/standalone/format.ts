import type { StandaloneStart } from './page.ts';

/** The file in the built site that lists the parts of an exported page. */
export const MANIFEST_PATH = 'standalone.json';

/** The ID of the element that holds an exported page's `Payload`, as JSON, gzipped and in base64. */
export const PAYLOAD_ID = 'payload';

/** The scripts and style sheets of the page or of its worker, by their names in `assets`. */
export interface BundleParts {
  readonly entry: string;
  readonly shared: readonly string[];
  /** The further files of each built-in protocol, `CUSTOM`, `SANDBOX`, `EDITOR`, `COMPARISONS`, `SLIDE_BLOCKS` and `rolePlayPart`. */
  readonly protocols: Readonly<Record<string, readonly string[]>>;
}

/** Stands for any custom protocol. No protocol can have this ID. */
export const CUSTOM = '*';

/** Stands for the sandbox, which runs a protocol from a link. */
export const SANDBOX = ':sandbox';

/** Stands for the pane that shows such a protocol's code. It has no type checker, which is several times as large as the rest of the file. */
export const EDITOR = ':editor';

/** Stands for the page that compares protocols. */
export const COMPARISONS = ':compare';

/** Stands for the code that draws slide blocks. */
export const SLIDE_BLOCKS = ':slides';

/** Stands for a protocol's role play, with the page that plays it. */
export const rolePlayPart = (protocol: string): string => `:role-play/${protocol}`;

/** The contents of `MANIFEST_PATH`. */
export interface Manifest {
  /** The compiled `loader.ts`, and its hash for the security policy. */
  readonly loader: { readonly code: string; readonly hash: string };
  readonly page: BundleParts;
  readonly worker: BundleParts;
  /** The licences of what an exported file without `EDITOR` can contain. */
  readonly notices: string;
  readonly noticesWithEditor: string;
}

/** Built ES modules by file name. */
export interface BuiltModules {
  readonly entry: string;
  readonly modules: Readonly<Record<string, string>>;
}

/** Everything that an exported page runs and shows. */
export interface Payload extends StandaloneStart {
  /** The scripts of the page and of its worker, by file name. Many serve both. */
  readonly modules: BuiltModules['modules'];
  readonly pageEntry: string;
  readonly workerEntry: string;
  readonly workerModules: readonly string[];
  readonly css: string;
  readonly notices: string;
  readonly sources: readonly string[];
}
