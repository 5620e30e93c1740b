import { formatInteger, formatList } from '../../kit/presentation/words.ts';
import type { Response } from '../../sandbox/lab/program.ts';
import { LIMITS } from '../../sandbox/limits.ts';
import { decode } from '../../sim/data/tagged-json.ts';
import { isRecord } from '../../sim/data/type-guards.ts';

type Effect = Readonly<Record<string, unknown>>;
type Call = Response['effects'][number];

/** The names that a step's effects may use. */
export interface Names {
  readonly servers: readonly string[];
  readonly roles: readonly string[];
}

/** An effect is malformed. */
export class EffectError extends Error {}

const refuse = (sentence: string): never => {
  throw new EffectError(sentence);
};

const show = (value: unknown): string =>
  typeof value === 'string' ? value : (JSON.stringify(value) ?? 'nothing');

const isName = (value: unknown): value is string => typeof value === 'string' && value !== '';

const isWait = (value: unknown): value is number => typeof value === 'number' && value >= 0;

const serversOf = (ids: unknown, { servers }: Names): readonly string[] =>
  Array.isArray(ids)
    ? ids.map((id) =>
        servers.includes(id)
          ? id
          : refuse(`${show(id)} is not a server. To answer a client, use reply.`),
      )
    : refuse('Pass a list of servers, such as ["n1"].');

const messageOf = (message: unknown): unknown => {
  const type = isRecord(message) ? message['type'] : undefined;
  if (!isName(type)) refuse('A message needs a type, as in {"type": "ping"}.');
  if (type === 'request' || type === 'reply')
    refuse(`The message type "${type}" is reserved for clients. Give your message another type.`);
  return decode(JSON.stringify(message));
};

const requestOf = (request: unknown): unknown => {
  const { client, sequence } = isRecord(request) ? request : {};
  return isName(client) && Number.isInteger(sequence)
    ? request
    : refuse('Pass the request of the client, which has a client and a sequence.');
};

const outcomeOf = (outcome: unknown): unknown => {
  const { kind, reason, swapped, value = null } = isRecord(outcome) ? outcome : {};
  if (kind === 'failed') return { kind: 'fail', reason: show(reason) };
  if (kind === 'done') return { kind: 'ok', result: { kind } };
  if (kind === 'swapped') return { kind: 'ok', result: { kind, swapped: swapped === true } };
  if (kind !== 'found') refuse('Reply with done, found(value) or failed(reason).');
  if (typeof value === 'object' && value !== null)
    refuse('found takes a string, a number or nothing. Join a list with commas.');
  return { kind: 'ok', result: { kind: 'value', value: value === null ? null : String(value) } };
};

const timerOf = (name: unknown): string =>
  isName(name) ? name : refuse('A timer needs a name, such as "tick".');

const delayOf = (ms: unknown): unknown => {
  const micros = (each: number): number => Math.round(each * 1_000);
  if (isWait(ms)) return micros(ms);
  return Array.isArray(ms) && ms.length === 2 && isWait(ms[0]) && isWait(ms[1]) && ms[0] <= ms[1]
    ? ms.map(micros)
    : refuse('A timer needs a delay in milliseconds, such as 100, or a range, such as 150 to 300.');
};

const roleOf = (role: unknown, { roles }: Names): unknown =>
  roles.some((each) => each === role)
    ? role
    : refuse(`${show(role)} is not one of the declared roles: ${roles.join(', ')}.`);

const CALLS: Readonly<Record<string, (effect: Effect, names: Names) => Call>> = {
  send: ({ message, to }, names) =>
    Array.isArray(to)
      ? ['sendAll', serversOf(to, names), messageOf(message)]
      : ['send', serversOf([to], names)[0], messageOf(message)],
  broadcast: ({ message }) => ['broadcast', messageOf(message)],
  reply: ({ outcome, request }) => ['reply', requestOf(request), outcomeOf(outcome)],
  redirect: ({ request, to }, names) => ['redirect', requestOf(request), serversOf(to, names)],
  setTimer: ({ ms, name }) => ['setTimer', timerOf(name), delayOf(ms)],
  cancelTimer: ({ name }) => ['cancelTimer', timerOf(name)],
  become: ({ role }, names) => ['become', roleOf(role, names)],
  note: ({ text }) => ['note', show(text)],
};

/**
 * Converts a program's effect into the call on `node` that a TypeScript handler would make.
 * @throws EffectError
 */
export const callOf = (effect: Effect, names: Names): Call => {
  const kind = show(effect['kind']);
  const convert = Object.hasOwn(CALLS, kind) ? CALLS[kind] : undefined;
  return (
    convert?.(effect, names) ??
    refuse(`An effect has the kind ${kind}. The kinds are ${formatList(Object.keys(CALLS))}.`)
  );
};

/** Returns the sentence for a step with too many or too large effects, or null. */
export const floodProblem = (effects: readonly Effect[]): string | null => {
  if (effects.length > LIMITS.stepEffects)
    return `This step floods the network: it has more than ${LIMITS.stepEffects} messages, timers and replies.`;
  return JSON.stringify(effects).length > LIMITS.effectCharacters
    ? `The messages of this step are too large: their JSON exceeds ${formatInteger(LIMITS.effectCharacters)} characters.`
    : null;
};
