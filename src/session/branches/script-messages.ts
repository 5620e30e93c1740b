import type { MessageId } from '../../sim/data/identifiers.ts';
import type { Micros } from '../../sim/data/time.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { MessageInFlight } from '../../sim/run/record.ts';
import { Run } from '../../sim/run/run.ts';
import { unlessRefused } from '../../sim/scenario/errors.ts';
import type { ScriptEntry } from '../../sim/scenario/intervention.ts';
import { parseMessagePattern } from '../../sim/scenario/message-pattern.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import type { EditableScript } from './script.ts';
import { scriptRows } from './script-edits.ts';

/**
 * The maximum number of events that are replayed to label messages. The replay blocks the page, so later messages get
 * no label.
 */
const MAX_EVENTS = 10_000;

/**
 * Advances a run to a time, and returns whether it got there. An error is ignored, because playback reports it on
 * reaching that point.
 */
const reaches = (run: Run, atMicros: Micros): boolean =>
  run.eventCount < MAX_EVENTS &&
  unlessRefused(() => run.advanceSome(atMicros, MAX_EVENTS - run.eventCount)) === true;

const messageOf = ({ intervention }: ScriptEntry): MessageId | null =>
  'message' in intervention && parseMessagePattern(intervention.message) === null
    ? intervention.message
    : null;

/** Returns the label of the message that each entry names, as its caption quotes it. */
export const labelScriptMessages = (
  protocol: Protocol,
  script: EditableScript,
): ReadonlyMap<ScriptEntry, string> => {
  const labels = new Map<ScriptEntry, string>();
  let run: Run | undefined;
  for (const { entry } of scriptRows(script)) {
    const id = messageOf(entry);
    if (id === null) continue;
    run ??= Run.start(protocol, script.scenario, { monitors: false });
    if (!reaches(run, entry.atMicros)) break;
    const record = run.interventions.find((each) => messageOf(each.entry) === id);
    const sent = record?.destroyed[0] ?? record?.touched ?? run.world.message(id);
    if (sent) labels.set(entry, protocol.describeMessage(sent.message).label);
  }
  return labels;
};

/** Lists the messages in flight at a time, on which a script entry could act if it were moved there. */
export const listMessagesAt = (
  protocol: Protocol,
  scenario: Scenario,
  entry: ScriptEntry | undefined,
  atMicros: Micros,
): readonly MessageInFlight[] => {
  const script = scenario.script.filter((each) => each !== entry);
  const run = Run.start(protocol, { ...scenario, script }, { monitors: false });
  return reaches(run, atMicros) ? run.world.messages() : [];
};
