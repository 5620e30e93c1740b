import { cleanHistory, readHistory } from '../../../check/recorded/read-history.ts';
import { historyAsJsonLines } from '../../../check/recorded/write-history.ts';
import { readSchedule, readSchedules } from '../../../check/schedules/read-schedule.ts';
import { formatSchedule } from '../../../check/schedules/schedule.ts';
import { historyText } from '../../../cli/sim/history-text.ts';
import { runCheck } from '../../../cli/testing/run-check.ts';
import { readTypedHistory } from '../../../course/lessons/consistency/typed-history.ts';
import { mutateJson, mutateText } from './mutate.ts';
import {
  allProtocols,
  defineReader,
  expectReadBack,
  type ParserWithSamples,
  refuse,
} from './reader.ts';
import { collectSamples } from './samples.ts';

const check = (text: string): void => {
  const { error, exitStatus } = runCheck(['history'], () => cleanHistory(text));
  if (exitStatus === 2 && error !== '') refuse(error);
};

const historyReader = (name: string, shape: RegExp, form?: 'edn' | 'json'): ParserWithSamples =>
  defineReader(
    name,
    async () => [
      ...collectSamples(['docs', 'check', 'cli/check'], shape),
      ...(form ? await recordings(form) : []),
    ],
    form === 'json' ? mutateJson : mutateText,
    (text) => readHistory(cleanHistory(text), null).history,
    async (history, text) => {
      check(text);
      if (!/invoke|^\s*[[{]/i.test(text)) readTypedHistory(text);
      const withReplicas = (all: typeof history) =>
        all.map((each) => ({ ...each, replica: each.replica ?? null }));
      await expectReadBack('history', withReplicas(history), () =>
        withReplicas(readHistory(historyAsJsonLines(history), null).history),
      );
    },
  );

/** Returns the histories of each protocol's first story, as `sim --history` writes them. */
const recordings = async (form: 'edn' | 'json'): Promise<readonly string[]> =>
  (await allProtocols()).flatMap((protocol) => {
    const scenario = protocol.scenarios[0]?.scenario;
    const written =
      scenario &&
      historyText(
        { protocol, scenario, seed: 1, untilMicros: Math.min(scenario.untilMicros, 1e6) },
        form,
      );
    return written && 'text' in written ? written.text.split('\n').slice(0, 16).join('\n') : [];
  });

/** The readers of recorded histories and schedules. */
export const historyReaders: readonly ParserWithSamples[] = [
  historyReader('history-edn', /:invoke/, 'edn'),
  historyReader('history-json', /^\s*[[{]\s*\{?\s*"/, 'json'),
  historyReader('history-table', /^(?![\s\S]*invoke)[^{]*[|,\t].*\n.*[|,\t]/),
  historyReader('history-drawing', /^(?![\s\S]*invoke)[^{]*\b[rw]\w*\(/i),
  defineReader(
    'schedule',
    () => collectSamples(['docs', 'check/schedules', 'cli/check'], /[rw]_?\d|T\d/i),
    mutateText,
    (text) => readSchedules(text),
    async (reads, text) => {
      check(text);
      // The printer leaves out values and locks.
      for (const printed of reads
        .map(({ schedule }) => formatSchedule(schedule))
        .filter((each) => each.includes('(')))
        await expectReadBack('schedule', printed, () =>
          formatSchedule(readSchedule(printed).schedule),
        );
    },
  ),
];
