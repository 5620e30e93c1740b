import { stopsOf } from '../../scenario/stories/story-stops.ts';
import type { LibraryScenario } from '../../sim/protocol/parts/teaching.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { pageSession } from '../store.ts';
import { storyHighlightsAt } from '../story/pointers.ts';
import { storyNavigation } from '../story/story.ts';
import { firstStopMicros, storyPositionOf } from '../story/story-state.ts';
import { type CheckedStoryClaim, checkClaimsInText } from './story-claims.ts';

/** What a reader saw at one stop of a story. */
interface Visit {
  readonly index: number;
  readonly text: string;
  readonly claims: readonly CheckedStoryClaim[];
  readonly picture: string;
}

/** What a reader saw while pressing Next to the end of a story, and then Back once for each stop. */
export interface StoryWalk {
  readonly id: string;
  readonly stopCount: number;
  readonly forward: readonly Visit[];
  /** The index of each written stop that Back reaches. */
  readonly backward: readonly number[];
  /** The time and caption before the first press and after each one. */
  readonly views: readonly string[];
  /** The scenario at the end, which includes the awaited actions. */
  readonly scenario: Scenario;
}

const FRAME_MILLIS = 50;

/** Returns everything that distinguishes one moment from another on the stage. */
const pictureOf = ({ protocol, operations, world }: Run): string =>
  JSON.stringify([
    world.nodeIds.map((id) => {
      const { kind, state, status } = world.node(id);
      return kind === 'client' ? status : [status, protocol.describeNode(state)];
    }),
    operations.map(({ outcome }) => outcome),
    world.messages().length,
    world.cutLinks(),
    storyHighlightsAt(pageSession.store.getState()),
  ]);

const viewOf = (run: Run): string => {
  const position = storyPositionOf(run);
  const caption = position?.isOver === false ? position.stops[position.index]?.text : 'the end';
  return `${run.nowMicros} µs, ${run.eventCount} events: ${caption}`;
};

/** Plays to the next stop, performing any awaited action. */
const pressNext = (): void => {
  storyNavigation.next();
  for (let frames = 0; pageSession.store.getState().mode === 'playing'; frames++) {
    if (frames > 1_000_000) throw new Error('The player never rests.');
    pageSession.frame(FRAME_MILLIS);
  }
};

/** Walks through a story in the page's session. Throws if Next does not reach the end. */
export const walkStory = (protocol: Protocol, { id, scenario }: LibraryScenario): StoryWalk => {
  const { theRun } = pageSession.playback;
  const stopCount = stopsOf(scenario.captions).length;
  // A copy has none of the commentary that an earlier test has cached.
  pageSession.open(protocol, { ...scenario }, firstStopMicros(scenario) ?? 0, {
    isPausePressed: true,
  });
  const forward: Visit[] = [];
  const views = [viewOf(theRun())];
  for (let at = storyPositionOf(theRun()); at?.isOver === false; at = storyPositionOf(theRun())) {
    if (views.length > 3 * stopCount + theRun().broken.length)
      throw new Error(`Next does not reach the end of ${id}.`);
    if (at.isAtStop) {
      const { index } = at;
      const text = at.stops[index]?.text ?? '';
      forward.push({
        index,
        text,
        claims: checkClaimsInText(theRun(), text),
        picture: pictureOf(theRun()),
      });
    }
    pressNext();
    views.push(viewOf(theRun()));
  }
  const finished = theRun().scenario;
  const backward = Array.from({ length: stopCount }, () => {
    const isAtViolation = (): boolean =>
      !storyPositionOf(theRun())?.isAtStop &&
      theRun().broken.some(({ atMicros }) => atMicros === theRun().nowMicros);
    do {
      storyNavigation.back();
      views.push(viewOf(theRun()));
    } while (isAtViolation() && views.at(-1) !== views.at(-2));
    return storyPositionOf(theRun())?.index ?? -1;
  });
  return { id, stopCount, forward, backward, views, scenario: finished };
};
