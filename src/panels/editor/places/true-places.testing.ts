/* An independent answer to where a part is. The type checker's parser tags every property and item with its position, and the file then runs. */
import { compileFunction } from 'node:vm';
import ts from 'typescript-5';
import * as xstate from 'xstate';
import * as kit from '../../../kit/index.ts';
import type { Path } from '../../../kit/statechart/visits.ts';
import type { CodeOffsetRange } from './types.ts';

/** The property or item that put a value into an object. */
interface Origin extends CodeOffsetRange {
  readonly key: string;
  readonly value: unknown;
}

const isPattern = (node: ts.Node): boolean =>
  ts.isBinaryExpression(node.parent) && node.parent.left === node;

/** Rewrites `{ a, ...b }` to `$merge({}, $tag({ a }, from, to), b)`, and arrays likewise. */
const tagLiterals: ts.TransformerFactory<ts.SourceFile> = (context) => (file) => {
  const { factory } = context;
  const call = (name: string, args: readonly ts.Expression[]) =>
    factory.createCallExpression(factory.createIdentifier(name), undefined, args);
  const visit = (node: ts.Node): ts.Node => {
    const isObject = ts.isObjectLiteralExpression(node);
    if (!(isObject || ts.isArrayLiteralExpression(node)) || isPattern(node))
      return ts.visitEachChild(node, visit, context);
    const literalOf = (parts: never[]) =>
      isObject
        ? factory.createObjectLiteralExpression(parts)
        : factory.createArrayLiteralExpression(parts);
    const parts = [...(isObject ? node.properties : node.elements)].map((part) => {
      if (ts.isSpreadAssignment(part) || ts.isSpreadElement(part))
        return visit(part.expression) as ts.Expression;
      const range = [part.getStart(file), part.end].map((at) => factory.createNumericLiteral(at));
      return call('$tag', [literalOf([visit(part) as never]), ...range]);
    });
    return call('$merge', [literalOf([]), ...parts]);
  };
  return visit(file) as ts.SourceFile;
};

/** Runs a protocol file, and returns the true positions of the objects that it defines. */
export const readTrueSourcePositions = (source: string) => {
  const origins = new Map<object, Map<string, Origin>>();
  const everyOrigin: Origin[] = [];
  const $tag = (single: object, from: number, to: number): object => {
    const [[key, value] = ['', null]] = Object.entries(single);
    everyOrigin.push({ key, value, from, to });
    origins.set(single, new Map([[key, { key, value, from, to }]]));
    return single;
  };
  const $merge = (whole: Record<string, unknown>, ...parts: readonly object[]): object => {
    const tags = new Map<string, Origin>();
    for (const part of parts)
      for (const [key, value] of Object.entries(
        Array.isArray(whole) ? [...(part as [])] : (part ?? {}),
      )) {
        const next = Array.isArray(whole) ? String(whole.length) : key;
        whole[next] = value;
        const origin = origins.get(part)?.get(key);
        if (origin) tags.set(next, origin);
        else tags.delete(next);
      }
    origins.set(whole, tags);
    return whole;
  };
  const { outputText } = ts.transpileModule(source, {
    compilerOptions: { module: ts.ModuleKind.CommonJS, target: ts.ScriptTarget.ES2022 },
    transformers: { before: [tagLiterals] },
  });
  const definitions = new Set<unknown>();
  const quorate = {
    ...kit,
    defineNode: (given: object) => given,
    defineProtocol: (given: object) => definitions.add(given) && given,
  };
  const exports: Record<string, unknown> = {};
  compileFunction(outputText, ['require', 'exports', '$tag', '$merge'])(
    (name: string) => (name === 'xstate' ? xstate : quorate),
    exports,
    $tag,
    $merge,
  );
  const exported = Object.values(exports);
  const given = Object(
    exported.find((each) => definitions.has(each)) ?? {
      machine: exports['default'] ?? exported[0],
    },
  );
  const definition = given.node ?? given;

  /** Null if no literal put the present value there. */
  const originOf = (object: unknown, key: Path[number]): Origin | null => {
    const origin = origins.get(Object(object))?.get(String(key));
    return origin && origin.value === Object(object)[key] ? origin : null;
  };
  const follow = (start: unknown, [key, ...rest]: Path): readonly (Origin | null)[] => {
    if (key === undefined) return [];
    const object = typeof start === 'function' && 'guards' in start ? start.guards : start;
    return [originOf(object, key), ...follow(Object(object)[key], rest)];
  };
  const { machine } = definition;
  // `setup` copies the configuration, and adds `schemas`.
  const isConfig = (each: object): boolean =>
    Object.entries(machine.config).every(
      ([key, value]) => key === 'schemas' || Reflect.get(each, key) === value,
    );
  const root = machine ? [...origins.keys()].findLast(isConfig) : definition;
  return {
    /** The file's own machine, if it has one. */
    machine: machine as xstate.AnyStateMachine,
    /** Lists the position of each key of a path. The last is the part itself, and those before it enclose it. */
    along: (path: Path): readonly (CodeOffsetRange | null)[] => [
      originOf(definition, 'machine'),
      ...follow(root, path),
    ],
    /** Returns the position of a named guard or action, or of an operand in it. */
    definedAt([group = '', name = '', ...rest]: Path): CodeOffsetRange | null {
      const value = machine.implementations[group][name];
      const origin = everyOrigin.find((each) => each.key === name && each.value === value);
      return [origin, ...follow(value, rest)].at(-1) ?? null;
    },
  };
};
