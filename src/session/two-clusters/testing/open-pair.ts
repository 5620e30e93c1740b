import {
  buildPairActionTable,
  type ComparableDesign,
  captionForPairRows,
  listActionsWithResults,
  nameClusters,
} from '../../../narration/pairs.ts';
import { loadProtocol } from '../../../protocols/index.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { secondClusterOf } from '../../branches/branches.ts';
import { openFreePlay } from '../../testing/open-free-play.ts';
import { setSecondCluster } from '../choose-second-cluster.ts';
import { createSecondSession, linkSessions } from '../link-sessions.ts';
import { nextResultMicros } from '../steps.ts';
import { suggestForPair } from '../suggestions.ts';

/** Opens a protocol's free play, ready for a second cluster. */
export const openFreePlayForPair = async (id: string, settings: Partial<Scenario> = {}) => {
  const protocol = await loadProtocol(id);
  if (protocol === null) throw new Error(`There is no protocol ${id}.`);
  const { session: first } = await openFreePlay(protocol, undefined, settings);
  const second = createSecondSession(first);
  linkSessions(first, second);
  const runs = () => [first.playback.theRun(), second.playback.theRun()] as const;
  const rows = () => buildPairActionTable(runs().map((run) => listActionsWithResults(run)));
  const settle = (): void => {
    while (
      first.playback.isDriven() ||
      [first, second].some(({ store }) => store.getState().pendingSeek)
    )
      first.frame(100);
  };
  return {
    first,
    second,
    runs,
    rows,
    settle,
    caption: () => captionForPairRows(rows(), nameClusters(...runs()), runs()),
    async compare(other: string, parameters: ComparableDesign['parameters'] = {}): Promise<void> {
      await setSecondCluster(first, { protocol: other, parameters, title: other });
      settle();
    },
    /** Takes the suggested action, goes to its results as the page does, and returns its label. */
    follow(): string {
      const { opposite = [] } = secondClusterOf(first.treeNow()) ?? {};
      const { label, take } = suggestForPair({ runs: runs(), rows: rows(), opposite });
      take(first);
      settle();
      for (let next = nextResultMicros(runs()); next !== null; next = nextResultMicros(runs())) {
        first.seekTo(next);
        settle();
      }
      return label;
    },
    wait(millis: number): void {
      settle();
      first.seekTo(first.playback.theRun().nowMicros + millis * 1_000);
      settle();
    },
  };
};

export type TestPair = Awaited<ReturnType<typeof openFreePlayForPair>>;
