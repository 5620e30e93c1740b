import { findChallengeFlaw } from '../../../course/challenges/judge.ts';
import { loadProtocol } from '../../../protocols/index.ts';
import {
  fileVocabulary,
  noticeText,
  readRunnableFile,
  type StoryDetails,
  validateFile,
} from '../../../scenario/files/read-file.ts';
import { pageSession } from '../../../session/store.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import { ScenarioError } from '../../../sim/scenario/errors.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { printStory, storyOfScenario } from '../../../story/print-story.ts';
import type { StoryProblem } from '../../../story/story.ts';

/** Formats a scenario as a story file, with the ID, description and opening time that it was opened with. */
export const textOfScenario = (
  protocol: Protocol,
  scenario: Scenario,
  details: StoryDetails | null = null,
): string =>
  // The story's `rule` line is left out, because the user may have switched that rule since. The story's expectations
  // carry the same information.
  printStory(
    {
      ...storyOfScenario(scenario),
      ...(scenario.title === undefined ? { ...details, id: null } : details),
      rule: null,
    },
    fileVocabulary(protocol),
  );

type ReadText = Awaited<ReturnType<typeof readRunnableFile>>;

/** Parses a story's text, and loads its protocol. */
export const parseStoryText = (text: string): Promise<ReadText> =>
  readRunnableFile(text, loadProtocol, 'draft');

const errorsOf = (read: ReadText): readonly StoryProblem[] => {
  if (read.kind === 'scenario') return [];
  const { line = 1, mistakes, sentence } = read.problem;
  return mistakes ?? [{ line, sentence }];
};

/**
 * Returns all errors in a story's text, sorted by line. It is called after every edit, so it only validates the text
 * and does not simulate the run.
 */
export const findTextErrors = async (text: string): Promise<readonly StoryProblem[]> =>
  errorsOf(await validateFile(text, loadProtocol, 'draft'));

/** Replaces the open scenario with a story from `parseStoryText`. Returns the errors that prevent this. */
export const openParsedStory = (read: ReadText): readonly StoryProblem[] => {
  if (read.kind !== 'scenario') return errorsOf(read);
  const { lineOf, protocol, scenario, details, notices = [] } = read;
  const flaw = findChallengeFlaw(protocol, scenario);
  if (flaw !== null) return [{ line: lineOf(['challenge', flaw.field]), sentence: flaw.sentence }];
  try {
    if (protocol.id === pageSession.store.getState().run?.protocol.id)
      pageSession.rewrite(scenario);
    else pageSession.open(protocol, scenario, details?.opensAtMicros);
    pageSession.store.setState({ storyDetails: details, notices: notices.map(noticeText) });
    return [];
  } catch (error) {
    if (!(error instanceof ScenarioError)) throw error;
    return [{ line: lineOf(error.path), sentence: `${error.what} ${error.remedy}` }];
  }
};
