import { SNAPSHOT } from '../../../kit/copies/holdings.ts';
import { figureInput } from '../../../kit/figures/input.ts';
import { EXPECTED_COPIES } from '../../../protocols/testing/copies/expected-copies.ts';
import { isUndrawn } from '../../../protocols/testing/copies/undrawn-values.ts';
import { isServerId } from '../../../sim/data/identifiers.ts';
import { isSameValue } from '../../../sim/data/same-value.ts';
import type { Copy, Holdings, Place } from '../../../sim/protocol/copies.ts';
import type { FigureBox } from '../../../sim/protocol/figure.ts';
import type { Figures } from '../../../sim/protocol/parts/presentation.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import type { MessageInFlight, NodeState } from '../../../sim/run/record.ts';
import type { Run } from '../../../sim/run/run.ts';
import { copiesInFlight, storedCopiesAt, storedCopiesOf } from '../copies.ts';
import { randomWalkWithUniqueValues, uniqueValuesIn } from './marked-walk.ts';

/** The slots of commands that have no position yet. Their values are followed, but they have no index to check. */
const UNORDERED = ['waiting', 'mempool', 'not ordered'];

const nameOf = (place: Place): string => {
  if (place.kind === 'index') return `${place.index}`;
  return place.kind === 'key' ? place.key : place.name;
};

const allCopies = ({ copies, logs = [] }: Holdings): readonly Copy[] => [
  ...copies.filter(({ place }) => place.kind !== 'index'),
  ...logs.flatMap(({ copyAt, length }) =>
    Array.from({ length }, (_, offset) => copyAt(offset + 1) ?? []).flat(),
  ),
];

/** Compares the unique values in the named parts of a state, disk or message with those in its copies. */
function* checkValues(
  { id }: Protocol,
  parts: object,
  copies: readonly Copy[],
  where: string,
): Generator<string> {
  const drawn = uniqueValuesIn(copies);
  const hasSnapshot = copies.some((copy) => copy.id === SNAPSHOT);
  if (drawn.some((mark) => !uniqueValuesIn(parts).includes(mark)))
    yield `a chip has a value that is not in the ${where}`;
  for (const [name, part] of Object.entries(parts))
    if (
      !isUndrawn(id, name, hasSnapshot) &&
      uniqueValuesIn(part).some((mark) => !drawn.includes(mark))
    )
      yield `${name} in the ${where} has a value without a chip`;
}

function* checkState(protocol: Protocol, state: NodeState): Generator<string> {
  const copies = allCopies(storedCopiesOf(protocol, state));
  yield* checkValues(protocol, state.context as object, copies, 'state');
  const expected = EXPECTED_COPIES[protocol.id]?.(state).map((each) => each.join(' '));
  if (expected === undefined) return;
  const lineOf = (copy: Copy): string => [nameOf(copy.place), copy.state, copy.value].join(' ');
  const lines = new Set(copies.map(lineOf));
  // Where the raw state gives a variable's value, its slot may show no other.
  const variables = new Set(
    copies.flatMap((copy) =>
      copy.isVariable && expected.includes(lineOf(copy)) ? nameOf(copy.place) : [],
    ),
  );
  for (const line of expected) if (!lines.has(line)) yield `no chip for ${line}`;
  for (const copy of copies)
    if (
      (!copy.isVariable || (copy.place.kind === 'slot' && variables.has(copy.place.name))) &&
      copy.id !== SNAPSHOT &&
      !UNORDERED.includes(nameOf(copy.place)) &&
      !expected.includes(lineOf(copy))
    )
      yield `no variable for ${lineOf(copy)}`;
}

/** A value that a message brings keeps its ID, and an entry also its index and colour. */
function* checkLanding(
  run: Run,
  sent: MessageInFlight,
  before: NodeState,
  after: NodeState,
): Generator<string> {
  // A new leader proposes a reported value again, in the colour of its own ballot.
  if (sent.message.type === 'promise') return;
  const had = uniqueValuesIn(before.context);
  const carried = copiesInFlight(run, sent);
  for (const copy of carried) {
    const [mark, other] = uniqueValuesIn(copy);
    if (mark === undefined || other !== undefined || had.includes(mark)) continue;
    const landed = storedCopiesOf(run.protocol, after).copies.filter(({ value }) => value === mark);
    // A message may bring one write in the blocks of two forks, of which the receiver follows one.
    const forks = carried.filter(
      (each) => each === copy || (each.id === copy.id && each.version !== copy.version),
    );
    const matches = (own: Copy): boolean =>
      (own.id === copy.id || own.contains?.includes(copy.id) === true) &&
      (copy.place.kind !== 'index' ||
        own.place.kind !== 'index' ||
        forks.some(({ colour, place }) => isSameValue([own.place, own.colour], [place, colour])));
    if (landed.length > 0 && !landed.some(matches))
      yield `${copy.id} of ${sent.message.type} lands as another chip`;
  }
}

function* checkColours(run: Run, figures: Figures): Generator<string> {
  const input = figureInput(run);
  const copies = input.nodes.flatMap(({ state }) => storedCopiesOf(run.protocol, state).copies);
  const boxes = figures(input)
    .flatMap(({ diagrams }) => diagrams)
    .flatMap((diagram): readonly (FigureBox | null)[] => {
      if (diagram.kind === 'graph') return diagram.vertices;
      return diagram.kind === 'grid' ? diagram.rows.flatMap(({ cells }) => cells) : [];
    });
  for (const box of boxes) {
    if (typeof box?.colour !== 'object') continue;
    const chips = copies.filter(
      ({ label, place }) => label === box.text && !UNORDERED.includes(nameOf(place)),
    );
    if (chips.length > 0 && !chips.some(({ colour }) => isSameValue(colour, box.colour)))
      yield `${box.text} has another colour in the figure`;
  }
}

/** Takes a random walk, and yields each way in which its copies differ from its states, disks, messages and figures. */
export function* findCopyErrors(
  protocol: Protocol,
  seed: number,
  figures?: Figures,
): Generator<string> {
  let checked = 0;
  for (const run of randomWalkWithUniqueValues(protocol, seed)) {
    for (; checked < run.eventCount; checked++) {
      const record = run.records.at(checked);
      if (record === undefined) continue;
      const { before, after, node } = record;
      for (const sent of record.sent)
        yield* checkValues(
          protocol,
          { [`${sent.message.type} message`]: sent.message },
          copiesInFlight(run, sent),
          'network',
        );
      if (after === null || after === before || !isServerId(node ?? '')) continue;
      yield* checkState(protocol, after);
      if (record.kind === 'deliver' && before)
        yield* checkLanding(run, record.message, before, after);
    }
    for (const id of run.world.nodeIds.filter(isServerId)) {
      const { durable, status } = run.world.node(id);
      if (status === 'down')
        yield* checkValues(protocol, durable ?? {}, allCopies(storedCopiesAt(run, id)), 'disk');
    }
    if (figures) yield* checkColours(run, figures);
  }
}
