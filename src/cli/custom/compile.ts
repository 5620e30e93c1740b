import { readFileSync, realpathSync, statSync } from 'node:fs';
import { join, relative, resolve } from 'node:path';
import { stripVTControlCharacters } from 'node:util';
import { build, type Plugin } from 'rolldown';
import * as kit from '../../kit/index.ts';
import { PRELUDE_NAMES } from '../../sandbox/prelude/globals.ts';
import { unwrapCode } from '../../sandbox/source/typed-code.ts';
import { UsageError } from '../command.ts';
import { packageRoot } from '../package-info.ts';
import { readInput } from '../read-input.ts';
import { guardFiles } from './guard-files.ts';
import { originsOf } from './origins.ts';

/** A user's files and their imports, as the source text of a `ProtocolBundle`. */
export interface CompiledBundle {
  readonly code: string;
  /** JSON, with paths relative to the working directory. */
  readonly sourceMap: string;
}

const ENTRY = '\0protocols';
const KIT = '\0quorate';
const KIT_SOURCE = join(packageRoot, 'src', 'kit', 'index.ts');

/** The prelude hides the real globals from the bundle alone. The files share one `$$loading`, since one may fill another's table. */
const BANNER = `(function (require, exports, $$prelude, $$constants) { "use strict"; const { ${PRELUDE_NAMES} } = $$prelude, $$captured = []; let $$loading = true; (() => {`;
const FOOTER = '})(); $$loading = false; $$constants.freeze([], $$captured); })';

const requireFile = (file: string): void => {
  const found = statSync(file, { throwIfNoEntry: false });
  if (found === undefined)
    throw new UsageError(
      `There is no protocol file ${file}.\n--protocol takes a path such as ./mine.ts; "quorate new" creates one.`,
    );
  if (!found.isFile())
    throw new UsageError(`${file} is a folder. Name the file that exports the protocol.`);
  // The compiler refuses another encoding too, but does not say what to do.
  readInput(file);
};

const entrySource = (files: readonly string[]): string =>
  [
    ...files.map(
      (file, index) => `import * as file${index} from ${JSON.stringify(resolve(file))};`,
    ),
    `export const modules = [${files.map((file, index) => `[${JSON.stringify(relative('.', file))}, file${index}]`)}];`,
  ].join('\n');

const protocolImports = (files: readonly string[], onRead: (path: string) => void): Plugin => ({
  name: 'quorate:protocol-imports',
  async resolveId(specifier, importer = '') {
    if (specifier === ENTRY) return ENTRY;
    if (specifier === 'quorate') return importer === KIT ? false : KIT;
    const resolved = specifier.startsWith('quorate/')
      ? null
      : ((await this.resolve(specifier, importer)) ??
        // Quorate's own copy serves a folder that has not installed XState.
        (specifier === 'xstate'
          ? await this.resolve(specifier, join(packageRoot, 'package.json'))
          : null));
    if (resolved === null || resolved.external)
      throw new UsageError(
        `${relative('.', importer)} cannot import "${specifier}". A protocol can import "quorate", "xstate", files that exist, and installed packages that run in a browser.`,
      );
    return resolved.id === KIT_SOURCE ? KIT : resolved;
  },
  load(id) {
    if (id === ENTRY) return entrySource(files);
    // Listing the exports turns a misspelt import into a compile error.
    if (id === KIT) return `export { ${Object.keys(kit)} } from 'quorate';`;
    if (id.startsWith('\0')) return null;
    onRead(id);
    if (!files.some((file) => realpathSync(file) === id)) return null;
    // As in the page, the code may stand in a Markdown fence.
    const code = unwrapCode(readFileSync(id, 'utf8'));
    return /\.[cm]?[jt]sx?$/.test(id) ? code : { code, moduleType: 'ts' };
  },
});

const bundle = async (plugins: Plugin[]) => {
  const { output } = await build({
    input: ENTRY,
    platform: 'browser',
    tsconfig: false,
    logLevel: 'silent',
    transform: {
      target: 'es2022',
      define: Object.fromEntries(
        PRELUDE_NAMES.map((name) => [`globalThis.${name}`, `$$prelude.${name}`]),
      ),
    },
    plugins,
    write: false,
    output: {
      dir: '.',
      format: 'cjs',
      codeSplitting: false,
      dynamicImportInCjs: false,
      sourcemap: 'hidden',
      postBanner: BANNER,
      postFooter: FOOTER,
    },
  });
  return output[0];
};

/**
 * Compiles protocol files for both Node and the browser, whatever package.json or tsconfig.json is nearby.
 * @param onRead called before each source file is read
 * @throws UsageError if a file is missing or does not compile
 */
export const compileProtocols = async (
  files: readonly string[],
  onRead: (path: string) => void = () => {},
): Promise<CompiledBundle> => {
  files.forEach(requireFile);
  const plugin = protocolImports(files, onRead);
  try {
    // An error quotes the code as the plugins have left it, so the one to report comes from the files as written.
    const chunk = await bundle([plugin, ...guardFiles]).catch(async (error: unknown) => {
      await bundle([plugin]);
      throw error;
    });
    const sourceMap = String(chunk.map);
    const origins = JSON.stringify(originsOf(chunk.code, sourceMap));
    return { code: `Object.assign(${chunk.code}, { origins: ${origins} })`, sourceMap };
  } catch (error) {
    const { errors = [error as Error] } = error as { errors?: readonly Error[] };
    const details = errors.map(({ message }) =>
      stripVTControlCharacters(message).replaceAll('\\0quorate', 'quorate').trimEnd(),
    );
    throw new UsageError([`Cannot compile ${files.join(', ')}:`, ...details].join('\n'));
  }
};
