import { type LocalState, type LocalStep, Model } from '../../../hunt/explore/model.ts';
import { findValence } from '../../../hunt/explore/valence.ts';
import { milliseconds } from '../../../sim/data/time.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import { InvariantError } from '../../../sim/scenario/errors.ts';
import { compileStory } from '../compile-story.ts';
import {
  type Configuration,
  deliver,
  deliveryOrders,
  idOf,
  isLate,
  serverOf,
  voteOf,
} from './configuration.ts';
import {
  type FlpDelivery,
  type FlpGamePosition,
  MAX_ROUNDS,
  MAX_SEARCH_STATES,
  type ServerView,
  type ValencyVerdict,
} from './position.ts';

const STEPS_PER_ROUND = 2;
/** A step is narrated as what the server has, and what it does. */
const NOTES_PER_STEP = 2;
const MOVE_MILLIS = 10;
const OPENING = 'The servers start with 0, 1 and 1, and each sends its report to the other two.';

/** A chosen delivery, followed by those of any late messages. */
interface Turn {
  readonly delivered: readonly string[];
  readonly narration: string;
}

const formatStory = (turns: readonly Turn[]): string =>
  [
    `# Your schedule for Ben-Or without a coin (ends ${MOVE_MILLIS * (turns.length + 1)} ms)`,
    'on randomised-consensus',
    'with nodes 3, disks 0 ms, probeInterval 10 s',
    'without toss',
    `0 ms hold, fire begin of n1, fire begin of n2, fire begin of n3 "${OPENING}"`,
    ...turns.map(
      ({ delivered, narration }, index) =>
        `${MOVE_MILLIS * (index + 1)} ms deliver ${delivered.join(', deliver ')} ${JSON.stringify(narration)}`,
    ),
  ].join('\n');

const narrate = (model: Model, message: number, { records }: LocalStep, late: number): string => {
  const { from, to } = model.messageAt(message);
  const notes = records.flatMap(({ effects }) =>
    effects.flatMap((effect) => (effect.kind === 'note' && effect.text !== '' ? effect.text : [])),
  );
  const main =
    notes.slice(-NOTES_PER_STEP).join(', so it ') ||
    `stores the early ${voteOf(model, message).type} from ${from}`;
  const ignored =
    late === 1 ? 'One late message arrives and is' : `${late} late messages arrive and are`;
  const subject =
    notes.length > NOTES_PER_STEP
      ? `With its stored messages, ${to} finishes ${notes.length / NOTES_PER_STEP} steps. In the last, it`
      : to;
  return `${subject} ${main}.${late === 0 ? '' : ` ${ignored} ignored.`}`;
};

/** Plays a schedule. Late messages are delivered at once, so that none is withheld forever. */
const play = (model: Model, schedule: readonly string[]) => {
  let configuration: Configuration = {
    locals: model.first,
    messages: model.underWay.map((message) => model.numberOf(message)),
  };
  const turns: Turn[] = [];
  for (const id of schedule) {
    const message = configuration.messages.find((each) => idOf(model, each) === id);
    if (message === undefined) throw new InvariantError(`${id} is not in flight.`);
    const { next, step } = deliver(model, configuration, message);
    const late = next.messages.filter((each) => isLate(model, next.locals, each));
    configuration = late.reduce((before, each) => deliver(model, before, each).next, next);
    turns.push({
      delivered: [message, ...late].map((each) => idOf(model, each)),
      narration: narrate(model, message, step, late.length),
    });
  }
  return { configuration, turns };
};

const createMarker = (model: Model) => {
  const spaceFrom = deliveryOrders(model);
  const decisionOf = (step: number) => serverOf(model.steps[step]?.to).decision;
  const deliveredBy = (step: number): readonly string[] => {
    const move = model.steps[step]?.move;
    return move?.kind === 'deliver' ? [idOf(model, move.message)] : [];
  };
  return (from: Configuration) => {
    const [decision = null] = from.locals.flatMap(
      (local) => serverOf(model.locals[local]).decision ?? [],
    );
    if (decision !== null)
      return { mark: `${decision}-valent` as const, decision, states: 0, paths: [] };
    const { kind, states, witnesses } = findValence(spaceFrom(from), decisionOf, MAX_SEARCH_STATES);
    const paths = [...witnesses.keys()]
      .sort()
      .map((value) => ({ value, moves: witnesses.get(value)?.flatMap(deliveredBy) ?? [] }));
    const mark: ValencyVerdict = kind === 'univalent' ? `${paths[0]?.value}-valent` : kind;
    return { mark, decision, states, paths };
  };
};

const viewServer = (protocol: Protocol, local: LocalState | undefined): ServerView => {
  const { self, conclusions, votes, decision } = serverOf(local);
  const pending = [...votes.values()].flat().filter(({ step }) => step >= conclusions.length);
  const phaseOf = (step: number): string => (step % STEPS_PER_ROUND === 0 ? 'report' : 'proposal');
  const round = Math.floor(conclusions.length / STEPS_PER_ROUND) + 1;
  return {
    id: self.id,
    value: (local?.state && protocol.describeNode(local.state).value) ?? '',
    activity: decision === null ? `Round ${round}` : 'Finished',
    votes: (decision === null ? pending : []).map(
      ({ sender, step, value }) =>
        `${sender === self.id ? 'own' : `${sender}’s`} ${phaseOf(step)} “${value}”`,
    ),
  };
};

const analyse = (
  protocol: Protocol,
  model: Model,
  markOf: ReturnType<typeof createMarker>,
  schedule: readonly string[],
): FlpGamePosition => {
  const { configuration, turns } = play(model, schedule);
  const { mark, decision, states, paths } = markOf(configuration);
  const locals = configuration.locals.map((local) => model.locals[local]);
  const steps = locals.map((local) => serverOf(local).conclusions.length);
  const rounds = Math.floor(Math.min(...steps) / STEPS_PER_ROUND);
  const viewDelivery = (message: number): FlpDelivery => {
    const { from, to } = model.messageAt(message);
    const { round, step, type, value } = voteOf(model, message);
    return {
      id: idOf(model, message),
      from,
      to,
      round,
      label: `${type} “${value}”`,
      isEarly: step !== steps[model.nodeIds.indexOf(to)],
      mark: markOf(deliver(model, configuration, message).next).mark,
    };
  };
  return {
    schedule,
    servers: locals.map((local) => viewServer(protocol, local)),
    deliveries:
      decision === null && rounds < MAX_ROUNDS ? configuration.messages.map(viewDelivery) : [],
    mark,
    searchedStates: states,
    decision,
    rounds,
    delivered: turns.flatMap(({ delivered }) => delivered).length,
    narration: turns.at(-1)?.narration ?? OPENING,
    story: formatStory(turns),
    atMicros: milliseconds(MOVE_MILLIS * turns.length),
    witnesses: paths.map(({ value, moves }) => ({
      decision: value,
      story: formatStory(play(model, [...schedule, ...moves]).turns),
    })),
  };
};

/**
 * Returns a function that plays a schedule on Ben-Or's algorithm without its coin, and marks the result and
 * every next move. Its calls share one model, because successive searches repeat most of their steps.
 */
export const createAnalyser = async (): Promise<
  (schedule: readonly string[]) => FlpGamePosition
> => {
  const { protocol, scenario } = await compileStory(formatStory([]));
  const model = new Model(protocol, scenario);
  const markOf = createMarker(model);
  return (schedule) => analyse(protocol, model, markOf, schedule);
};
