import { protocols } from '../../protocols/index.ts';
import { normalizeLink } from '../../scenario/links/link-text.ts';
import { formatSeconds, parseSeconds } from '../../scenario/links/seconds.ts';
import { quoted } from '../../scenario/wording.ts';
import { type Micros, milliseconds } from '../../sim/data/time.ts';
import type { ParameterValue } from '../../sim/protocol/protocol-setup.ts';
import { findProtocolId } from '../../story/protocol-names.ts';
import { decodeUserActions, encodeUserActions, type UserActions } from '../runs/user-actions.ts';
import { defaultWorkload, type StoryWorkload } from '../runs/workload.ts';
import type { ComparedProtocol } from './compared-protocol.ts';
import type { ComparisonSpec, Seeds } from './comparison.ts';
import { replicationTour } from './replication.ts';

/** The state of the comparison page: the table's specification and the runs shown side by side. */
export interface ComparisonView {
  readonly order: ComparisonSpec;
  /** The seed of the displayed runs. */
  readonly seed: number;
  /** A time in the table's busy runs, which are then displayed; null for the quiet runs. */
  readonly atMicros: Micros | null;
  /** The displayed time in each cluster. */
  readonly shownMicros?: readonly Micros[];
  /** In released links, the number of the displayed step instead, from 1. */
  readonly step?: number;
  /** Whether a presentation has gone on from the last step to the table. */
  readonly showsResults?: boolean;
  /** The user's actions in each contender's run, in order; empty if there are none. */
  readonly byHand: readonly UserActions[];
}

/*
 * The URL hash of a comparison. Default values are omitted.
 *
 *     #/compare/leader-dies/raft,primary-backup:acknowledge=none,raft:-raft/one-vote-a-term?seed=42&at=1.02,1.1,1.02
 *
 * Each protocol is followed by its settings and, prefixed with a minus, its disabled rules. `seeds`
 * are the table's seeds, and `did` holds the user's actions.
 */

/** The prefix of every comparison link. */
export const comparisonPath = '#/compare/';

const USUAL_SERVERS = 5;
const usualSeeds: Seeds = { first: 1, last: 20 };

/** The maximum number of protocols on the page. */
export const MAX_COLUMNS = 4;
const GREATEST_SEED = 4_294_967_295;
/** The maximum number of seeds in a link. */
export const MAX_SEEDS = 1_000;

/** Returns a comparison with the default cluster, workload and seeds. */
export const defaultComparison = (
  story: string,
  contenders: readonly ComparedProtocol[],
): ComparisonView => ({
  order: {
    story,
    servers: USUAL_SERVERS,
    workload: defaultWorkload,
    contenders,
    seeds: usualSeeds,
  },
  seed: 1,
  atMicros: null,
  byHand: [],
});

/** Returns a scene of the comparison that introduces replication. */
export const replicationComparison = (
  story: string = replicationTour.scenes[0].story,
): ComparisonView => {
  const view = defaultComparison(story, replicationTour.contenders);
  return { ...view, order: { ...view.order, servers: replicationTour.servers } };
};

/**
 * Escapes twice, so that separators in a value stay escaped if a mail program decodes the whole
 * link.
 */
const escaped = (value: ParameterValue): string =>
  encodeURIComponent(encodeURIComponent(String(value)));

const comparedProtocolText = ({
  parameters = {},
  protocol,
  rulesOff = [],
}: ComparedProtocol): string =>
  [
    protocol,
    ...Object.entries(parameters).map(([name, value]) => `${name}=${escaped(value)}`),
    ...rulesOff.map((rule) => `-${rule}`),
  ].join(':');

const inMillis = (micros: Micros): string => String(micros / milliseconds(1));

const workloadText = ({ clients, keys, loop, reads, writes }: StoryWorkload) => ({
  clients: String(clients),
  keys: String(keys),
  mix: `${writes}:${reads}`,
  every: loop.kind === 'closed' ? 'answer' : loop.everyMicros.map(inMillis).join('..'),
});

const seedsText = ({ first, last }: Seeds): string => `${first}..${last}`;

const given = (name: string, value: string | null): Readonly<Record<string, string>> =>
  value === null ? {} : { [name]: value };

const queryOf = ({
  atMicros,
  byHand,
  order,
  seed,
  shownMicros,
  showsResults,
  step,
}: ComparisonView): Readonly<Record<string, string>> => ({
  seed: String(seed),
  servers: String(order.servers),
  ...workloadText(order.workload),
  seeds: seedsText(order.seeds),
  ...given('t', atMicros === null ? null : formatSeconds(atMicros)),
  ...given('step', step === undefined ? null : `${step}`),
  ...given('at', shownMicros?.map((micros) => formatSeconds(micros)).join() ?? null),
  ...given('slide', showsResults ? 'results' : null),
  ...given('did', encodeUserActions(byHand)),
});

/** Lists the query parameters that a link to this comparison can have. */
export const comparisonParameters = (shown: ComparisonView): readonly string[] => [
  ...new Set([...Object.keys(queryOf(shown)), 't', 'at', 'step', 'did']),
];

/** Returns the hash that opens a comparison. */
export const comparisonHash = (shown: ComparisonView): string => {
  const { contenders, story } = shown.order;
  const usual = queryOf(defaultComparison(story, contenders));
  const query = Object.entries(queryOf(shown))
    .filter(([name, value]) => usual[name] !== value)
    .map(([name, value]) => `${name}=${value}`)
    .join('&');
  const path = `${comparisonPath}${story}/${contenders.map(comparedProtocolText).join(',')}`;
  return query === '' ? path : `${path}?${query}`;
};

const valueIn = (text: string): ParameterValue => {
  if (text === 'true' || text === 'false') return text === 'true';
  return /^-?\d{1,15}(\.\d{1,9})?$/.test(text) ? Number(text) : text;
};

const comparedProtocolIn = (text: string): ComparedProtocol => {
  const [protocol = '', ...more] = text.split(':');
  const rulesOff = more
    .filter((word) => word.startsWith('-'))
    .map((word) => word.slice(1).toLowerCase());
  const settings = more
    .filter((word) => !word.startsWith('-'))
    .map((word): readonly [string, ParameterValue] => {
      const [name = '', value = ''] = word.split('=');
      return [name, valueIn(decodeURIComponent(value))];
    });
  return {
    protocol: findProtocolId(protocol, protocols) ?? protocol,
    ...(settings.length === 0 ? {} : { parameters: Object.fromEntries(settings) }),
    ...(rulesOff.length === 0 ? {} : { rulesOff }),
  };
};

const wholeIn = (text: string, least: number, most: number): number | null => {
  const number = /^\d{1,10}$/.test(text) ? Number(text) : -1;
  return number >= least && number <= most ? number : null;
};

const seedsIn = (text: string): Seeds | null => {
  const [first, last] = text.split('..').map((seed) => wholeIn(seed, 0, GREATEST_SEED));
  if (first == null || last == null) return null;
  return first <= last && last - first < MAX_SEEDS ? { first, last } : null;
};

const loopIn = (text: string): StoryWorkload['loop'] | null => {
  if (text === 'answer') return { kind: 'closed' };
  const [, from, to] = /^(\d{1,6}(?:\.\d{1,3})?)\.\.(\d{1,6}(?:\.\d{1,3})?)$/.exec(text) ?? [];
  const everyMicros = [milliseconds(Number(from)), milliseconds(Number(to))] as const;
  return everyMicros[0] > 0 && everyMicros[0] <= everyMicros[1]
    ? { kind: 'open', everyMicros }
    : null;
};

/**
 * Parses a comparison's hash, or returns an error message. `validateComparison` checks that its
 * story and protocols exist.
 */
export const readComparison = (hash: string): ComparisonView | string => {
  const [path = '', after = ''] = normalizeLink(hash).slice(comparisonPath.length).split('?');
  const [story = '', ...rest] = path.split('/');
  if (story === 'replication' && rest.length === 0) return replicationComparison();
  let contenders: readonly ComparedProtocol[];
  try {
    contenders = decodeURIComponent(rest.join('/'))
      .split(',')
      .filter((text) => text !== '')
      .map(comparedProtocolIn);
  } catch {
    return 'This link is damaged: it contains an invalid percent sign.';
  }
  if (/…|\.{3}/.test(path)) return 'This link is truncated. Copy the whole link and try again.';
  const query = new URLSearchParams(after);
  if (contenders.length === 0) return 'This link names no protocols to compare.';
  if (contenders.length > MAX_COLUMNS) {
    return `This link compares ${contenders.length} at once, and the page has room for ${MAX_COLUMNS}.`;
  }
  const usual = queryOf(defaultComparison(story, contenders));
  const said = (name: string): string => query.get(name) ?? usual[name] ?? '';
  const wrong = (name: string): string =>
    `This link is damaged: its ${name} cannot be ${quoted(said(name))}.`;
  const seed = wholeIn(said('seed'), 0, GREATEST_SEED);
  const servers = wholeIn(said('servers'), 2, 15);
  const clients = wholeIn(said('clients'), 1, 16);
  const keys = wholeIn(said('keys'), 1, 26);
  const [writes, reads] = said('mix')
    .split(':')
    .map((part) => wholeIn(part, 0, 99));
  const loop = loopIn(said('every'));
  const seeds = seedsIn(said('seeds'));
  const atMicros = query.has('t') ? parseSeconds(said('t')) : null;
  if (seed === null) return wrong('seed');
  if (servers === null) return wrong('servers');
  if (clients === null) return wrong('clients');
  if (keys === null) return wrong('keys');
  if (writes == null || reads == null || writes + reads === 0) return wrong('mix');
  if (loop === null) return wrong('every');
  if (seeds === null) return wrong('seeds');
  if (query.has('t') && atMicros === null) return wrong('t');
  const byHand = query.has('did') ? decodeUserActions(said('did')) : [];
  if (byHand === null) return 'This link is damaged: what was done by hand cannot be read.';
  const step = wholeIn(said('step'), 1, 1_000_000);
  if (query.has('step') && step === null) return wrong('step');
  const times = query
    .get('at')
    ?.split(',')
    .map((text) => parseSeconds(text));
  if (times && (times.includes(null) || times.length !== contenders.length)) return wrong('at');
  const workload = { clients, keys, writes, reads, loop };
  return {
    order: { story, servers, workload, contenders, seeds },
    seed,
    atMicros,
    byHand,
    ...(step !== null && { step }),
    ...(times && { shownMicros: times.filter((micros) => micros !== null) }),
    ...(said('slide') === 'results' && { showsResults: true }),
  };
};

/** The address of the introduction to replication, with all its scenes. */
export const TOUR_ADDRESS = `${comparisonPath}replication`;

/** Like `readComparison`, but opens at the results of the last scene. */
export const readLastSlide = (hash: string): ComparisonView | string => {
  const view =
    hash === TOUR_ADDRESS
      ? replicationComparison(replicationTour.scenes.at(-1)?.story)
      : readComparison(hash);
  return typeof view === 'string' ? view : { ...view, showsResults: true };
};
