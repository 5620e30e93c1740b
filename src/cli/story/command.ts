import { loadProtocol } from '../../protocols/index.ts';
import { fileVocabulary } from '../../scenario/files/read-file.ts';
import { withRevision } from '../../scenario/revisions.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { storiesOfLibrary } from '../../story/library-stories.ts';
import { printStory, storyOfScenario } from '../../story/print-story.ts';
import type { Story } from '../../story/story.ts';
import { applyChanges, type ChangeOption, changeOption } from '../changes.ts';
import {
  defineCommand,
  type ProtocolOption,
  parseArguments,
  parserWithProtocols,
  SCENARIO_HELP,
  UsageError,
} from '../command.ts';
import { loadCustomProtocols } from '../custom/load.ts';
import { loadScenario } from '../sim/load.ts';

/** Formats stories so that each can be saved as a separate file. */
const textOf = (protocol: Protocol, stories: readonly Story[]): string => {
  const vocabulary = fileVocabulary(protocol);
  return stories
    .map((story) =>
      printStory({ ...story, scenario: withRevision(protocol, story.scenario) }, vocabulary),
    )
    .join('\n');
};

/** Runs `quorate story`. */
export const storyCommand = defineCommand(async (args, { write, writeError }) => {
  const parser = parserWithProtocols('story')
    .description('Prints a scenario as story text that you can edit and run.')
    .argument('<scenario>', `${SCENARIO_HELP}; a protocol ID prints all its stories`)
    .addOption(changeOption());
  const {
    values,
    positionals: [input = ''],
  } = parseArguments<ProtocolOption & ChangeOption>(parser, args);
  await loadCustomProtocols(values.protocol);
  const [protocolId = '', id = null] = input.toLowerCase().split('/');
  const ofLibrary = await loadProtocol(protocolId);
  if (ofLibrary !== null && values.change === undefined) {
    const all = storiesOfLibrary(ofLibrary.scenarios, ofLibrary.ruleScenarios?.() ?? []);
    const wanted = all.filter((story) => id === null || story.id === id);
    if (wanted.length > 0) {
      write(textOf(ofLibrary, wanted));
      return 0;
    }
  }
  const loaded = await loadScenario(input, writeError);
  if (loaded.kind === 'problem') throw new UsageError(loaded.sentence);
  write(
    textOf(loaded.protocol, [
      { ...storyOfScenario(applyChanges(loaded, values, writeError)), ...loaded.details },
    ]),
  );
  return 0;
});
