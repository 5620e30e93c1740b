import { judgeRun } from '../../check/run/judge-run.ts';
import type { PropertyVerdict } from '../../check/run/property-verdict.ts';
import { formatDuration } from '../../kit/presentation/words.ts';
import { outcomeLogOf } from '../../narration/index.ts';
import { replicaEvidenceOf } from '../../narration/results.ts';
import {
  describeOperationCompletion,
  describeReplicas,
  formatOperationAsTask,
} from '../../narration/text.ts';
import { matchAnswer } from '../../scenario/stories/run-question.ts';
import type { OperationRecord } from '../../sim/clients/operation.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Run } from '../../sim/run/run.ts';
import type { RunQuestion } from '../../sim/scenario/scenario.ts';
import { toSentence, wordsOf } from '../text/format.ts';
import { propertyNameOf } from '../verdicts/criteria.ts';

/** The maximum number of operations that a figure's result describes if the author has supplied no questions. */
const MOST_OPERATIONS = 2;

const describeOperation = ({ protocol }: Run, record: OperationRecord): string => {
  const { client, operation, outcome } = record;
  return outcome === 'open'
    ? `${client} is still waiting for a reply to its request to ${formatOperationAsTask(operation)}.`
    : describeOperationCompletion(protocol, client, operation, { ...record, outcome }, null).text;
};

const describeVerdict = (verdict: PropertyVerdict): string => {
  const { sentence, status } = verdict;
  const title = propertyNameOf(verdict);
  if (status === 'violated')
    return `“${title}” is violated. ${sentence === null ? '' : toSentence(sentence.replace(/\.$/, ''))}`.trimEnd();
  if (status === 'seen') return sentence ?? `“${title}” happens in this run.`;
  if (status === 'not-seen') return `“${title}” does not happen in this run.`;
  return status === 'holds'
    ? `“${title}” holds in this run.`
    : `No violation of “${title}” has been found.`;
};

/**
 * Returns a sentence about whether the replicas agree. Replicas with the same log may still store different data, so
 * the detailed comparison of replicas is used only if it matches the answer from their data.
 */
const describeAgreement = (run: Run, atMicros: Micros, when = ''): string => {
  const { answer } = matchAnswer(run.protocol, run.scenario, { kind: 'agree', atMicros }, []);
  const found = when === '' ? replicaEvidenceOf(outcomeLogOf(run), null) : null;
  const comparison = found && describeReplicas(found.evidence);
  if (
    comparison !== null &&
    ['converged', 'agree'].includes(comparison.kind) === (answer === 'yes')
  )
    return comparison.text;
  return `The running replicas store ${answer === 'yes' ? 'the same' : 'different'} data${when}.`;
};

/** Answers a question about a finished run in a sentence. */
const describeAnswer = (
  run: Run,
  verdicts: readonly PropertyVerdict[],
  question: RunQuestion,
  atEnd: string,
): string => {
  const { protocol, scenario } = run;
  if (question.kind === 'holds')
    return verdicts
      .filter(({ id }) => id === question.monitor)
      .map(describeVerdict)
      .join(' ');
  if (question.kind === 'outcome') {
    const { client, operation } = question;
    const record = run.operations.filter((each) => each.client === client)[operation - 1];
    return record === undefined
      ? `${client} has not started its request number ${operation}.`
      : describeOperation(run, record);
  }
  const { answer } = matchAnswer(protocol, scenario, question, []);
  if (question.kind === 'leader')
    return `${answer === 'nobody' ? 'No server' : answer} becomes the leader of ${protocol.epochWord} ${question.epoch}.`;
  const isAtEnd = question.atMicros >= scenario.untilMicros;
  const when = isAtEnd ? atEnd : ` at ${formatDuration(question.atMicros)}`;
  if (question.kind === 'committed')
    return `The entry at index ${question.index} is ${answer === 'yes' ? '' : 'not '}committed${when}.`;
  if (question.kind === 'agree') return describeAgreement(run, question.atMicros, when);
  if (question.kind === 'value')
    return `${question.node} shows ${answer === '' ? 'no value' : `“${answer}”`}${when}.`;
  if (question.kind === 'field')
    return `${question.node}’s ${wordsOf(question.field).toLowerCase()} field shows “${answer}”${when}.`;
  return `${question.node}’s ${question.kind === 'role' ? 'role' : protocol.epochWord} is ${answer}${when}.`;
};

/** Describes the requests and verdicts that differ from the story's, and how the replicas compare. */
const describeDifferences = (
  run: Run,
  original: Run,
  verdicts: readonly PropertyVerdict[],
): readonly string[] => {
  const before = original.operations.map((record) => describeOperation(run, record));
  const wasViolated = judgeRun(original).flatMap(({ id, status }) =>
    status === 'violated' ? id : [],
  );
  const changed = verdicts.filter(
    ({ id, status }) => (status === 'violated') !== wasViolated.includes(id),
  );
  const verdict = changed.find(({ status }) => status === 'violated') ?? changed[0];
  const unchanged =
    wasViolated.length === 0
      ? 'No property is violated.'
      : 'The same properties are violated as before.';
  return [
    ...run.operations
      .map((record) => describeOperation(run, record))
      .filter((text) => !before.includes(text))
      .slice(-MOST_OPERATIONS),
    verdict === undefined ? unchanged : describeVerdict(verdict),
    replicaEvidenceOf(outcomeLogOf(run), null) ? describeAgreement(run, run.nowMicros) : '',
  ];
};

/**
 * Says how a changed run has ended, by answering the author's questions about it.
 * @param playOriginal plays the unchanged story for as long; it is needed only if there are no questions
 */
export const describeChangedFigureResult = (
  run: Run,
  questions: readonly RunQuestion[],
  playOriginal: () => Run,
): string => {
  const verdicts = judgeRun(run);
  const mixesTimes = questions.some((each) => 'atMicros' in each && each.atMicros < run.nowMicros);
  const atEnd = mixesTimes ? ' at the end' : '';
  const sentences =
    questions.length > 0
      ? questions.map((question) => describeAnswer(run, verdicts, question, atEnd))
      : describeDifferences(run, playOriginal(), verdicts);
  return [...new Set(sentences)].filter(Boolean).join(' ');
};
