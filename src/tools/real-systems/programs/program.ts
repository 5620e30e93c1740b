import type { Status } from '../cluster.ts';

/** The place of one server. */
export interface ServerHost {
  /** Counted from 1. */
  readonly number: number;
  readonly address: string;
  readonly folder: string;
}

type Hosts = readonly [ServerHost, ...ServerHost[]];

/** How to run a real system and talk to it. A request throws if it is refused or times out. */
export interface RealSystemProgram {
  /** The ID of its row among the real systems. */
  readonly id: string;
  /** The executables that must be on PATH. */
  readonly needs: readonly string[];
  /** The configuration that matters to the outcomes. The rest is the default. */
  readonly settings: string;
  /** How long it takes to suspect a server. */
  readonly timeoutMillis: number;
  /** Returns a text whose first dotted number is the version. */
  readonly version: () => Promise<string>;
  /** Writes a host's files. The hosts before it have been started. */
  readonly configure?: (host: ServerHost, hosts: Hosts) => Promise<void>;
  readonly commands: (host: ServerHost, hosts: Hosts) => readonly (readonly string[])[];
  /** Joins the running servers, and waits until they replicate. */
  readonly initialize?: (hosts: Hosts) => Promise<void>;
  readonly status: (host: ServerHost) => Promise<Status>;
  readonly write: (host: ServerHost, value: string) => Promise<unknown>;
  readonly read: (host: ServerHost) => Promise<string>;
}

/** How long a client waits for a reply. */
export const REQUEST_MILLIS = 8_000;
