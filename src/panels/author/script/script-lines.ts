import type { Branch } from '../../../session/branches/branches.ts';
import { type ScriptRow, scriptRows } from '../../../session/branches/script-edits.ts';
import type { Micros } from '../../../sim/data/time.ts';
import type { Caption } from '../../../sim/scenario/scenario.ts';
import type { StableRowKeys } from './row-keys.ts';

/** An action or caption in the script panel. */
export type ScriptPanelLine = {
  /**
   * The line's React key. It stays the same when the entry or caption moves, so that text typed in its form stays with
   * it.
   */
  readonly key: string;
  readonly atMicros: Micros;
} & (
  | { readonly kind: 'entry'; readonly row: ScriptRow }
  | {
      readonly kind: 'caption';
      readonly caption: Caption;
      /** Its index among the captions. */
      readonly place: number;
    }
);

/**
 * Lists a branch's actions and captions in time order, actions first. If several lines show the
 * same object, the first gets its key from `keys`.
 */
export const scriptLines = (
  { scenario, off }: Pick<Branch, 'scenario' | 'off'>,
  keys: StableRowKeys,
): readonly ScriptPanelLine[] => {
  const count = new Map<object, number>();
  const keyOf = (shown: object): string => {
    const before = count.get(shown) ?? 0;
    count.set(shown, before + 1);
    return before === 0 ? keys.of(shown) : `${keys.of(shown)} again ${before}`;
  };
  const entries = scriptRows({ scenario, off }).map((row) => ({
    kind: 'entry' as const,
    key: keyOf(row.entry),
    atMicros: row.entry.atMicros,
    row,
  }));
  const captions = (scenario.captions ?? []).map((caption, place) => ({
    kind: 'caption' as const,
    key: keyOf(caption),
    atMicros: caption.atMicros,
    caption,
    place,
  }));
  return [...entries, ...captions].sort((one, other) => one.atMicros - other.atMicros);
};
