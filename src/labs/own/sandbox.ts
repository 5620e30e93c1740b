/* A QuickJS instance that has no function of the page at all: one text goes in, and one comes out. */
import { base64 } from '@scure/base';
import { lazy } from '../../kit/protocol/lazy.ts';
import { compile } from '../sandbox/compile.ts';
import { CodeError, SandboxError } from '../sandbox/errors.ts';
import { newContext } from '../sandbox/program.ts';
import { loadAssets } from './assets.ts';
import { MACHINE_LIMITS } from './limits.ts';

/** The name that errors give to the code. */
export const FILE = 'your code';

/** Sends a request to the script in `guest`, and returns its reply. */
export type Exchange = (request: string) => string;

const ALL_FUEL = 2 ** 31 - 1;

const loadInterpreter = lazy(async () => {
  const { interpreter, script } = await loadAssets();
  return { script, module: await WebAssembly.compile(base64.decode(interpreter).slice()) };
});

/**
 * Returns a function that counts the instructions since the browser last had a turn, and throws when there are too many.
 * Play and seeks yield between steps, so this stops only work that cannot.
 */
const createTurnLimit = (): ((fuel: number) => void) => {
  let spent: number | null = null;
  return (fuel) => {
    if (spent === null)
      setTimeout(() => {
        spent = null;
      });
    spent = (spent ?? 0) + fuel;
    if (spent > MACHINE_LIMITS.turnFuel)
      throw new SandboxError(
        'The code is too slow for the page. Look for a long loop, or use the command: quorate serve --protocol FILE.',
      );
  };
};

/**
 * Compiles a protocol file and puts it into a new sandbox, without running it. Garbage collection frees the sandbox.
 * @throws CompileError
 */
export const startSandbox = async (source: string): Promise<Exchange> => {
  const compiled = compile(source, FILE, false, false, true);
  const { module, script } = await loadInterpreter();
  let fuel = { value: ALL_FUEL };
  const context = await newContext({
    instantiateWasm(imports, onSuccess) {
      void WebAssembly.instantiate(module, imports).then((instance) => {
        fuel = instance.exports['fuel'] as WebAssembly.Global<'i32'>;
        onSuccess(instance);
      });
      return {};
    },
  });
  const serve = context.evalCode(`${script};guest.serve`, 'kit.js').unwrap();
  const evaluated = context.evalCode(`globalThis.$$module=${compiled}`, 'module.js');
  if (evaluated.error)
    throw new CodeError(`Syntax error: ${context.dump(evaluated.error).message}.`);
  const spend = 'document' in globalThis ? createTurnLimit() : null;
  let fault: { readonly request: string; readonly error: CodeError } | undefined;
  return (request) => {
    if (fault?.request === request) throw fault.error;
    if (fault)
      throw new CodeError(
        `Another step has stopped the sandbox, so change the code or reload the page. That step’s error was: ${fault.error.message}`,
      );
    spend?.(0);
    fuel.value = MACHINE_LIMITS.stepFuel;
    let reply: string;
    try {
      reply = context
        .newString(request)
        .consume((text) => context.callFunction(serve, context.undefined, text))
        .unwrap()
        .consume((text) => context.getString(text));
    } catch {
      // An exception that passes through WebAssembly leaves its memory inconsistent.
      const error = new CodeError(
        fuel.value < 0
          ? 'This step does not end, or is too long for the page. Look for a cycle of transitions, or for work on a very large array.'
          : 'The code ran out of memory. Look for a very large array or endless recursion.',
      );
      fault = { request, error };
      throw error;
    }
    spend?.(MACHINE_LIMITS.stepFuel - fuel.value);
    return reply;
  };
};
