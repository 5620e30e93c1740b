import { loadProtocol } from '../../protocols/index.ts';
import { decodeEngineRevision, ENGINE_REVISION } from '../../scenario/engine-revision.ts';
import { unusedParameterNotices } from '../../scenario/links/link-query.ts';
import { normalizeLink } from '../../scenario/links/link-text.ts';
import { packText } from '../../scenario/links/pack-text.ts';
import { unpackText } from '../../scenario/links/payload.ts';
import { quoted } from '../../scenario/wording.ts';
import type { Sweep } from '../../sim/protocol/sweep.ts';
import { omitEngine, readSweep, stateEngine } from './sweep-file.ts';
import { findSweep } from './sweeps.ts';

/** The state of the sweep page. */
export interface SweepView {
  /** The ID of the built-in sweep, even if modified; otherwise `CUSTOM_SWEEP_ID`. */
  readonly name: string;
  readonly sweep: Sweep;
  /** The named sweep before the user's changes. */
  readonly original?: Sweep;
}

/*
 * The URL hash of a sweep. A modified or imported sweep is embedded in full.
 *
 *     #/sweep/raft-split-votes
 *     #/sweep/raft-split-votes?is=2.<payload>
 */

/** The prefix of the links that the page writes. */
export const sweepPath = '#/sweep/';

/** The start of a sweep's link. Released links say `experiment`. */
export const SWEEP_PREFIX = /^#\/(?:sweep|experiment)s?(?:\/|$)/;

/** The name that links use for a user's own sweep. */
export const CUSTOM_SWEEP_ID = 'own';

/** The JSON is the same in both versions, but in version 1 a story that names a real system has five servers. */
const VERSION = 2;

const DEFAULT_NAME = 'raft-election-times';

const loadOriginal = async (name: string): Promise<Sweep | null> => {
  const found = name === CUSTOM_SWEEP_ID ? null : await findSweep(name);
  if (found === null) return null;
  const { id: _, ...sweep } = found;
  return sweep;
};

const upgradeVersion1 = async ({ engineRevision, ...sweep }: Sweep): Promise<Sweep> => ({
  ...sweep,
  ...(typeof sweep.scenario === 'string' && {
    scenario: (await import('../../scenario/files/former-size.ts')).keepFormerSize(sweep.scenario),
  }),
  engineRevision: decodeEngineRevision(engineRevision),
});

/** Returns the sweep that repeats the runs of a link of some version. It states no engine if it has the current one. */
const upgradeSweep = async (stored: Sweep, version: number): Promise<Sweep> => {
  const sweep = version === VERSION ? stored : await upgradeVersion1(stored);
  return sweep.engineRevision === ENGINE_REVISION ? omitEngine(sweep) : sweep;
};

/** Returns the hash that opens a sweep. */
export const sweepHash = ({ sweep, name, original }: SweepView): string => {
  const text = JSON.stringify(stateEngine(sweep));
  const isAsKept = original !== undefined && text === JSON.stringify(stateEngine(original));
  return `${sweepPath}${name}${isAsKept ? '' : `?is=${VERSION}.${packText(text)}`}`;
};

/** Parses a sweep link, or returns an error message. A link without a name opens the default. */
export const readSweepHash = async (hash: string): Promise<SweepView | string> => {
  const [name = '', query = ''] = normalizeLink(hash).replace(SWEEP_PREFIX, '').split('?');
  const packed = new URLSearchParams(query).get('is');
  if (packed === null) {
    const called = name === '' ? DEFAULT_NAME : name;
    const sweep = await loadOriginal(called);
    return sweep === null
      ? `There is no sweep ${quoted(name)}.`
      : { name: called, sweep, original: sweep };
  }
  const [, written = '', payload = ''] = /^([1-9]\d{0,5})\.([\w-]+)$/.exec(packed) ?? [];
  if (Number(written) > VERSION) return 'This link was made by a newer version of this page.';
  const unpacked = unpackText(payload);
  if (unpacked.kind !== 'text') return 'This link is damaged: its sweep cannot be read.';
  const read = readSweep(unpacked.text);
  if (read.kind === 'problem') return `This link holds no sweep: ${read.sentence}`;
  const sweep = await upgradeSweep(read.sweep, Number(written));
  const original = await loadOriginal(name);
  return original === null ? { name: CUSTOM_SWEEP_ID, sweep } : { name, sweep, original };
};

/** Returns the notices for a sweep link that opens: an earlier revision of the engine, and text that was ignored. */
export const sweepNotices = async (
  hash: string,
  { sweep }: SweepView,
): Promise<readonly string[]> => [
  ...(sweep.engineRevision !== undefined
    ? await (await import('./sweep.ts')).listEngineNotices(sweep, loadProtocol)
    : []),
  ...unusedParameterNotices(hash, ['is']),
];
