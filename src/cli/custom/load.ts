import type { Protocol } from '../../sim/protocol/protocol.ts';
import { locationOf } from '../../sim/scenario/errors.ts';
import { UsageError } from '../command.ts';
import type { CompiledBundle } from './compile.ts';

/** The protocols loaded by `--protocol`, with their compiled code. */
export interface CustomProtocols extends CompiledBundle {
  readonly files: readonly string[];
  readonly protocols: readonly Protocol[];
}

/**
 * Compiles protocol files and registers them on this thread. Returns null if there are none.
 * @throws UsageError if a file is missing, broken or exports no protocol
 */
export const loadCustomProtocols = async (
  files: readonly string[] = [],
  onRead?: (path: string) => void,
): Promise<CustomProtocols | null> => {
  if (files.length === 0) return null;
  const { compileProtocols } = await import('./compile.ts');
  const { evaluateBundle } = await import('./evaluate.ts');
  const bundle = await compileProtocols(files, onRead);
  try {
    return { ...bundle, files, protocols: evaluateBundle(bundle.code) };
  } catch (error) {
    const location = locationOf(error);
    const source = location === null ? files.join(', ') : `${location.file}:${location.line}`;
    throw new UsageError(
      `Cannot load ${source}:\n${error instanceof Error ? error.message : error}`,
    );
  }
};

/** Loads protocols for a command that makes no trial of them, and warns of the keys that their machines ignore. */
export const loadWithWarnings = async (
  files: readonly string[] | undefined,
  warn: (text: string) => void,
): Promise<CustomProtocols | null> => {
  const custom = await loadCustomProtocols(files);
  if (custom === null) return null;
  const { ignoredKeyWarnings } = await import('../../kit/diagnosis/ignored-keys.ts');
  for (const warning of custom.protocols.flatMap(ignoredKeyWarnings)) warn(`Warning: ${warning}\n`);
  return custom;
};
