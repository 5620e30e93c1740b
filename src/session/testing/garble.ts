import { mapValues } from 'es-toolkit/object';
import { Note } from '../../kit/node/note.ts';
import type { Conclusion, Phase, Phases } from '../../sim/protocol/phases.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';

/** Replaces each letter and digit by two others. Different texts stay different, but no word, name or length survives. */
const garble = (text: string): string =>
  text.replace(/[a-z\d]/gi, (each) => `q${String.fromCharCode(0x400 + each.charCodeAt(0))}`);

const DISPLAYED =
  /^(?:title|shortTitle|subtitle|brief|summary|label|longLabel|text|claim|explanation|role|belief|noun|question|answer|scene|prompt|epochWord|contactRole)$/;

/** Garbles an object's own display strings. */
const words = <Item extends object | null | undefined>(item: Item): Item =>
  item && {
    ...item,
    ...Object.fromEntries(
      Object.entries(item).flatMap(([key, value]) =>
        typeof value === 'string' && DISPLAYED.test(key) ? [[key, garble(value)]] : [],
      ),
    ),
  };

const concluding =
  <Input extends readonly unknown[], Result extends Conclusion | null>(
    conclude: (...input: Input) => Result,
  ) =>
  (...input: Input): Result =>
    words(conclude(...input));

const garblePhases = ({ condition, fate, stops, ...rest }: Phases<never>): Phases<never> => ({
  ...rest,
  ...(fate && { fate: concluding(fate) }),
  ...(condition && { condition: concluding(condition) }),
  ...(stops && {
    stops: mapValues(
      stops,
      (phase): Phase<never> => ({
        ...phase,
        text: (step) => words({ text: phase.text(step) }).text,
      }),
    ),
  }),
});

const garbleStory = <Entry extends { readonly scenario: Scenario }>(entry: Entry): Entry => ({
  ...words(entry),
  scenario: words(entry.scenario),
});

/** Runs a task while the words of all notes are nonsense. Handlers create notes, so a protocol's members cannot do this. */
export const withGarbledNotes = async <Result>(task: () => Promise<Result>): Promise<Result> => {
  const original = Object.getOwnPropertyDescriptors(Note.prototype);
  for (const name of ['text', 'label', 'values', 'callout'] as const)
    Object.defineProperty(Note.prototype, name, {
      get() {
        const text = original[name].get?.call(this);
        return text && garble(text);
      },
    });
  try {
    return await task();
  } finally {
    Object.defineProperties(Note.prototype, original);
  }
};

/** Returns a protocol that behaves the same, but whose titles, labels, roles and sentences are nonsense. */
export const garbleProtocol = (protocol: Protocol): Protocol => {
  const { freePlay, loadFigure, phases, roles, ruleScenarios, whyNot } = protocol;
  const load = freePlay?.loadExperiments;
  return {
    ...words(protocol),
    scenarios: protocol.scenarios.map(garbleStory),
    ...(ruleScenarios && { ruleScenarios: () => ruleScenarios().map(garbleStory) }),
    ...(loadFigure && {
      loadFigure: async () => {
        const loaded = await loadFigure();
        return { ...loaded, figures: (input) => loaded.figures(input).map(words) };
      },
    }),
    monitors: protocol.monitors.map(words),
    parameters: protocol.parameters.map(words),
    rules: protocol.rules.map(words),
    roles: {
      names: mapValues(roles?.names ?? {}, garble),
      ordinary: (roles?.ordinary ?? []).map(garble),
    },
    describeNode: (state) => {
      const description = words(protocol.describeNode(state));
      return { ...description, quorums: description.quorums.map(words) };
    },
    describeMessage: (message) => words(protocol.describeMessage(message)),
    describePart: (...input) => words(protocol.describePart(...input)),
    narrate: (record) => words(protocol.narrate(record)),
    ...(whyNot && { whyNot: (state, around) => whyNot(state, around).map(words) }),
    ...(phases && {
      phases: async () => garblePhases(typeof phases === 'function' ? await phases() : phases),
    }),
    ...(load && {
      freePlay: {
        ...freePlay,
        loadExperiments: async () =>
          (await load()).map((each) => ({
            ...words(each),
            ...(each.turns && { turns: each.turns.map(words) }),
            ...(each.answer && { answer: concluding(each.answer) }),
          })),
      },
    }),
  };
};
