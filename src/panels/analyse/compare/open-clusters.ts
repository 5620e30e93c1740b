import { setUpQuietRun } from '../../../compare/runs/quiet.ts';
import { setUpColumn } from '../../../compare/runs/setup.ts';
import { userActionsIn, withUserActions } from '../../../compare/runs/user-actions.ts';
import type { ComparisonView } from '../../../compare/table/address.ts';
import { titleOf } from '../../../compare/table/heading.ts';
import { textbookTitleOf } from '../../../compare/table/replication.ts';
import { nextDefaultWrite } from '../../../narration/cluster.ts';
import { type CounterpartServerMap, counterpartNodeOf } from '../../../narration/pairs.ts';
import { loadProtocol } from '../../../protocols/index.ts';
import { repeatActionsInOtherSession } from '../../../session/actions/mirror-actions.ts';
import {
  type MultiClusterSteps,
  planStepsForBusyClusters,
  planStepsForIdleClusters,
} from '../../../session/comparison/cluster-steps.ts';
import { findNumberedStep } from '../../../session/comparison/numbered-steps.ts';
import { orderServersForScene } from '../../../session/comparison/order-servers.ts';
import {
  type ComparisonPlayer,
  createComparisonPlayer,
  openComparisonSide,
} from '../../../session/comparison/player.ts';
import { presimulateRun } from '../../../session/comparison/record-run.ts';
import { isStepAt } from '../../../session/comparison/steps.ts';
import { createSession, type Session } from '../../../session/store.ts';
import { mirrorChoicesToOtherCluster } from '../../../session/view/share-choices.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import { type Micros, seconds } from '../../../sim/data/time.ts';
import { InvariantError } from '../../../sim/scenario/errors.ts';
import type { Intervention } from '../../../sim/scenario/intervention.ts';

/** How long a run is simulated after its last action. */
const AFTERMATH_MICROS = seconds(2);

/** A comparison's state. After the user has acted, `actedAtMicros` has the time of that action in each cluster. */
export interface ComparedClustersState extends ComparisonView {
  readonly actedAtMicros?: readonly Micros[];
}

/** One story, ready to be played on several clusters. */
export interface ComparedClusters extends Pick<MultiClusterSteps, 'results'> {
  readonly player: ComparisonPlayer;
  /** Returns the page's state with the step shown, for a link. */
  readonly viewNow: () => ComparisonView;
  /** The session that the toolbar and the keyboard act on. An action in any cluster is repeated in all the others. */
  readonly main: Session;
  /** For each cluster, its servers in the order of their positions on the stage. */
  readonly seatings: readonly (readonly NodeId[])[];
}

/**
 * Opens a cluster for each protocol of a valid comparison. If the view has a time (`atMicros`), the clusters show the
 * runs that the results table measured under a busy workload. Otherwise they show quiet runs.
 * @param onAction receives the views before and after an action of the user, which is repeated in every cluster
 */
export const openComparedClusters = async (
  view: ComparedClustersState,
  onAction: (before: ComparisonView, after: ComparedClustersState) => void,
  signal?: AbortSignal,
): Promise<ComparedClusters> => {
  const { actedAtMicros, shownMicros, showsResults, step, ...shown } = view;
  const { atMicros, byHand, order, seed } = shown;
  const columns = await Promise.all(
    order.contenders.map(async (comparedProtocol, side) => {
      const { protocol, scenario, story } = await (atMicros === null ? setUpQuietRun : setUpColumn)(
        order,
        comparedProtocol,
        loadProtocol,
      );
      const played = withUserActions(
        { ...scenario, seed },
        byHand[side] ?? { clients: [], script: [] },
      );
      const lastMicros = Math.max(atMicros ?? 0, played.script.at(-1)?.atMicros ?? 0);
      const untilMicros = Math.min(
        played.untilMicros,
        Math.max(story.endsAtMicros, lastMicros + AFTERMATH_MICROS),
      );
      const { run } = await presimulateRun(protocol, played, untilMicros, signal);
      return {
        run,
        scenario,
        seating: orderServersForScene(protocol, { ...scenario, seed }, story.faultAtMicros),
        hasFault: story.faultAtMicros !== null,
        title: textbookTitleOf(comparedProtocol) ?? titleOf(protocol, comparedProtocol),
      };
    }),
  );
  const runs = columns.map(({ run }) => run);
  const linkedMicros =
    atMicros === null ? null : Math.min(atMicros, ...runs.map(({ nowMicros }) => nowMicros));
  const hasFault = columns.some((column) => column.hasFault);
  const times =
    shownMicros?.map((micros, side) => Math.min(micros, runs[side]?.nowMicros ?? 0)) ??
    (step === undefined ? undefined : await findNumberedStep(runs, step, hasFault, linkedMicros));
  const { results, ...stepped } = await (linkedMicros === null
    ? planStepsForIdleClusters(
        runs,
        columns.map(({ scenario }) => scenario.script),
        hasFault,
        times,
      )
    : planStepsForBusyClusters(runs, linkedMicros, times));

  const viewNow = (): ComparisonView => ({
    ...shown,
    shownMicros: runs.map(
      (_, side) => player.steps[player.store.getState().index]?.[side]?.atMicros ?? 0,
    ),
  });
  const seatings = columns.map(({ seating }) => seating);
  /**
   * Maps each server of one cluster to the server in the same position in another. If that cluster is smaller, an extra
   * server maps to an ID beyond its last, which no server has.
   */
  const mapOf = (from: number, to: number): CounterpartServerMap =>
    new Map(seatings[from]?.map((id, index) => [id, seatings[to]?.[index] ?? `n${index + 1}`]));
  let isMirroring = false;
  const mirror = (applied: readonly Intervention[], source: Session, from: number): void => {
    if (isMirroring) return;
    isMirroring = true;
    try {
      for (const [to, member] of members.entries())
        if (member !== source)
          repeatActionsInOtherSession(applied, source.playback.theRun(), member, mapOf(from, to));
    } finally {
      isMirroring = false;
    }
    const changed = members.map(({ playback }) => playback.theRun());
    onAction(viewNow(), {
      ...shown,
      byHand: columns.map(({ scenario }, side) =>
        userActionsIn(scenario, changed[side]?.scenario ?? scenario),
      ),
      actedAtMicros: changed.map(({ nowMicros }) => nowMicros),
    });
  };
  const sides = columns.map(({ run, title }, side) => {
    const member: Session = {
      ...createSession({ onIntervene: (applied) => mirror(applied, member, side) }),
      toggle: () => player.toggle(),
    };
    return openComparisonSide(title, run, member);
  });
  const members = sides.map(({ session }) => session);
  // The toolbar acts on the first cluster whose write is a plain put. Every protocol can repeat a put, but not every
  // protocol can repeat a transaction.
  const mainSide = Math.max(
    0,
    runs.findIndex((run) => nextDefaultWrite(run)?.kind === 'put'),
  );
  const main = members[mainSide];
  if (main === undefined) throw new InvariantError('A comparison needs a protocol.');
  for (const [side, member] of members.entries()) {
    mirrorChoicesToOtherCluster(main, member, (id) => counterpartNodeOf(mapOf(mainSide, side), id));
    mirrorChoicesToOtherCluster(member, main, (id) => counterpartNodeOf(mapOf(side, mainSide), id));
  }
  const player: ComparisonPlayer = createComparisonPlayer({ sides, ...stepped });
  const reached = stepped.steps.findIndex((stops) =>
    times
      ? isStepAt(stops, times)
      : stops.every((stop, side) => stop.atMicros >= (actedAtMicros?.[side] ?? linkedMicros ?? 0)),
  );
  player.jumpTo(showsResults ? stepped.steps.length : reached);
  return {
    player,
    results,
    viewNow,
    main,
    seatings,
  };
};
