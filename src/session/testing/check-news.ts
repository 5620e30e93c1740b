/** Checks Play's two rules from its sentences and the replicas, without the topics by which Play follows them. */
import { expect } from 'vitest';
import { comparedServers, compareReplicas } from '../../check/replicas/comparison.ts';
import { storedCopiesAt } from '../../narration/cluster/copies.ts';
import { usualMessageDelayOf } from '../../narration/cluster/delay.ts';
import { type PlayCaption, playCaptionsSince } from '../../narration/index.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import type { Run } from '../../sim/run/run.ts';
import { FRAME_MILLIS } from './hasty-walk.ts';

/** The longest caption, and a short one for the election or repair that comes first. */
const MAX_LATE_MILLIS = 8_000;

const WORDS = {
  conflict: /have diverged|has forked|history that conflicts|^The value of /,
  siblings: / as siblings/,
};

/** Names each conflict, and each sibling beyond the first of its key. */
const listDivergences = (run: Run): Record<keyof typeof WORDS, readonly string[]> => {
  const { protocol, world } = run;
  const servers = world.nodeIds.filter(isServerId).map((id) => world.node(id));
  const conflicts = compareReplicas(protocol, servers)?.conflicts ?? [];
  return {
    conflict: conflicts.map(({ position }) => `${position.kind} ${position.name}`),
    siblings: comparedServers(protocol, servers).flatMap(({ id }) => {
      const keys = storedCopiesAt(run, id).copies.flatMap(({ isVariable, place, state }) =>
        place.kind === 'key' && state === 'applied' && !isVariable ? place.key : [],
      );
      return keys.flatMap((key, index) => {
        const { length } = keys.slice(0, index).filter((each) => each === key);
        return length > 0 ? `${key} ${length}` : [];
      });
    }),
  };
};

/** Sees each frame's caption, which is null in a pause, and its Play caption if that is known. */
type Check = (run: Run, caption: string | null, playCaption?: PlayCaption) => void;

/** The caption at rest describes the state, and so may repeat what has been told in passing. */
const isAtRest = (run: Run, caption: string | null): boolean =>
  playCaptionsSince(run, null).some(({ stop, text }) => stop.ending && text === caption);

const watchDivergences = (kind: keyof typeof WORDS): Check => {
  let open: readonly string[] = [];
  let untold: readonly { readonly name: string; readonly atMicros: number }[] = [];
  let shown: string | null = null;
  let [arisen, tellings, lateMillis] = [0, 0, 0];
  return (run, caption, playCaption) => {
    const now = [...new Set(listDivergences(run)[kind])];
    const added = now.filter((name) => !open.includes(name));
    arisen += added.length;
    untold = [
      ...untold.filter(({ name }) => now.includes(name)),
      ...added.map((name) => ({ name, atMicros: run.nowMicros })),
    ];
    const isTelling = caption !== shown && WORDS[kind].test(caption ?? '');
    // Values also differ while a replica is only behind.
    if (
      isTelling &&
      !isAtRest(run, caption) &&
      now.length > 0 &&
      !/^(Earlier|The value of)/.test(caption ?? '')
    )
      tellings++;
    expect(tellings, `${kind} told again`).toBeLessThanOrEqual(arisen);
    const isGraver = (playCaption?.gravity ?? 0) > 1 || /split brain/i.test(caption ?? '');
    if (isTelling || caption === null) untold = [];
    // A violation of agreement is that conflict.
    const implied = playCaption?.stop.kind === 'violated' ? /^(decisions|log) / : /^decisions /;
    if (isGraver) untold = untold.filter(({ name }) => !implied.test(name));
    const isDue = untold.some(
      ({ atMicros }) => run.nowMicros > atMicros + 2 * usualMessageDelayOf(run.scenario),
    );
    const mayWait =
      isGraver || (caption !== shown && (playCaption?.stop.action || playCaption?.holdings));
    lateMillis = isDue && !mayWait ? lateMillis + FRAME_MILLIS : 0;
    expect(lateMillis, `${kind} not told`).toBeLessThanOrEqual(MAX_LATE_MILLIS);
    [open, shown] = [now, caption];
  };
};

const watchResults = (): Check => {
  const passed = new Set<string>();
  let shown: string | null = null;
  return (_, caption, playCaption) => {
    if (caption === null || caption === shown) return;
    const [, task] = /request to write (.*) succeeds\.$/.exec(shown ?? '') ?? [];
    shown = caption;
    if (playCaption === undefined) return;
    const { claim, gravity, request, stop } = playCaption;
    const isPlainSuccess =
      gravity === 0 &&
      claim?.result?.effect === 'done' &&
      !claim.result.isIncomplete &&
      // A protocol's own sentence adds how far the write has spread.
      claim.source === 'plain';
    if (
      task &&
      isPlainSuccess &&
      !stop.ending?.recap &&
      [...passed].at(-1) === `reply ${request?.id}`
    )
      expect(caption, 'success told again').not.toContain(task);
    const isReply = request !== undefined && stop.type === 'outcome' && stop.kind !== 'violated';
    if (!isReply && stop.kind !== 'discarded') return;
    const news = isReply ? `reply ${request.id}` : `${stop.event} ${caption}`;
    expect([...passed], 'passing news told again').not.toContain(news);
    passed.add(news);
  };
};

/** Returns a check for each frame: a conflict or siblings are told when they arise, and no passing news is told twice. */
export const createCaptionNoveltyCheck = (): Check => {
  const checks = [watchDivergences('conflict'), watchDivergences('siblings'), watchResults()];
  return (...frame) => {
    for (const check of checks) check(...frame);
  };
};
