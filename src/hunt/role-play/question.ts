import { runOptions } from '../../scenario/run-options.ts';
import { inputIn, withChoice } from '../../sim/changes/choice.ts';
import { milliseconds } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { Decision, DecisionOption, RolePlay } from '../../sim/protocol/role-play.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { Run } from '../../sim/run/run.ts';
import { InvariantError } from '../../sim/scenario/errors.ts';
import type { ScriptEntry } from '../../sim/scenario/intervention.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { parseStory } from '../../story/parse-story.ts';
import { vocabularyOf } from '../../story/vocabulary.ts';

/** A decision in one run. */
export interface RolePlayQuestion {
  readonly rolePlay: RolePlay;
  readonly decision: Decision;
  readonly run: Run;
  /** The event in which the server decides. */
  readonly step: EventRecord;
}

const parse = (protocol: Protocol, text: string): Scenario => {
  const parsed = parseStory(`# Be a server (ends 10 s)\n${text}`, vocabularyOf(protocol));
  if (parsed.kind === 'problems') throw new InvariantError(`${parsed.problems[0]?.sentence}`);
  return parsed.story.scenario;
};

/** Returns the restart on which a step acts, or null. A server recovers in the first timer that it sets. */
export const restartBefore = (run: Run, step: EventRecord): EventRecord | null => {
  const cause = step.kind === 'timer' && step.cause >= 0 ? run.records.at(step.cause) : null;
  return cause?.kind === 'start' && cause.incarnation > 0 ? cause : null;
};

const reach = (
  protocol: Protocol,
  scenario: Scenario,
  { decision, rolePlay }: Pick<RolePlayQuestion, 'decision' | 'rolePlay'>,
): RolePlayQuestion => {
  const [server, input, fromMillis] = decision.at;
  const run = Run.start(protocol, scenario, runOptions);
  for (let step = run.stepForward(); step; step = run.stepForward())
    if (
      step.node === server &&
      (input === 'restart' ? restartBefore(run, step) : inputIn(step)?.type === input) &&
      step.atMicros >= milliseconds(fromMillis)
    )
      return { rolePlay, decision, run, step };
  throw new InvariantError(`${server} gets no ${input} after ${fromMillis} ms.`);
};

/** Plays a role play by the algorithm, and stops just before a decision's step. */
export const poseQuestion = (
  protocol: Protocol,
  rolePlay: RolePlay,
  decision: Decision,
): RolePlayQuestion => {
  const scenario = parse(protocol, decision.story ?? rolePlay.story);
  const question = reach(protocol, scenario, { rolePlay, decision });
  question.run.stepBack();
  return question;
};

/** Repeats a question's run, and takes its step as an option says. */
export const takeOption = (
  question: RolePlayQuestion,
  option: DecisionOption,
): RolePlayQuestion => {
  const { decision, run, step } = question;
  const choice = { ...option, server: decision.at[0], index: step.index };
  return reach(run.protocol, withChoice(run.scenario, choice), question);
};

/** The same question in another run that its server cannot tell apart. */
export interface QuestionVariant extends RolePlayQuestion {
  /** What had happened out of the server's sight. */
  readonly unseen: string | undefined;
  /** Whether its actions before the step differ from the story's. */
  readonly hasOtherPast: boolean;
}

const playVariant = (question: RolePlayQuestion, lines: string): QuestionVariant => {
  const { protocol, scenario } = question.run;
  const { decision, step } = question;
  // A server recovers at the instant of its restart.
  const isPast = ({ atMicros }: ScriptEntry): boolean =>
    atMicros < step.atMicros || (atMicros === step.atMicros && decision.at[1] === 'restart');
  const added = parse(protocol, `with nodes ${scenario.nodes}\n${lines}`);
  const script = [...scenario.script.filter(isPast), ...added.script].sort(
    (one, other) => one.atMicros - other.atMicros,
  );
  return {
    ...reach(protocol, { ...scenario, script }, question),
    unseen: added.captions?.[0]?.text,
    hasOtherPast: added.script.some(isPast),
  };
};

/** Plays each of the runs that are tried against a choice, through the algorithm's own step. */
export const listVariants = (question: RolePlayQuestion): readonly QuestionVariant[] =>
  (question.decision.against ?? ['']).map((lines) => playVariant(question, lines));

/** Plays the story through the algorithm's own step, with no action after it. */
export const followAlgorithm = (question: RolePlayQuestion): QuestionVariant => ({
  ...playVariant(question, ''),
  unseen: listVariants(question).find(({ hasOtherPast }) => !hasOtherPast)?.unseen,
});
