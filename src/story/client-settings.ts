import type { NodeId } from '../sim/data/identifiers.ts';
import type { MicrosRange } from '../sim/data/time.ts';
import { namedIn } from '../sim/scenario/intervention.ts';
import type {
  ClientSettings,
  ClientSpecification,
  Scenario,
  Workload,
} from '../sim/scenario/scenario.ts';
import { readNode } from './node-names.ts';
import { isOperationKindNext, readKey, readOperationKind } from './operation-words.ts';
import { printTime, readRange, readTime } from './time-text.ts';
import type { Reader } from './tokens.ts';
import type { Vocabulary } from './vocabulary.ts';

/** The largest number of clients in a scenario. */
export const MAX_CLIENTS = 16;

/** Returns default clients up to the highest one that has a region, or that an action of the script or the challenge names. */
export const impliedClients = ({
  script,
  challenge,
  regions,
}: Pick<Scenario, 'script' | 'challenge' | 'regions'>): readonly ClientSpecification[] => {
  const named = [
    ...script.map(({ intervention }) => intervention),
    ...(challenge?.allowances ?? []).flatMap(({ moves }) => moves),
  ].flatMap((action) => (typeof action === 'object' ? namedIn(action) : []));
  const indices = [...named, ...(regions?.names ?? []).flatMap(({ nodes }) => nodes)]
    .filter((id) => /^c\d+$/.test(id))
    .map((id) => Number(id.slice(1)));
  const count = Math.max(0, ...indices.filter((index) => index <= MAX_CLIENTS));
  return Array.from({ length: count }, () => ({}));
};

const oneOf =
  <const Choice extends string>(...choices: readonly Choice[]) =>
  (reader: Reader): Choice =>
    reader.choice('value', choices);

/** The keyword, printer and reader of each setting that all clients share. */
export const clientSettingWords: {
  readonly [Name in keyof ClientSettings]-?: {
    readonly word: string;
    readonly print: (value: NonNullable<ClientSettings[Name]>) => string;
    readonly read: (reader: Reader) => NonNullable<ClientSettings[Name]>;
  };
} = {
  timeoutMicros: { word: 'timeout', print: printTime, read: readTime },
  attempts: {
    word: 'attempts',
    print: String,
    read: (reader) => reader.whole('a number of attempts from 1 to 1,000', 1, 1_000),
  },
  backoffMicros: { word: 'backoff', print: printTime, read: readTime },
  answersNeeded: {
    word: 'answers',
    print: String,
    read: (reader) => reader.whole('a number of matching replies from 1 to 1,000', 1, 1_000),
  },
  readsAsk: { word: 'readsAsk', print: String, read: oneOf('one', 'all') },
  firstServer: {
    word: 'first',
    print: String,
    read: oneOf('believed', 'byKey', 'random', 'sticky', 'all'),
  },
  nextServer: { word: 'next', print: String, read: oneOf('next', 'random') },
  tokens: { word: 'tokens', print: String, read: oneOf('session', 'key') },
};

const readWorkload = (reader: Reader, vocabulary: Vocabulary): Workload => {
  const operations = [readOperationKind(reader, vocabulary)];
  while (reader.take('and', ',') || isOperationKindNext(reader, vocabulary))
    operations.push(readOperationKind(reader, vocabulary));
  reader.take('on');
  const keys: string[] = [];
  while (keys.length === 0 || !(/^[\d.]/.test(reader.keyword(1) ?? '') && reader.take('every'))) {
    if (keys.length > 0 && reader.keyword(1) !== 'every') reader.take('and', ',');
    keys.push(readKey(reader, 'keys and an interval, as in "c1 put get on x y every 100 ms",'));
  }
  const everyMicros = readRange(reader);
  const workload = {
    everyMicros,
    keys,
    operations,
    ...(reader.take('from') ? { fromMicros: readTime(reader) } : {}),
    ...(reader.take('until') ? { untilMicros: readTime(reader) } : {}),
  };
  const breaksMicros: MicrosRange[] = [];
  while (reader.take('except')) breaksMicros.push(readRange(reader));
  return breaksMicros.length === 0 ? workload : { ...workload, breaksMicros };
};

/** Reads a client’s workload and preferred server. */
export const readClient = (reader: Reader, vocabulary: Vocabulary): ClientSpecification => {
  let client: ClientSpecification = {};
  while (reader.peek() !== null) {
    if (reader.take('prefers', 'prefer')) client = { ...client, prefers: readNode(reader) };
    else if (isOperationKindNext(reader, vocabulary))
      client = { ...client, workload: readWorkload(reader, vocabulary) };
    else
      reader.fail('“prefers n1”, “at 0.1 0.5”, or a workload such as “put get on x every 100 ms”');
  }
  return client;
};

/** Updates the named clients, adding default clients up to the highest one. */
export const withClients = (
  clients: readonly ClientSpecification[],
  names: readonly NodeId[],
  changes: ClientSpecification,
): readonly ClientSpecification[] => {
  const indices = names.map((name) => Number(name.slice(1)) - 1);
  const count = Math.max(clients.length, ...indices.map((index) => index + 1));
  return Array.from({ length: count }, (_, index) =>
    indices.includes(index) ? { ...clients[index], ...changes } : (clients[index] ?? {}),
  );
};
