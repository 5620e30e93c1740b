import type { MarkedViolation } from '../../../narration/violations.ts';
import { formatViolationLabel } from '../../../narration/violations.ts';
import { isServerId } from '../../../sim/data/identifiers.ts';
import type { LifelineNote } from './model.ts';
import type { MessageTrace } from './trace.ts';

/** The text boxes of a message diagram, keyed by event index. */
export type LifelineNotesByEvent = ReadonlyMap<number, readonly LifelineNote[]>;

/**
 * Returns the box that marks a violation on the diagram, or undefined if the violation lies outside the trace.
 * Divergence of replicas is a lasting state and not an event, so its box goes at the end.
 */
const locateHarm = (
  { eventCount, firstEvent, nowMicros, run, steps }: MessageTrace,
  harm: MarkedViolation,
): LifelineNote | undefined => {
  const finding = run.broken.find(({ monitor }) => monitor.id === harm.id);
  const atMicros = harm.id === 'convergence' && harm.evidence ? nowMicros : harm.atMicros;
  const past = steps.map(({ event }) => event).filter((event) => event.atMicros <= atMicros);
  const witness = (finding?.violation.at ?? harm.evidence)?.at(-1)?.node;
  const instant = past.filter((event) => event.atMicros === atMicros);
  const isCut = past.length === steps.length && past.at(-1)?.index !== eventCount - 1;
  const event = finding
    ? past.find(({ index }) => index === finding.atEvent)
    : (instant.findLast(({ node }) => node && (witness ? node === witness : !isServerId(node))) ??
      past.at(-1));
  // A monitor can name a client as a witness before that client's reply has arrived. In that case put the box on the
  // node that handled the event instead.
  const isEarly = finding && witness && !isServerId(witness);
  const node = (isEarly ? undefined : witness) ?? event?.node ?? run.world.nodeIds[0];
  if (isCut || event === undefined || event.index < firstEvent || node === undefined) return;
  const colour = harm.isMild ? 'caution' : 'bad';
  return { kind: 'harm', event: event.index, node, text: formatViolationLabel(harm), colour };
};

/**
 * Returns the diagram's text boxes, from the first action on. If a server would repeat its previous box, the repeat is
 * omitted unless an action or a request came in between.
 */
export const listLifelineNotes = (trace: MessageTrace): LifelineNotesByEvent => {
  const { harm, messages, steps } = trace;
  // If messages are coloured by value, draw boxes in a neutral colour. A box's own colour represents an epoch (term,
  // view or ballot), and would be misread as a value.
  const isByValue = messages.some(({ value }) => value !== undefined);
  const hasOneRequest = steps.filter(({ event }) => event.kind === 'operation').length === 1;
  const notes = new Map<number, readonly LifelineNote[]>();
  const add = (note: LifelineNote): void => {
    notes.set(note.event, [...(notes.get(note.event) ?? []), note]);
  };
  const lastTexts = new Map<string, string>();
  for (const { boxes, event } of steps) {
    const { index, kind, node } = event;
    if (kind === 'intervention' || kind === 'operation') lastTexts.clear();
    if (node === null) continue;
    for (const each of boxes) {
      const key = `${node} ${each.kind === 'state'}`;
      if (lastTexts.get(key) === each.text) continue;
      lastTexts.set(key, each.text);
      const text = hasOneRequest ? each.text.replace(/^c\d+#\d+ /, '') : each.text;
      add({ ...each, event: index, node, text, colour: isByValue ? 'neutral' : each.colour });
    }
  }
  const marked = harm && locateHarm(trace, harm);
  if (marked) add(marked);
  return notes;
};
