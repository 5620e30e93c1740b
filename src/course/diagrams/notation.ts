import { base64urlnopad } from '@scure/base';
import { packText } from '../../scenario/links/pack-text.ts';
import { unpackText } from '../../scenario/links/payload.ts';
import { excerpt } from '../../story/names.ts';
import { CourseError } from '../course.ts';
import {
  causalOrder,
  diagramLimits,
  type MessageDiagram,
  messageProblem,
  processOf,
  type StartingClocks,
  vectorProblem,
} from './diagram.ts';
import { namedEvents } from './named-messages.ts';
import { tidyDiagram } from './typed-text.ts';

/* The text form of a message diagram (docs/formats.md). */

const NAME = /^[\p{L}\p{N}_'′](?:[\p{L}\p{N}_'′.^]{0,10}[\p{L}\p{N}_'′])?$/u;
const ARROW = '->';
const CUT = /^cut\s*[:=]/i;
const START = /^(?:start|clocks?|initial\w*)[^:=]*:(?=.*=)/i;
/** `7`, `[2,0,1]` or both. */
const CLOCKS =
  /^(?:(?:clock|lamport|L|C) ?=? ?)?(\d{1,6})?,? ?(?:[[(<](\d{1,6}(?:[, ]+\d{1,6})*)[\])>])?$/i;
const START_EXAMPLE = '"start: P1 = 7, P2 = 3 [0,2]"';

interface Statement {
  readonly text: string;
  readonly fail: (problem: string) => never;
}

const readNames = (text: string, { fail }: Statement): readonly string[] =>
  (text.match(/[^\s,{}]+/g) ?? []).map((name) =>
    NAME.test(name)
      ? name
      : fail(
          `${excerpt(name)} is not a name. Use up to 12 letters and digits, such as a, e21 or P1.1.`,
        ),
  );

const requireEvents = (
  diagram: MessageDiagram,
  names: readonly string[],
  { fail }: Statement,
): readonly string[] =>
  names.map((name) =>
    processOf(diagram, name) >= 0
      ? name
      : fail(`There is no event ${name}. List it at its process, as in "P1: ${name}".`),
  );

const readClocks = (text: string, { fail }: Statement): StartingClocks => {
  const [, clock, vector] = CLOCKS.exec(text.trim()) ?? [];
  if (clock === undefined && vector === undefined)
    return fail(
      `${excerpt(text.trim())} is not a starting clock. Give a whole number, a vector or both, as in ${START_EXAMPLE}.`,
    );
  return {
    ...(clock !== undefined && { clock: Number(clock) }),
    ...(vector !== undefined && { vector: vector.split(/[, ]+/).map(Number) }),
  };
};

const withProcess = (diagram: MessageDiagram, statement: Statement): MessageDiagram => {
  const { text, fail } = statement;
  const [head = '', body, ...rest] = text.split(':');
  if (body === undefined || rest.length > 0 || head.trim() === '')
    return fail(
      `Cannot read ${excerpt(text)}. Expected a process such as "P1: a b", a message such as "b -> c", or "cut: b".`,
    );
  // The clocks may follow the name, as in `P1 (7): a b`.
  const [, label = head, clocks] = /^([^([]+)([([].*[\])]) ?$/.exec(head) ?? [];
  const [name = ''] = readNames(label.replace(/[\s,{}]/g, '') || label, statement);
  if (name === '') return fail(`${excerpt(text)} lacks the name of its process, as in "P1: a b".`);
  const events = readNames(body, statement);
  if (diagram.processes.some((each) => each.name === name))
    return fail(`The process ${name} is listed twice. Put all its events on one line.`);
  const repeated = events.find(
    (event, index) => events.indexOf(event) < index || processOf(diagram, event) >= 0,
  );
  if (repeated !== undefined) return fail(`Two events are called ${repeated}. Rename one.`);
  const start =
    clocks && readClocks(clocks.replace(/^\((?![\d, ]*,[\d, ]*\))(.*)\)$/, '$1'), statement);
  const next = { ...diagram, processes: [...diagram.processes, { name, events, ...start }] };
  const problem = sizeProblem(next);
  return problem === null ? next : fail(problem);
};

const withStart = (diagram: MessageDiagram, statement: Statement): MessageDiagram => {
  const starts = statement.text
    .replace(START, '')
    .split(/,(?=[^,=]*=)/)
    .map((clause) => {
      const [typed = '', ...value] = clause.split('=');
      const name = typed.replace(/\s/g, '');
      return diagram.processes.some((each) => each.name === name)
        ? { name, ...readClocks(value.join('='), statement) }
        : statement.fail(`There is no process ${excerpt(name)}. Write ${START_EXAMPLE}.`);
    });
  const processes = diagram.processes.map((each) =>
    Object.assign({}, each, ...starts.filter(({ name }) => name === each.name)),
  );
  return { ...diagram, processes };
};

/** Adds `b -> c`, or the multicast `b -> c, d`. */
const withMessage = (diagram: MessageDiagram, statement: Statement): MessageDiagram => {
  const { text, fail } = statement;
  const colon = text.indexOf(':');
  const labels = readNames(text.slice(0, Math.max(0, colon)).replace(/\s/g, ''), statement);
  const [label] = labels;
  const [sends = [], receipts = [], ...others] = text
    .slice(colon + 1)
    .split(ARROW)
    .map((end) => readNames(end, statement));
  const isList = receipts.length === 1 || /[,{]/.test(text);
  if (
    labels.length > 1 ||
    others.length > 0 ||
    sends.length !== 1 ||
    receipts.length === 0 ||
    !isList
  )
    return fail(
      `Cannot read ${excerpt(text)}. Write each message as "b -> c", with commas between messages.`,
    );
  const [from = '', ...ends] = requireEvents(diagram, [...sends, ...receipts], statement);
  const add = (before: MessageDiagram, to: string): MessageDiagram => {
    const messages = [...before.messages, { from, to, ...(label && { label }) }];
    const problem = messageProblem(before, from, to) ?? cycleProblem({ ...before, messages });
    return problem === null ? { ...before, messages } : fail(problem);
  };
  return ends.reduce(add, diagram);
};

const withCut = (diagram: MessageDiagram, statement: Statement): MessageDiagram => {
  if (diagram.cut !== null) return statement.fail('A diagram has only one cut.');
  const names = readNames(statement.text.replace(CUT, ''), statement);
  return { ...diagram, cut: requireEvents(diagram, names, statement) };
};

const statementsOf = (text: string): readonly Statement[] =>
  text
    .split('\n')
    .flatMap((line, index) =>
      line
        .split(';')
        .flatMap((part) => (part.includes(ARROW) ? part.split(/,(?=[^,]*->)/) : part))
        .map((part) => ({
          text: part.trim().replace(/[.,]$/, ''),
          fail: (problem: string): never => {
            throw new CourseError(`Line ${index + 1}: ${problem}`);
          },
        })),
    )
    .filter((statement) => statement.text !== '');

const PROCESS_COUNT = `A diagram has 2 to ${diagramLimits.processes} processes, each on a line such as "P1: a b".`;

const sizeProblem = ({ processes }: MessageDiagram): string | null => {
  if (processes.length > diagramLimits.processes) return PROCESS_COUNT;
  return processes.flatMap(({ events }) => events).length > diagramLimits.events
    ? `A diagram has at most ${diagramLimits.events} events.`
    : null;
};

const cycleProblem = (diagram: MessageDiagram): string | null => {
  try {
    causalOrder(diagram);
    return null;
  } catch (error) {
    if (error instanceof CourseError) return error.message;
    throw error;
  }
};

/** Throws a `CourseError` if an edit has made a diagram too large, or given it a cycle. */
export const checkDiagram = (diagram: MessageDiagram): MessageDiagram => {
  const problem = sizeProblem(diagram) ?? cycleProblem(diagram);
  if (problem !== null) throw new CourseError(problem);
  return diagram;
};

const kindOf = ({ text }: Statement) => {
  if (CUT.test(text)) return 'cut';
  if (text.includes(ARROW)) return 'message';
  return START.test(text) ? 'start' : 'process';
};

/** Parses the standard form, which `formatDiagram` prints. */
export const parseStandard = (text: string): MessageDiagram => {
  const statements = statementsOf(text);
  const all = (kind: ReturnType<typeof kindOf>) =>
    statements.filter((each) => kindOf(each) === kind);
  const listed = all('process').reduce(withProcess, { processes: [], messages: [], cut: null });
  if (listed.processes.length < 2) {
    statements[0]?.fail(PROCESS_COUNT);
    throw new CourseError(`Line 1: ${PROCESS_COUNT}`);
  }
  const started = all('start').reduce(withStart, listed);
  const { index, problem } = vectorProblem(started) ?? {};
  if (problem !== undefined) (all('start').at(-1) ?? all('process')[index ?? 0])?.fail(problem);
  return all('cut').reduce(withCut, all('message').reduce(withMessage, started));
};

/** Throws a `CourseError` if a text is too long for a diagram. */
export const checkLength = (text: string): string => {
  if (text.length <= diagramLimits.characters) return text;
  throw new CourseError('A diagram has at most 4,000 characters.');
};

const REMARK =
  /^(?:notes?|n\.?b\.?|remarks?|hints?|assum\w*|comments?|questions?|answers?|tasks?|source|legend|caption) ?\d*$/i;
const SENTENCE = /(?:^| )(?:is|are|was|the|all|of|has|have|may|not|which|what) \S/i;
const ACTION = /\b(?:sends?|receives?|recv|rcv|delivers?) m\w?\b/i;

/** Refuses a line that has the form of a process, but whose words are unlikely to be events. */
const checkProse = (text: string): string => {
  const statements = statementsOf(text);
  const used = new Set(
    statements.flatMap((each) => (kindOf(each) === 'message' ? each.text.split(/[\s,:]+|->/) : [])),
  );
  const processes = statements.filter(
    (each) => kindOf(each) === 'process' && each.text.includes(':'),
  );
  const shortNames = processes.filter((each) => /^\p{L}_?\p{N}* ?[:([]/u.test(each.text));
  for (const statement of processes) {
    const [name = '', body = ''] = statement.text.split(':').map((part) => part.trim());
    const isUnused = (words: string): boolean =>
      !words.split(/[ ,]+/).some((word) => used.has(word));
    const standsOut =
      shortNames.length > 1 &&
      !shortNames.includes(statement) &&
      /(?<!\p{L})(?!send|rec)\p{L}{4}/u.test(body) &&
      isUnused(body);
    if (REMARK.test(name) || SENTENCE.test(body) || standsOut)
      statement.fail(
        `${excerpt(statement.text)} looks like a remark. Start a remark with #, or write a process as "P3: e f".`,
      );
    const phrase =
      ACTION.exec(body)?.[0] ??
      (body.includes(',')
        ? body.split(/ ?, ?/).find((item) => /\p{L}{3} \S/u.test(item))
        : undefined);
    if (phrase !== undefined)
      statement.fail(
        `${excerpt(phrase)} is not one name. Name each event, as in "P1: a b", and give each message a line such as "m1: b -> c", or write send(m1) and recv(m1).`,
      );
  }
  return text;
};

/** Gives each receipt such as `recv1` that has no arrow a message from the send with the same name. */
const withNamedMessages = (diagram: MessageDiagram, text: string): MessageDiagram => {
  const processes = statementsOf(text).filter((each) => kindOf(each) === 'process');
  const named = namedEvents(diagram);
  return named.reduce((before, { event, isSend, message, processIndex }) => {
    const statement = processes[processIndex];
    if (isSend || !statement || before.messages.some(({ to }) => to === event)) return before;
    const [send, second] = named.filter((each) => each.isSend && each.message === message);
    if (send === undefined || second !== undefined)
      return statement.fail(
        `${event} receives the message ${message}, which ${send ? 'two events send' : 'no event sends'}. Give it one send, or add a line such as "a -> ${event}".`,
      );
    return withMessage(before, { ...statement, text: `${send.event} -> ${event}` });
  }, diagram);
};

/** Parses a typed diagram, and lists the text that it ignored. Throws a `CourseError` that names the line of the first mistake. */
export const readDiagram = (
  typed: string,
): { readonly diagram: MessageDiagram; readonly ignored: readonly string[] } => {
  const { ignored, text } = tidyDiagram(checkLength(typed));
  return { diagram: withNamedMessages(parseStandard(checkProse(text)), text), ignored };
};

/** Like `readDiagram`, but returns only the diagram. */
export const parseDiagram = (text: string): MessageDiagram => readDiagram(text).diagram;

/** Returns whether a text is a valid diagram that has a message, or only events such as `a` and `e21`. */
export const isValidDiagram = (text: string): boolean => {
  try {
    const { messages, processes } = parseDiagram(text);
    const events = processes.flatMap((each) => each.events);
    return messages.length > 0 || events.every((name) => /^\p{L}\P{L}*$/u.test(name));
  } catch (error) {
    if (error instanceof CourseError) return false;
    throw error;
  }
};

/** Says which processes and messages a diagram has, so that its author can check the reading. */
export const describeDiagram = (diagram: MessageDiagram): readonly string[] => {
  const { messages, processes } = diagram;
  return [
    `Processes: ${processes.map(({ name }) => name).join(', ')}.`,
    messages.length === 0
      ? 'There are no messages, so every event is local. Add one as "b -> c", or as send(m1) and recv(m1).'
      : `Messages: ${messages.map(({ from, to }) => `${from} → ${to}`).join(', ')}.`,
    ...namedEvents(diagram)
      .filter(({ event, isSend }) => isSend && !messages.some(({ from }) => from === event))
      .map(({ event }) => `No event receives the message of ${event}.`),
  ];
};

/** Lists the clocks that do not start at zero, as `P1 = 7` or `P2 = 3 [0,2]`. */
const formatStarts = ({ processes }: MessageDiagram): readonly string[] =>
  processes.flatMap(({ clock, name, vector }) => {
    const values = [clock ?? [], vector ? `[${vector}]` : []].flat();
    return values.length === 0 ? [] : `${name} = ${values.join(' ')}`;
  });

/** Prints a diagram in the form that `parseDiagram` reads. */
export const formatDiagram = (diagram: MessageDiagram): string => {
  const { cut, messages, processes } = diagram;
  const starts = formatStarts(diagram).join(', ');
  return [
    ...processes.map(({ events, name }) => [`${name}:`, ...events].join(' ')),
    starts && `start: ${starts}`,
    messages
      .map(({ from, label, to }) => `${label ? `${label}: ` : ''}${from} -> ${to}`)
      .join(', '),
    cut === null ? '' : ['cut:', ...cut].join(' '),
  ]
    .filter((line) => line !== '')
    .join('\n');
};

/** Encodes a diagram in hexadecimal, because the names in a link ignore case. */
export const packDiagram = (diagram: MessageDiagram): string =>
  [...base64urlnopad.decode(packText(formatDiagram(diagram)))]
    .map((byte) => byte.toString(16).padStart(2, '0'))
    .join('');

/** Decodes the diagram in a link. Throws a `CourseError`. */
export const unpackDiagram = (payload: string): MessageDiagram => {
  const digits = payload.length > diagramLimits.characters ? [] : (payload.match(/../g) ?? []);
  const bytes = Uint8Array.from(digits, (pair) => Number.parseInt(pair, 16));
  const unpacked = unpackText(base64urlnopad.encode(bytes));
  if (unpacked.kind === 'text') return parseStandard(checkLength(unpacked.text));
  throw new CourseError('The diagram in this link is damaged. Copy the whole link.');
};
