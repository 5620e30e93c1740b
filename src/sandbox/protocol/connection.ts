/* The page's end of a sandbox. Every reply passes through `read`, which decodes it and checks it against a schema. */
import * as v from 'valibot';
import type { Mistake } from '../../sim/scenario/errors.ts';
import { CodeError } from '../errors.ts';
import { codeErrorOf } from '../lab/program.ts';
import { LIMITS } from '../limits.ts';
import { locateMistake } from '../native/mistakes.ts';
import { simplify } from './arguments.ts';
import { decode, type Encoding, encode } from './codec.ts';
import { describeLargeReply, explainLimit } from './limit-errors.ts';
import { MACHINE_LIMITS } from './limits.ts';
import { ObjectTable } from './object-table.ts';
import { FILE, type SandboxExchange } from './sandbox.ts';
import { definitionSchema } from './schema/definition.ts';
import { describeIssue, RemoteFunction } from './schema/parts.ts';
import { errorSchema, outlineSchema, questionSchema } from './schema/replies.ts';
import { TextCache } from './text-cache.ts';
import { type Address, ATTACHMENT, isOutOfMemory } from './wire.ts';

const CACHED_CHARACTERS = 4_000_000;

/** An encoded request, and the kept objects that it refers to. */
interface Request {
  readonly text: string;
  readonly needed: readonly object[];
}

/** Sends requests to a sandbox, and checks its replies. */
export class Connection {
  readonly objects = new ObjectTable();
  /** For each server state of the page, an equal one among `objects`. Equal states mostly share it. */
  readonly twins = new WeakMap<object, object>();
  readonly source: string;
  readonly #exchange: SandboxExchange;
  /** The functions of a definition are pure, so a call need not be repeated. */
  readonly #replies = new TextCache<string>(CACHED_CHARACTERS);

  #isLoaded = false;

  constructor(exchange: SandboxExchange, source: string) {
    this.#exchange = exchange;
    this.source = source;
  }

  /** Sends a request that needs nothing from earlier ones, and returns the reply unread. */
  send(request: readonly unknown[]): string {
    return this.#sendStateless(this.#encode(request));
  }

  /** Sends a step from a kept state. The rest goes by content, which the sandbox reads faster and copies anyway. */
  sendStep(id: number, before: object | null, input: object, handler: readonly unknown[]): string {
    const { objects } = this;
    const needed = before === null ? [] : [before];
    const text = objects.keyOf(
      ['step', id, before && objects.idOf(before), input, ...handler],
      needed,
    );
    return this.#sendStateless({ text, needed });
  }

  /**
   * Sends a request that concerns the monitors' observers, which only the sandbox has. It decodes an attachment only if
   * that is read, which may be later, so the request ends with the IDs of the objects in them.
   */
  sendToMonitors(request: readonly unknown[], attachments: readonly unknown[] = []): string {
    const referred: object[] = [];
    const idOf = (value: object): number | undefined =>
      this.objects.idOf(value) === undefined ? undefined : referred.push(value) - 1;
    const texts = attachments.map((each) => ATTACHMENT + encode(each, { idOf, replace: simplify }));
    const ids = referred.map((each) => this.objects.idOf(each));
    const { needed, text } = this.#encode(texts.length === 0 ? request : [...request, ids]);
    return this.#send({ text: text + texts.join(''), needed: [...needed, ...referred] });
  }

  /**
   * Returns the data in a reply. `subject` names it in an error, and `call` is the request, if its functions belong to that.
   * @throws CodeError if the code failed or the data does not fit the schema
   */
  read<Output>(
    reply: string,
    schema: v.GenericSchema<unknown, Output>,
    subject: string,
    call?: Request,
  ): Output {
    const revive = (outline: unknown): RemoteFunction => {
      const { index, ...shown } = v.parse(outlineSchema, outline);
      const address = { index, ...(call !== undefined && { call: call.text }) };
      return new RemoteFunction(address, shown, (args, result, name) =>
        this.#call(address, args, result, name, call?.needed),
      );
    };
    return this.#read(reply, schema, subject, () => decode(reply, { revive }));
  }

  /** Like `read`, for the reply to a step, whose objects both sides keep. */
  readKept<Output>(
    reply: string,
    schema: v.GenericSchema<unknown, Output>,
    subject: string,
  ): Output {
    try {
      return this.#read(reply, schema, subject, () => this.objects.decode(reply));
    } catch (error) {
      this.objects.discard(reply);
      throw error;
    }
  }

  #encode(
    data: unknown,
    encoding?: Pick<Encoding, 'outline'>,
    twins?: Connection['twins'],
  ): Request {
    const needed: object[] = [];
    const idOf = (value: object): number | undefined => {
      const kept = twins?.get(value) ?? value;
      const id = this.objects.idOf(kept);
      if (id !== undefined) needed.push(kept);
      return id;
    };
    return { text: encode(data, { ...encoding, idOf, replace: simplify }), needed };
  }

  #send({ needed, text }: Request, isAlone = false): string {
    const reply = this.#exchange(this.objects.define(needed) + text, isAlone);
    // The sandbox may have undone the request, with its definitions.
    if (isAlone || reply.startsWith('!')) this.objects.forget();
    return reply;
  }

  /** What earlier requests have left in the memory must not make this one fail. */
  #sendStateless(request: Request): string {
    const reply = this.#send(request);
    return isOutOfMemory(reply) && this.#isLoaded ? this.#send(request, true) : reply;
  }

  #read<Output>(
    reply: string,
    schema: v.GenericSchema<unknown, Output>,
    subject: string,
    decodeReply: () => unknown,
  ): Output {
    if (reply.length > LIMITS.effectCharacters) throw new CodeError(describeLargeReply(subject));
    if (reply.startsWith('!'))
      throw this.#toError(this.read(reply.replace(/^!+/, ''), errorSchema, 'The code’s error'));
    let result: v.SafeParseResult<typeof schema>;
    try {
      result = v.safeParse(schema, decodeReply(), { abortEarly: true });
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
    neededByAddress: readonly object[] = [],
  ): Output {
    const answers: Record<string, unknown> = {};
    for (let round = 0; round <= MACHINE_LIMITS.questions; round++) {
      const callbacks: ((...args: never[]) => unknown)[] = [];
      const outline = (each: (typeof callbacks)[number]): object =>
        'where' in each ? { where: each.where } : { index: callbacks.push(each) - 1 };
      const { needed, text } = this.#encode([address, args, answers], { outline }, this.twins);
      const call = { text, needed: [...neededByAddress, ...needed] };
      let reply = this.#replies.get(text);
      if (reply === undefined) {
        reply = this.#sendStateless({ ...call, text: `(${text}` });
        this.#replies.set(text, reply, reply.length);
      }
      if (!reply.startsWith('?')) return this.read(reply, schema, `The result of ${name}`, call);
      const [index, given] = this.read(reply.slice(1), questionSchema, `A question of ${name}`);
      answers[reply.slice(1)] = callbacks[index]?.(...(given as never[]));
    }
    throw new CodeError(
      `In the page, ${name} can ask at most ${MACHINE_LIMITS.questions} questions about the cluster in one call. Ask fewer, or use the command: quorate serve --protocol FILE.`,
    );
  }
}
