/** The captions of an item, divided at its questions. */
export interface PrintedSteps<Stop> {
  /** Each stop that asks a question, with the captions since the previous question. */
  readonly questions: readonly { readonly stop: Stop; readonly steps: readonly string[] }[];
  /** The captions after the last question. */
  readonly rest: readonly string[];
}

/**
 * Divides a story's captions at its questions, from the stop on screen at `fromMicros` up to `toMicros`. The caption of
 * a stop that asks is not among the `steps`, since it belongs to its question.
 */
export const splitStepsAtQuestions = <
  Stop extends { readonly atMicros: number; readonly text: string },
>(
  stops: readonly Stop[],
  fromMicros: number,
  toMicros: number,
  asks: (stop: Stop) => boolean,
): PrintedSteps<Stop> => {
  const firstMicros = stops.findLast(({ atMicros }) => atMicros <= fromMicros)?.atMicros ?? 0;
  const questions: { stop: Stop; steps: string[] }[] = [];
  const rest: string[] = [];
  for (const stop of stops) {
    if (stop.atMicros < firstMicros || stop.atMicros > toMicros) continue;
    if (!asks(stop)) rest.push(stop.text);
    else if (stop.atMicros >= fromMicros) questions.push({ stop, steps: rest.splice(0) });
  }
  return { questions, rest };
};
