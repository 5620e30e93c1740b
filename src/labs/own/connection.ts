/* The page's end of a sandbox. Every reply passes through `read`, which decodes it and checks it against a schema. */
import * as v from 'valibot';
import { locateMistake } from '../../custom/mistakes.ts';
import type { Mistake } from '../../sim/scenario/errors.ts';
import { CodeError } from '../sandbox/errors.ts';
import { LIMITS } from '../sandbox/limits.ts';
import { codeErrorOf } from '../sandbox/program.ts';
import { simplify } from './arguments.ts';
import { decode, Encoded, encode } from './codec.ts';
import { describeLargeReply, explainLimit } from './limit-errors.ts';
import { MACHINE_LIMITS } from './limits.ts';
import { type Exchange, FILE } from './sandbox.ts';
import { definitionSchema } from './schema/definition.ts';
import { describeIssue, RemoteFunction } from './schema/parts.ts';
import { errorSchema, outlineSchema, questionSchema } from './schema/replies.ts';
import { TextCache } from './text-cache.ts';
import { type Address, isOutOfMemory } from './wire.ts';

const CACHED_CHARACTERS = 4_000_000;

/** Sends requests to a sandbox, and checks its replies. */
export class Connection {
  /** The encoding of each server state that the sandbox has produced or been given. */
  readonly stateTexts = new WeakMap<object, string>();
  readonly source: string;
  readonly #exchange: Exchange;
  /** The functions of a definition are pure, so a call need not be repeated. */
  readonly #replies = new TextCache<string>(CACHED_CHARACTERS);

  #isLoaded = false;

  constructor(exchange: Exchange, source: string) {
    this.#exchange = exchange;
    this.source = source;
  }

  /** Sends a request, and returns the reply unread. */
  send(request: readonly unknown[]): string {
    return this.#request(encode(request, { replace: simplify }));
  }

  /** Sends a request that concerns the monitors' observers, which only the sandbox itself has. */
  sendToMonitors(request: readonly unknown[]): string {
    return this.#exchange(encode(request, { replace: simplify }));
  }

  /** Sends a request that needs nothing from earlier ones. What those have left in the memory must not make it fail. */
  #request(text: string): string {
    const reply = this.#exchange(text);
    return isOutOfMemory(reply) && this.#isLoaded ? this.#exchange(text, true) : reply;
  }

  /**
   * Returns the data in a reply. `subject` names it in an error, and `call` is the request, if its functions belong to that.
   * @throws CodeError if the code failed or the data does not fit the schema
   */
  read<Output>(
    reply: string,
    schema: v.GenericSchema<unknown, Output>,
    subject: string,
    call?: string,
  ): Output {
    if (reply.length > LIMITS.effectCharacters) throw new CodeError(describeLargeReply(subject));
    if (reply.startsWith('!'))
      throw this.#toError(this.read(reply.replace(/^!+/, ''), errorSchema, 'The code’s error'));
    const revive = (outline: unknown): RemoteFunction => {
      const { index, ...shown } = v.parse(outlineSchema, outline);
      const address = { index, ...(call !== undefined && { call }) };
      return new RemoteFunction(address, shown, (args, result, name) =>
        this.#call(address, args, result, name),
      );
    };
    let result: v.SafeParseResult<typeof schema>;
    try {
      result = v.safeParse(schema, decode(reply, { revive }), { abortEarly: true });
    } catch (error) {
      throw new CodeError(
        `${subject} cannot be used. ${String(Object(error).message).slice(0, 300)}`,
      );
    }
    this.#isLoaded ||= result.success && schema === (definitionSchema as unknown);
    if (result.success) return result.output;
    const [issue] = result.issues;
    const keys = issue.path
      ?.map(({ key }) => String(key))
      .filter((key) => /^\w{1,100}$/.test(key) && !/^\d/.test(key));
    throw this.#toError({
      message: describeIssue(issue, subject),
      keys: schema === (definitionSchema as unknown) ? keys?.slice(0, 12) : undefined,
    });
  }

  /** Gives a mistake in the definition its line. */
  locate(mistake: unknown): Mistake {
    return locateMistake(mistake, { [FILE]: this.source });
  }

  #toError({
    keys,
    line,
    message,
    output = [],
    stack = '',
  }: v.InferOutput<typeof errorSchema>): CodeError {
    const text = explainLimit(message, !this.#isLoaded);
    const thrown = codeErrorOf({ message: text, stack, ...(line && { line }) }, FILE);
    const located = this.locate({ message: thrown.message, location: thrown.location, keys });
    return Object.assign(new CodeError(located.message, located.location, output), {
      consoleLines: output,
    });
  }

  #call<Output>(
    address: Address,
    args: readonly unknown[],
    schema: v.GenericSchema<unknown, Output>,
    name: string,
  ): Output {
    const answers: Record<string, unknown> = {};
    const replace = (value: object): object => {
      const text = this.stateTexts.get(value);
      return text === undefined ? simplify(value) : new Encoded(text);
    };
    for (let round = 0; round <= MACHINE_LIMITS.questions; round++) {
      const callbacks: ((...args: never[]) => unknown)[] = [];
      const outline = (each: (typeof callbacks)[number]): object =>
        'where' in each ? { where: each.where } : { index: callbacks.push(each) - 1 };
      const call = encode([address, args, answers], { outline, replace });
      const reply = this.#replies.get(call) ?? this.#request(`(${call}`);
      if (this.#replies.get(call) === undefined) this.#replies.set(call, reply, reply.length);
      if (!reply.startsWith('?')) return this.read(reply, schema, `The result of ${name}`, call);
      const [index, given] = this.read(reply.slice(1), questionSchema, `A question of ${name}`);
      answers[reply.slice(1)] = callbacks[index]?.(...(given as never[]));
    }
    throw new CodeError(
      `In the page, ${name} can ask at most ${MACHINE_LIMITS.questions} questions about the cluster in one call. Ask fewer, or use the command: quorate serve --protocol FILE.`,
    );
  }
}
