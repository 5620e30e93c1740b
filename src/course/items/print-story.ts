import { formatCount, formatList } from '../../kit/presentation/words.ts';
import { optionOrder } from '../../scenario/stories/option-order.ts';
import type { RunQuestionSolution } from '../../scenario/stories/run-question.ts';
import { stopsOf } from '../../scenario/stories/story-stops.ts';
import { capitalised } from '../../scenario/wording.ts';
import { operationText } from '../../sim/clients/operation.ts';
import { isServerId, type NodeId } from '../../sim/data/identifiers.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import { Run } from '../../sim/run/run.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { PrintedQuestion } from './item.ts';

const MAX_ROWS = 10;
const MAX_LOG_ENTRIES = 6;

const describeServer = ({ protocol, world }: Run, id: NodeId): readonly string[] => {
  const { state, status } = world.node(id);
  const { role, epoch, value, log, logLength } = protocol.describeNode(state);
  const entries = log
    .slice(-MAX_LOG_ENTRIES)
    .map((cell) =>
      epoch === null ? cell.label : `${cell.label} (${protocol.epochWord} ${cell.epoch})`,
    );
  return [
    status === 'up' ? role : capitalised(status),
    `${epoch ?? ''}`,
    value,
    [...(logLength > entries.length ? ['…'] : []), ...entries].join(', '),
    world.nodeIds.filter((to) => to !== id && world.isCut(id, to)).join(', '),
  ];
};

/** Stands in for the stage. Servers in the same state share a row, and empty columns are left out. */
const serverTables = (run: Run): PrintedQuestion['tables'] => {
  const groups = new Map<
    string,
    { readonly ids: readonly NodeId[]; readonly cells: readonly string[] }
  >();
  for (const id of run.world.nodeIds.filter(isServerId)) {
    const cells = describeServer(run, id);
    const key = cells.join('\n');
    groups.set(key, { ids: [...(groups.get(key)?.ids ?? []), id], cells });
  }
  if (groups.size > MAX_ROWS) return [];
  const header = [
    'Server',
    'Role',
    capitalised(run.protocol.epochWord),
    'State',
    'Log',
    'Cannot reach',
  ];
  const body = [...groups.values()].map(({ ids, cells }) => [ids.join(', '), ...cells]);
  const rows = [header, ...body].map((row) =>
    row.filter((_, column) => body.some((cells) => cells[column])),
  );
  return [{ caption: 'The servers at this point', rows }];
};

const pendingRequests = ({ operations }: Run): readonly string[] => {
  const pending = operations
    .filter(({ outcome }) => outcome === 'open')
    .map(({ client, operation }) => `${client}’s ${operationText(operation)}`);
  return pending.length === 0 ? [] : [`Awaiting a reply: ${formatList(pending)}.`];
};

/** Returns a story's questions for paper, each with the captions that lead up to it and optionally the state of the run. */
export const printStoryQuestions = (
  protocol: Protocol,
  scenario: Scenario,
  solutions: readonly RunQuestionSolution[],
  showsState: boolean,
): readonly PrintedQuestion[] => {
  const run = showsState ? Run.start(protocol, scenario, { monitors: false }) : null;
  const printed: PrintedQuestion[] = [];
  let context = [`${protocol.title}, with ${formatCount(scenario.nodes, 'server')}.`];
  for (const { ask, atMicros, text } of stopsOf(scenario.captions)) {
    if (text !== ask?.question) context.push(text);
    const solution = solutions[printed.length];
    if (ask === null || solution === undefined) continue;
    run?.advanceTo(atMicros);
    const options = ask.options.map((option) => ({ text: option.text, feedback: option.reply }));
    const shown = optionOrder(protocol.scenarios, scenario, ask).flatMap(
      (index) => options[index] ?? [],
    );
    const field = {
      label: ask.question,
      options: solution.option === null ? [...shown, { text: solution.answer }] : shown,
      answer: solution.answer,
      explanation: options[solution.option ?? -1]?.feedback ?? '',
    };
    printed.push({
      context: run ? [...context, ...pendingRequests(run)] : context,
      tables: run ? serverTables(run) : [],
      fields: [field],
    });
    context = [];
  }
  return printed;
};
