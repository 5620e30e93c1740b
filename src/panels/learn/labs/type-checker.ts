import { kitTypes } from 'virtual:kit-types';
import { createSystem, createVirtualTypeScriptEnvironment } from '@typescript/vfs';
import ts from 'typescript-5';
import { DECLARATIONS, GLOBAL_DECLARATIONS } from '../../../labs/declarations.ts';

const FILE = '/code.ts';
const AMBIENT_FILE = '/ambient.d.ts';

/** The standard library without the browser's, which the sandbox does not have. */
const libraries = import.meta.glob<string>(
  [
    '/node_modules/typescript-5/lib/lib.{es5,es201*,es202[0-3]*,decorators*}.d.ts',
    '!**/*.full.d.ts',
  ],
  { query: '?raw', import: 'default', eager: true, exhaustive: true },
);

/** The modules that code can import: a lab's small `quorate`, or the whole kit and `xstate`. */
export type Imports = 'lab' | 'kit';

const KIT_PATHS = { quorate: ['/quorate/kit/index.d.ts'], xstate: ['/xstate/index.d.ts'] };

/** A position in a version of the code. */
interface Cursor {
  readonly source: string;
  readonly position: number;
}

/** A range of the code and a message about it. */
export interface Remark {
  readonly from: number;
  readonly to: number;
  readonly message: string;
}

/** The handlers of the type checker's worker. */
export type TypeApi = {
  readonly findErrors: (source: string) => Promise<readonly Remark[]>;
  readonly complete: (cursor: Cursor) => Promise<readonly { label: string; isLocal: boolean }[]>;
  /** Returns the type and documentation of the name at a position. */
  readonly describe: (cursor: Cursor) => Promise<Remark | null>;
};

/** Creates a TypeScript language service for one file of a user's code. */
export const createTypeChecker = (imports: Imports): TypeApi => {
  const isLab = imports === 'lab';
  const files = new Map([
    ...Object.entries(libraries).map(
      ([path, text]) => [path.slice(path.lastIndexOf('/')), text] as const,
    ),
    ...(isLab ? [] : kitTypes),
    [AMBIENT_FILE, (isLab ? DECLARATIONS : '') + GLOBAL_DECLARATIONS],
    [FILE, '\n'],
  ]);
  const environment = createVirtualTypeScriptEnvironment(
    createSystem(files),
    [FILE, AMBIENT_FILE],
    // The package declares its parameter with the types of TypeScript 7, which has no such API.
    ts as never,
    {
      strict: true,
      // A helper without types runs, so it is no error.
      noImplicitAny: false,
      target: ts.ScriptTarget.ES2023,
      lib: ['lib.es2023.d.ts'],
      moduleDetection: ts.ModuleDetectionKind.Force,
      module: ts.ModuleKind.ESNext,
      moduleResolution: ts.ModuleResolutionKind.Bundler,
      paths: isLab ? {} : KIT_PATHS,
      types: [],
    },
  );
  const serviceFor = (source: string): ts.LanguageService => {
    // An empty file counts as missing.
    const text = `${source}\n`;
    if (files.get(FILE) !== text) environment.updateFile(FILE, text);
    return environment.languageService;
  };
  return {
    findErrors: async (source) => {
      const service = serviceFor(source);
      const syntactic = service.getSyntacticDiagnostics(FILE);
      const found = syntactic.length > 0 ? syntactic : service.getSemanticDiagnostics(FILE);
      return found.map(({ start = 0, length = 0, messageText }) => ({
        from: Math.min(start, source.length),
        to: Math.min(start + length, source.length),
        message: ts.flattenDiagnosticMessageText(messageText, '\n'),
      }));
    },
    complete: async ({ source, position }) =>
      (serviceFor(source).getCompletionsAtPosition(FILE, position, {})?.entries ?? [])
        .filter(({ kind }) => kind !== ts.ScriptElementKind.warning)
        // Globals and keywords sort from 15 on.
        .map(({ name, sortText }) => ({ label: name, isLocal: sortText < '15' })),
    describe: async ({ source, position }) => {
      const info = serviceFor(source).getQuickInfoAtPosition(FILE, position);
      if (info === undefined) return null;
      const { start, length } = info.textSpan;
      const parts = [info.displayParts, info.documentation].map(ts.displayPartsToString);
      return { from: start, to: start + length, message: parts.join('\n\n').trim() };
    },
  };
};
