import { CourseError } from '../../course/course.ts';
import { loadGuide } from '../../narration/index.ts';
import {
  type ActionRow,
  compareActions,
  isFinished,
  listActions,
  loadPair,
  nameClusters,
  tourOf,
  withRepair,
} from '../../narration/pairs.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { readPairedView } from '../../scenario/links/paired-view.ts';
import { readView } from '../../scenario/links/view.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { Run } from '../../sim/run/run.ts';
import { openComparison } from '../comparison/open-comparison.ts';
import type { Moment } from '../state.ts';
import type { Session } from '../store.ts';
import { playToLastStop } from '../two-clusters/open-pair-link.ts';
import { captionOfPair, writtenCaption } from '../two-clusters/pair-view.ts';
import { findWaitRow } from '../two-clusters/share-wait.ts';
import { resolveRun, type Still } from './last-run.ts';
import { openStill } from './open-still.ts';
import { divideSteps } from './printed-steps.ts';

/** One of two clusters. */
export interface StillSide extends Still {
  readonly title: string;
  readonly seating?: readonly NodeId[];
}

/** Two clusters at the end of their item. */
export interface LastClusters {
  readonly kind: 'clusters';
  readonly caption: string;
  readonly sides: readonly StillSide[];
  /** The captions of a prepared pair that ask, each with those that lead to it and with the clusters at that time. */
  readonly questions: readonly {
    readonly text: string;
    readonly steps: readonly string[];
    readonly sides: readonly StillSide[];
  }[];
  /** The captions between its last question and its last caption. */
  readonly steps: readonly string[];
  /** A pair's table. */
  readonly rows: readonly ActionRow[];
  /** The row whose waits are open. */
  readonly waitRow?: ActionRow | undefined;
}

/** Plays a pair to its item's end, or else through its repair to its conclusion. */
export const loadLastPair = async (address: string, signal: AbortSignal): Promise<LastClusters> => {
  const loaded = await loadPair(address, loadProtocol);
  if (loaded.kind === 'problem') throw new CourseError(loaded.problem.sentence);
  const { position, protocol } = loaded;
  const { end: saved, tab } = readView(address);
  const end = saved && saved.atMicros <= loaded.scenario.untilMicros ? saved : undefined;
  const partner = end ? loaded.partner : withRepair(loaded.partner);
  await Promise.all([protocol, partner.protocol].map(loadGuide));
  const { atMicros, eventCount } =
    end ??
    playToLastStop(
      partner,
      [Run.start(protocol, partner.basis), Run.start(partner.protocol, partner.scenario)],
      position,
    );
  const openBoth = (moment: Moment) =>
    Promise.all([
      openStill(protocol, { ...moment, scenario: partner.basis }, { tab }, signal),
      openStill(
        partner.protocol,
        { ...moment, eventCount: null, scenario: partner.scenario },
        {},
        signal,
      ),
    ]);
  const [first, second] = await openBoth({ atMicros, eventCount });
  const run = first.playback.theRun();
  const runs = [run, second.playback.theRun()];
  const rows = compareActions(runs.map((each) => listActions(each)));
  const names = nameClusters(run, partner);
  const tour = tourOf(partner);
  const written = isFinished(tour, atMicros)
    ? tour?.conclusion
    : writtenCaption(tour, atMicros, false);
  const waitRow = findWaitRow(rows, run, 0, first.store.getState().sideView);
  const bare = { caption: '', subject: undefined };
  const sidesOf = (left: Session, right: Session): readonly StillSide[] => [
    { ...bare, title: names[0].title, view: left },
    { ...bare, title: names[1].title, view: right, seating: partner.opposite },
  ];
  const { questions, rest } = divideSteps(
    tour?.stops.filter(({ text }) => text !== written) ?? [],
    position.atMicros,
    atMicros,
    ({ text }) => text.endsWith('?'),
  );
  return {
    kind: 'clusters',
    caption: written ?? captionOfPair(runs, waitRow ? [waitRow] : rows, names, false),
    sides: sidesOf(first, second),
    questions: await Promise.all(
      questions.map(async ({ steps, stop }) => ({
        text: stop.text,
        steps,
        sides: sidesOf(...(await openBoth({ atMicros: stop.atMicros, eventCount: null }))),
      })),
    ),
    steps: rest,
    rows,
    waitRow,
  };
};

/** Plays two runs of one protocol to the last step of their comparison. */
export const loadLastBranches = async (
  address: string,
  signal: AbortSignal,
): Promise<LastClusters> => {
  const { position, protocol, tree } = await resolveRun(address);
  const [one, other] =
    tree?.branches.map(({ name, scenario }) => ({ label: name, scenario })) ?? [];
  if (!one || !other) throw new CourseError('This link does not hold two runs.');
  const { player, summary } = await openComparison(
    {
      protocol,
      title: '',
      about: '',
      sides: [one, other],
      untilMicros: position.atMicros,
      view: readPairedView(address),
    },
    signal,
  );
  if (player === null) throw new CourseError(summary);
  player.jumpTo(player.steps.length);
  const sides = player.sides.map(({ label, session }, side) => {
    const { subject, text = '' } = player.steps.at(-1)?.[side] ?? {};
    return { title: label, view: session, caption: text, subject };
  });
  return { kind: 'clusters', caption: summary, sides, questions: [], steps: [], rows: [] };
};
