import { autocompletion, type CompletionSource } from '@codemirror/autocomplete';
import { linter, lintKeymap } from '@codemirror/lint';
import type { Extension } from '@codemirror/state';
import { hoverTooltip, keymap, ViewPlugin } from '@codemirror/view';
import { LIMITS } from '../../../labs/sandbox/limits.ts';
import { connectWorker } from '../../../workers/connection.ts';
import type { Imports, TypeApi } from './type-checker.ts';

/** The note for an editor whose type checker is unavailable. */
export const NO_TYPES =
  'The type checker could not load, so there is no completion. Your code still runs.';

const startTypeWorker = (imports: Imports) => {
  const worker = new Worker(new URL('./type-worker.ts', import.meta.url), {
    type: 'module',
    name: imports,
  });
  const connection = connectWorker<TypeApi>(worker, () => worker.terminate());
  worker.addEventListener('error', () => connection.fail(new Error('The type checker failed.')));
  return connection;
};

/**
 * Adds type errors, completion and types on hover to an editor. The type checker loads when the editor is
 * first used. If it cannot load, the editor works without it and calls `onUnavailable`.
 */
export const typeSupport = (imports: Imports, onUnavailable: () => void): Extension => {
  let worker: ReturnType<typeof startTypeWorker> | null = null;
  const call: ReturnType<typeof startTypeWorker>['call'] = (name, ...args) => {
    worker ??= startTypeWorker(imports);
    return worker.call(name, ...args);
  };
  const unavailable = (): null => {
    onUnavailable();
    return null;
  };
  const complete: CompletionSource = async (context) => {
    const { explicit, pos: position, state } = context;
    const word = context.matchBefore(/[\w$]*/);
    if (word === null || !(explicit || context.matchBefore(/(?:[a-z_$][\w$]*|\.)$/i))) return null;
    const entries = await call('complete', { source: state.doc.toString(), position }).catch(
      unavailable,
    );
    const options = (entries ?? []).map(({ label, isLocal }) => ({
      label,
      boost: isLocal ? 1 : -1,
    }));
    // After a complete word, Enter must start a new line instead of accepting a suggestion.
    const isOpen = (text: string): boolean =>
      /^[\w$]*$/.test(text) && !options.some(({ label }) => label === text);
    return explicit || isOpen(word.text) ? { from: word.from, options, validFor: isOpen } : null;
  };
  return [
    ViewPlugin.define(() => ({ destroy: () => worker?.stop() })),
    autocompletion({ override: [complete], icons: false }),
    keymap.of(lintKeymap),
    linter(
      async ({ hasFocus, state: { doc } }) => {
        if ((worker === null && !hasFocus) || doc.length > LIMITS.sourceCharacters) return [];
        const errors = await call('findErrors', doc.toString()).catch(unavailable);
        return (errors ?? []).map((error) => ({ ...error, severity: 'error' }));
      },
      { needsRefresh: ({ focusChanged }) => focusChanged && worker === null },
    ),
    hoverTooltip(async ({ state }, position) => {
      if (worker === null) return null;
      const remark = await call('describe', { source: state.doc.toString(), position }).catch(
        unavailable,
      );
      if (remark === null) return null;
      const dom = Object.assign(document.createElement('div'), {
        className: 'type-tip',
        textContent: remark.message,
      });
      return { pos: remark.from, end: remark.to, above: true, create: () => ({ dom }) };
    }),
  ];
};
