import { loadProtocol } from '../../protocols/index.ts';
import { fileProblemText, parseFile } from '../../scenario/files/read-file.ts';
import { encodeLink } from '../../scenario/links/encode-link.ts';
import { limits } from '../../scenario/schema/schema.ts';
import { milliseconds } from '../../sim/data/time.ts';
import type { MessageInFlight } from '../../sim/run/record.ts';
import { Run } from '../../sim/run/run.ts';
import { InvariantError } from '../../sim/scenario/errors.ts';
import type { AnswerProof, ExerciseField } from './exercise.ts';

const compile = async ({ story, atMillis, endMillis = atMillis }: AnswerProof, captions = '') => {
  const heading = `# solution: Solution to an exercise (ends ${endMillis + 100} ms)`;
  const text = [heading, story, captions].join('\n').replace(/\n\s*/g, '\n');
  const read = await parseFile(text, loadProtocol);
  if (read.kind === 'problem') throw new InvariantError(fileProblemText(read.problem));
  return read;
};

/** Runs a proof up to the time at which it shows its answer. */
export const runProof = async (proof: AnswerProof): Promise<Run> => {
  const { protocol, scenario } = await compile(proof);
  const run = Run.start(protocol, scenario, { monitors: false });
  run.advanceTo(milliseconds(proof.atMillis));
  return run;
};

/** Returns the messages of one type that were sent in a run. The caller knows their fields. */
export const sentMessages = <Fields extends object>(run: Run, type: string) =>
  [...run.records]
    .flatMap(({ sent }) => sent)
    .filter((sent): sent is MessageInFlight & { message: Fields } => sent.message.type === type);

/** Returns what a run's reads returned, in order. An absent value is the empty string. */
export const readValues = ({ operations }: Run): readonly string[] =>
  operations
    .filter(({ operation }) => operation.kind === 'get')
    .map(({ id, result }) => {
      if (result !== null && 'value' in result) return `${result.value ?? ''}`;
      if (result !== null && 'values' in result) return result.values.join();
      throw new InvariantError(`The read ${id} has no result.`);
    });

/** Quotes a text as a caption. One that is too long keeps its last sentences, which describe the moment shown. */
const captionOf = (text: string): string => {
  const starts = [0, ...[...text.matchAll(/[.?] /g)].map(({ index }) => index + 2)];
  const start = starts.find((index) => text.length - index <= limits.sentence);
  return JSON.stringify(
    start === undefined
      ? text.slice(0, limits.sentence).replace(/\s\S*$|.$/, '…')
      : text.slice(start),
  );
};

/** Returns a link that opens a field's proof, with the explanation as its caption, if it has one. */
export const proofAddress = async ({
  explanation,
  label,
  proof,
}: ExerciseField): Promise<string | undefined> => {
  if (proof === undefined) return undefined;
  const { protocol, scenario } = await compile(
    proof,
    `0 ms ${captionOf(label)}
    ${proof.atMillis} ms ${captionOf(explanation)}
    ${proof.highlight === undefined ? '' : `highlight ${proof.highlight}`}`,
  );
  const link = encodeLink(
    {
      scenario,
      atMicros: milliseconds(proof.atMillis),
      eventCount: null,
      revision: protocol.revision,
    },
    [],
  );
  if ('hash' in link) return link.hash;
  throw new InvariantError(link.problem.sentence);
};

/** Returns each field's link. One that cannot be built is left out, because the exercise works without it. */
export const proofAddresses = (
  fields: readonly ExerciseField[],
): Promise<readonly (string | undefined)[]> =>
  Promise.all(fields.map((field) => proofAddress(field).catch(() => undefined)));
