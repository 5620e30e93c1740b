import { kitTypes } from 'virtual:kit-types';
import { createSystem, createVirtualTypeScriptEnvironment } from '@typescript/vfs';
import ts from 'typescript-5';
import { DECLARATIONS, GLOBAL_DECLARATIONS } from '../../labs/declarations.ts';
import {
  ADDED_NAME_PREFIX,
  type AnnotatedSource,
  addTypeAnnotations,
  unannotatedSource,
} from './typing/annotate.ts';
import { findTypeErrors, type TypeProblem } from './typing/find-errors.ts';
import { PROTOCOL_GLOBALS } from './typing/protocol-globals.ts';

const FILE = '/code.ts';
const AMBIENT_FILE = '/ambient.d.ts';

/** The type declarations of JavaScript's standard library. The DOM's are left out, because the sandbox has no DOM. */
const libraries = import.meta.glob<string>(
  ['/node_modules/typescript-5/lib/lib.{es5,es20*,esnext*,decorators*}.d.ts', '!**/*.full.d.ts'],
  { query: '?raw', import: 'default', eager: true, exhaustive: true },
);

/** The modules that code can import: a lab's small `quorate`, or the whole kit and `xstate`. */
export type ImportableModules = 'lab' | 'kit';

const KIT_PATHS = { quorate: ['/quorate/kit/index.d.ts'], xstate: ['/xstate/index.d.ts'] };

/** A position in a version of the code. */
export interface CodePosition {
  readonly source: string;
  readonly position: number;
}

/** A range of the code and a message about it. */
export interface CodeRangeMessage {
  readonly from: number;
  readonly to: number;
  readonly message: string;
}

/** The handlers of the type checker's worker. */
export type TypeCheckerWorkerApi = {
  readonly findErrors: (source: string) => Promise<readonly TypeProblem[]>;
  readonly complete: (
    cursor: CodePosition,
  ) => Promise<readonly { label: string; isLocal: boolean }[]>;
  /** Returns the type and documentation of the name at a position. */
  readonly describe: (cursor: CodePosition) => Promise<CodeRangeMessage | null>;
};

/** Creates a TypeScript language service for one file of a user's code. */
export const createTypeChecker = (imports: ImportableModules): TypeCheckerWorkerApi => {
  const isLab = imports === 'lab';
  const files = new Map([
    ...Object.entries(libraries).map(
      ([path, text]) => [path.slice(path.lastIndexOf('/')), text] as const,
    ),
    ...(isLab ? [] : kitTypes),
    [AMBIENT_FILE, isLab ? DECLARATIONS + GLOBAL_DECLARATIONS : PROTOCOL_GLOBALS],
    [FILE, '\n'],
  ]);
  const environment = createVirtualTypeScriptEnvironment(
    createSystem(files),
    [FILE, AMBIENT_FILE],
    // The cast is needed because `@typescript/vfs` types this parameter with the installed TypeScript 7, which has no
    // compiler API.
    ts as never,
    {
      strict: true,
      // A helper without type annotations runs correctly, so it is not reported as an error.
      noImplicitAny: false,
      // In a protocol, an unused label is an error. It reveals a missing `return`, without which `{ count: 1 }` parses
      // as a block with a label.
      allowUnusedLabels: isLab,
      target: ts.ScriptTarget.ES2023,
      lib: [isLab ? 'lib.es2023.d.ts' : 'lib.esnext.d.ts'],
      moduleDetection: ts.ModuleDetectionKind.Force,
      module: ts.ModuleKind.ESNext,
      moduleResolution: ts.ModuleResolutionKind.Bundler,
      paths: isLab ? {} : KIT_PATHS,
      types: [],
    },
  );
  const service: ts.LanguageService = environment.languageService;
  const load = (source: string): AnnotatedSource => {
    const annotated = isLab ? unannotatedSource(source) : addTypeAnnotations(source);
    // The added line break keeps the file from being empty, which the virtual file system treats as missing.
    const text = `${annotated.text}\n`;
    if (files.get(FILE) !== text) environment.updateFile(FILE, text);
    return annotated;
  };
  return {
    findErrors: async (source) => findTypeErrors(service, FILE, source, load(source)),
    complete: async ({ source, position }) =>
      (service.getCompletionsAtPosition(FILE, load(source).toText(position), {})?.entries ?? [])
        .filter(({ kind }) => kind !== ts.ScriptElementKind.warning)
        .filter(({ name }) => !name.startsWith(ADDED_NAME_PREFIX))
        // TypeScript gives globals and keywords a `sortText` of '15' or more.
        .map(({ name, sortText }) => ({ label: name, isLocal: sortText < '15' })),
    describe: async ({ source, position }) => {
      const { toSource, toText } = load(source);
      const info = service.getQuickInfoAtPosition(FILE, toText(position));
      if (info === undefined) return null;
      const { start, length } = info.textSpan;
      const parts = [info.displayParts, info.documentation].map(ts.displayPartsToString);
      const message = parts.join('\n\n').trim();
      return { from: toSource(start), to: toSource(start + length), message };
    },
  };
};
