import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { EventRecord } from '../../sim/run/record.ts';

/* The runtime tags Python's values so that it can restore their types. Checks and people want only their contents. */

type Members = Readonly<Record<string, unknown>>;

const rewriter = (convert: (members: Members) => unknown) => {
  const rewrite = (value: unknown): unknown => {
    if (typeof value !== 'object' || value === null) return value;
    if (Array.isArray(value)) return value.map(rewrite);
    if (value instanceof Set) return new Set([...value].map(rewrite));
    if (value instanceof Map)
      return new Map([...value].map(([key, item]) => [rewrite(key), rewrite(item)]));
    if (Object.getPrototypeOf(value) !== Object.prototype) return value;
    return convert(
      Object.fromEntries(Object.entries(value).map(([key, item]) => [key, rewrite(item)])),
    );
  };
  return rewrite;
};

/** Returns a value as checks read it: a `defaultdict` as a dict, a `deque` as a list, and a `StrEnum` as a string. */
export const contentsOf = rewriter(({ $items, $shared: _, ...members }) => $items ?? members);

const readable = rewriter(
  ({
    $class: _class,
    $frozenset,
    $int,
    $items,
    $name,
    $shared: _shared,
    $tuple,
    enum$: _enum,
    ...members
  }) => $items ?? $tuple ?? $frozenset ?? $int ?? $name ?? members,
);

/** Returns a step whose states and message are without tags, for display. */
export const readableStep = (record: EventRecord): EventRecord => {
  const [before, after] = [record.before, record.after].map(
    (state) => state && { ...state, context: readable(state.context) },
  );
  // Only the student's own values change their shape.
  return {
    ...record,
    before,
    after,
    ...('message' in record && { message: readable(record.message) }),
  } as EventRecord;
};

/** Returns a protocol that draws its servers and messages without tags. */
export const withReadableLabels = (protocol: Protocol): Protocol => ({
  ...protocol,
  describeNode: (state) =>
    protocol.describeNode({ ...state, context: readable(state.context) } as typeof state),
  describeMessage: (message, ...rest) =>
    protocol.describeMessage(readable(message) as typeof message, ...rest),
});
