import { matchesState } from 'xstate';
import { notesOfEvent } from '../../narration/lookahead/notes.ts';
import {
  applyEventToToken,
  chartNotesOf,
  chartSubjectOfNote,
  placeTokenByVariables,
  type StatechartTokenPosition,
  statesAllowedByVariables,
} from '../../narration/phases/tokens.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import type { StateChart } from '../../sim/protocol/phases.ts';
import type { Run } from '../../sim/run/run.ts';

/** In a busy run, a subject is followed until this many others have had a note after it. */
const MAX_SUBJECTS = 12;

/** Moves a chart's tokens by notes, and describes the first step after which one differs from its server's variables. */
export const findChartMismatch = (run: Run, chart: StateChart<never>): string | null => {
  const subjects = new Map<string, Map<string, StatechartTokenPosition>>(
    chart.subject ? [] : [['', new Map()]],
  );
  for (const record of run.records.between(0, run.eventCount)) {
    const { after, atMicros, before, node } = record;
    if (node === null || after === null || !isServerId(node)) continue;
    const notes = chartNotesOf(chart, record);
    if (before === after && notes.length === 0) continue;
    for (const subject of notes.flatMap((note) => chartSubjectOfNote(chart, note) ?? [])) {
      const tokens = subjects.get(subject) ?? new Map();
      subjects.delete(subject);
      subjects.set(subject, tokens);
    }
    for (const subject of [...subjects.keys()].slice(0, -MAX_SUBJECTS)) subjects.delete(subject);
    for (const [subject, tokens] of subjects) {
      const known =
        tokens.get(node) ?? placeTokenByVariables(chart, (before ?? after).context, subject);
      const token = applyEventToToken(chart, subject, known, record) ?? known;
      tokens.set(node, token);
      const real = statesAllowedByVariables(chart, after.context, subject);
      if (real.length > 0 && !real.some((each) => matchesState(each, token.value)))
        return `${chart.title} ${subject}: at ${atMicros} µs, ${record.kind} with notes [${notesOfEvent(record).map(({ id }) => id)}] takes ${node} from ${JSON.stringify(known.value)} to ${JSON.stringify(token.value)}, but its variables say ${JSON.stringify(real)}`;
    }
  }
  return null;
};
