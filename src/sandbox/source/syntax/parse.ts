import { type Program, parse } from 'acorn';
import { transform } from 'sucrase';

/** Removes the types from TypeScript. Lines keep their numbers. */
export const stripTypes = (source: string): string =>
  transform(source, { transforms: ['typescript'], disableESTransforms: true }).code;

/** Parses a JavaScript module. */
export const parseScript = (script: string): Program =>
  parse(script, { ecmaVersion: 2023, sourceType: 'module', locations: true });
