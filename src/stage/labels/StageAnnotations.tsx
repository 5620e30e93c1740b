import { type CSSProperties, useLayoutEffect, useMemo } from 'react';
import { createPortal } from 'react-dom';
import type { StoreApi } from 'zustand';
import { useShallow } from 'zustand/react/shallow';
import { isWaitingForCaptions } from '../../narration/index.ts';
import { type SessionState, useSession } from '../../session/store.ts';
import { storyHighlightsAt } from '../../session/story/pointers.ts';
import { useIsNearQuestion } from '../../session/story/use-is-near-question.ts';
import { useIsQuestionOpen } from '../../session/story/use-is-question-open.ts';
import { type Callout, calloutFromNotes, calloutFromStory } from '../../session/view/callout.ts';
import { messageIdOf } from '../../sim/run/record.ts';
import { screenPart } from '../../ui/screen.tsx';
import type { ChipFlight } from '../chips/flights.ts';
import { InFlightValueChip } from '../chips/InFlightValueChip.tsx';
import { useChipFlights, useUpcomingChipFlights } from '../chips/use-chip-flights.ts';
import { usePlacedViolationLabel } from '../harm/use-placed-violation-label.ts';
import { ClocksAndLocks, useClockAndLockBoxes } from '../instruments/ClocksAndLocks.tsx';
import { type Box, boxesOverlap } from '../layout/geometry.ts';
import { laneShortOf } from '../links/partial-lanes.ts';
import type { MessageRouteLayout } from '../messages/message-track.ts';
import { LaggingReplicaTags, useLaggingTagBoxes } from '../nodes/LaggingReplicaTags.tsx';
import { drawnQuorumProof, isAtNarratedStop } from '../proof.ts';
import type { QuorumSurroundings } from '../quorums/place-quorums.ts';
import { QuorumCard, useQuorumCard } from '../quorums/QuorumCards.tsx';
import { QuorumIntersectionBadges, QuorumLabels, QuorumShapes } from '../quorums/QuorumShapes.tsx';
import { useQuorums } from '../quorums/use-quorums.ts';
import { placeYouTag, YouTag } from '../viewpoint/YouTag.tsx';
import { useIsLoadingVotes } from '../votes/use-vote-code.ts';
import { voteDrawingModuleOf } from '../votes/vote-code.ts';
import styles from './Marks.module.css';
import { Arrow, CalloutBox, LabelPill } from './Marks.tsx';
import { pillBox } from './pill-box.ts';
import { placeCallout } from './place-callout.ts';
import { useMessageLabels } from './use-message-labels.ts';
import { useRouteArrows } from './use-route-arrows.ts';

// Each server's glyph draws its own votes. The component is re-exported here so that it downloads with the annotations.
export { ServerVotes } from '../votes/ServerVotes.tsx';

const FaultyLinks = screenPart(async () => (await import('../links/FaultyLinks.tsx')).FaultyLinks);

interface StageAnnotationsProps extends QuorumSurroundings {
  readonly ways: MessageRouteLayout;
  /**
   * The boxes that message labels and the callout avoid. They leave out a partition's boundary, which labels may cross
   * but cards may not.
   */
  readonly labelObstacles: readonly Box[];
  /** The layer for arrows. Moving messages pass over the arrows and under the labels. */
  readonly arrowLayer: SVGGElement;
  /**
   * The layer for travelling chips (values that messages carry), tags and badges. It lies over the nodes, so that a
   * chip can land on a server and a selected disc's halo crosses no tag or badge.
   */
  readonly chipLayer: SVGGElement;
  readonly flightStore: StoreApi<readonly ChipFlight[]>;
  /** Receives the boxes of the stationary annotations, which the Crash button avoids. */
  readonly markStore: StoreApi<readonly Box[]>;
}

/**
 * Returns the callout (a short text that points at a node) to draw, or null. While a question is open, only a callout
 * written in the story is shown, because a generated one could give away the answer.
 */
const calloutOf = (state: SessionState, isAsking: boolean): Callout | null => {
  const { harm, run, mode, subject } = state;
  if (run === null || mode === 'scrubbing') return null;
  const stated = calloutFromStory(storyHighlightsAt(state));
  if (stated !== null || isAsking) return stated;
  const read = harm?.reads?.find(({ answer }) => answer);
  if (read?.answer) return { text: read.answer, node: read.server, peer: null };
  if (mode === 'playing') return null;
  if (isAtNarratedStop(state)) return subject.callout ? { ...subject.callout, peer: null } : null;
  return calloutFromNotes(run, subject.words ? subject.nodes : []);
};

/** Draws clocks, locks, tags, quorums, the callout, travelling chips and message labels clear of the nodes and of each other. */
const PlacedMarks = ({
  ways,
  labelObstacles,
  arrowLayer,
  chipLayer,
  flightStore,
  markStore,
  ...surroundings
}: StageAnnotationsProps) => {
  const { layout, links, texts } = surroundings;
  const isPlaying = useSession(({ mode }) => mode === 'playing');
  const isAsking = useIsQuestionOpen();
  const wanted = useSession(useShallow((state) => calloutOf(state, isAsking)));
  const isProof = useSession((state) => drawnQuorumProof(state) !== null);
  const hasChangedLinks = useSession(({ run }) => run !== null && run.world.linkChanges.length > 0);
  const instruments = useClockAndLockBoxes(layout, texts, links);
  const hidesReasons = useIsNearQuestion();
  const votes = useSession(
    (state) => voteDrawingModuleOf(state)?.placedVotesOf(state, layout, hidesReasons).boxes,
  );
  const ownServer = useSession(({ viewpoint }) => viewpoint?.server);
  const youTag = useMemo(() => placeYouTag(layout, ownServer), [layout, ownServer]);
  const beforeTags = useMemo(
    () => [...instruments.values(), ...(votes ?? []), ...(youTag ? [youTag] : [])],
    [instruments, votes, youTag],
  );
  const tags = useLaggingTagBoxes({
    ...surroundings,
    texts: useMemo(() => [...texts, ...beforeTags], [texts, beforeTags]),
  });
  const atServers = useMemo(() => [...beforeTags, ...tags.values()], [beforeTags, tags]);
  const around = {
    ...surroundings,
    texts: useMemo(() => [...texts, ...atServers], [texts, atServers]),
  };
  const quorums = useQuorums(around);
  const card = useQuorumCard(around, quorums.shapes !== null);
  const counted = useMemo(
    () => [
      ...atServers,
      ...[card, ...quorums.counts, ...quorums.labels, ...quorums.badges].flatMap(
        (each) => each?.box ?? [],
      ),
    ],
    [atServers, card, quorums],
  );
  const kept = useMemo(
    () => [...around.texts, ...[card, ...quorums.badges].flatMap((each) => each?.box ?? [])],
    [around.texts, card, quorums],
  );
  const harm = usePlacedViolationLabel({ ...surroundings, texts: kept }, counted, labelObstacles);
  const fixed = useMemo(() => (harm ? [...counted, ...harm.covered] : counted), [counted, harm]);
  const { callout, obstacles } = useMemo(() => {
    const taken = [...labelObstacles, ...fixed, ...(harm?.readLines ?? [])];
    const placed = wanted && placeCallout(wanted, layout, taken, links);
    // The labels of a route's hops avoid only the actual text, so they may use room that nodes reserve but do not fill.
    return { callout: placed, obstacles: [...texts, ...fixed, ...(placed ? [placed.box] : [])] };
  }, [wanted, layout, labelObstacles, fixed, harm, links, texts]);
  const standing = useMemo(() => (callout ? [...fixed, callout.box] : fixed), [fixed, callout]);
  useLayoutEffect(() => markStore.setState(standing, true), [markStore, standing]);
  const route = useRouteArrows(ways, obstacles, surroundings.boundaries);
  const marks = useMemo(
    () => [
      ...standing,
      ...route.flatMap(({ centre, text }) => (centre ? pillBox(centre, text) : [])),
    ],
    [standing, route],
  );
  const chipObstacles = useMemo(() => [...texts, ...marks], [texts, marks]);
  const { flights, covered } = useChipFlights(ways, chipObstacles);
  const upcoming = useUpcomingChipFlights(ways, chipObstacles);
  useLayoutEffect(
    () => flightStore.setState([...flights, ...upcoming], true),
    [flightStore, flights, upcoming],
  );
  const messageLabels = useMessageLabels(
    ways,
    useMemo(() => [...labelObstacles, ...marks, ...covered], [labelObstacles, marks, covered]),
    useMemo(() => [...texts, ...marks, ...covered], [texts, marks, covered]),
    flights,
  );
  // While a violation's label suppresses the traffic, keep only the chips that were sent before the violation. A chip
  // that is still in flight often explains the violation, but the messages that the violating step sent do not.
  const chips = [...flights, ...upcoming].filter(
    ({ message }) => !harm?.isQuiet || message.sentAtMicros < harm.props.harm.atMicros,
  );
  const labels = messageLabels.filter(
    ({ id }) => !harm?.isQuiet || chips.some(({ message }) => messageIdOf(message) === id),
  );
  const isClear = ({ box }: { readonly box: Box }): boolean =>
    !harm || !boxesOverlap(box, harm.props.box);
  const arrowStops = [...texts, ...quorums.badges.map(({ box }) => box)];
  return (
    <>
      {createPortal(
        <QuorumShapes shapes={quorums.shapes ?? []} isPlaying={isPlaying} />,
        arrowLayer,
      )}
      {hasChangedLinks &&
        createPortal(
          <FaultyLinks
            layout={layout}
            obstacles={[
              ...texts,
              ...marks,
              // During Play, a faulty link's label does not avoid the messages, so that it stays still as they pass.
              ...(isPlaying
                ? []
                : [
                    ...covered,
                    ...labels.flatMap(({ centre, text }) => (centre ? pillBox(centre, text) : [])),
                  ]),
            ]}
          />,
          arrowLayer,
        )}
      {createPortal(
        route.map(({ id, kind, lane }) => (
          <g key={id} className={styles['hop']} data-hop={kind}>
            <Arrow lane={lane} />
          </g>
        )),
        arrowLayer,
      )}
      {route.map(
        ({ id, kind, centre, text }) =>
          centre && (
            <g key={id} className={styles['hop']} data-hop={kind}>
              <LabelPill centre={centre} text={text} />
            </g>
          ),
      )}
      {createPortal(
        <g className={styles['labels']} data-playing={isPlaying}>
          {labels.map(({ id, colour, centre, lane }) => (
            // The cast is needed because CSSProperties does not allow a custom property.
            <g
              key={id}
              style={{ '--colour': colour } as CSSProperties}
              data-labelled={isProof || centre !== undefined}
              data-proof={isProof || undefined}
            >
              <Arrow lane={laneShortOf(lane, arrowStops)} />
            </g>
          ))}
        </g>,
        arrowLayer,
      )}
      {harm && <harm.code.ViolationUnderlay {...harm.props} />}
      {instruments.size > 0 && <ClocksAndLocks boxes={instruments} />}
      <QuorumLabels
        counts={quorums.counts.filter(isClear)}
        labels={quorums.labels.filter(isClear)}
      />
      {card !== null && <QuorumCard id={card.id} corner={card.corner} isBrief={card.isBrief} />}
      <g className={styles['labels']} data-playing={isPlaying}>
        {labels.map(
          ({ id, colour, centre, text }) =>
            centre && (
              <g key={id} style={{ color: colour }} data-label={id}>
                <LabelPill centre={centre} text={text} />
              </g>
            ),
        )}
      </g>
      {createPortal(
        <>
          <LaggingReplicaTags boxes={tags} />
          <QuorumIntersectionBadges badges={quorums.badges} />
          {chips.map((flight) => (
            <InFlightValueChip key={messageIdOf(flight.message)} {...flight} />
          ))}
          {harm && <harm.code.ViolationLabel {...harm.props} />}
          {youTag && <YouTag {...youTag} />}
        </>,
        chipLayer,
      )}
      {callout !== null && <CalloutBox {...callout} />}
    </>
  );
};

/**
 * Draws the stage's annotations. It draws nothing until the code for captions and votes has loaded, since that code
 * decides which quorums are shown.
 */
export const StageAnnotations = (props: StageAnnotationsProps) => {
  const awaitsVotes = useIsLoadingVotes();
  const lacksCaptions = useSession(({ run }) => run !== null && isWaitingForCaptions(run));
  return !awaitsVotes && !lacksCaptions && <PlacedMarks {...props} />;
};
