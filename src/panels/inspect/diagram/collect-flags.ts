import type { NarrationStop } from '../../../narration/index.ts';
import { isLinkChangeSuperseded, partitionSidesOfLinks } from '../../../narration/text.ts';
import { scriptedWrites } from '../../../scenario/scripted-writes.ts';
import { bisectLast } from '../../../session/history/lifelines.ts';
import { narrateEventOrLinkChanges } from '../../../session/history/moment-narration.ts';
import type { NotableHistoryEvent, RunHistory } from '../../../session/history/run-history.ts';
import type { Written } from '../../../sim/clients/operation.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import { scriptEntryOf } from '../../../sim/run/record.ts';
import type { Records } from '../../../sim/run/records.ts';
import type { MonitorFinding } from '../../../sim/run/run.ts';
import { effectOf } from '../../../sim/scenario/degradation.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { interventionLabel } from '../../run/interventions/labels.ts';
import { type EventFlag, shortEventLabel } from './flags.ts';
import type { DiagramTimeWindow } from './time-scale.ts';

/** The run data from which flags (the labels of events on the space-time diagram) are built. */
export interface RunDataForFlags {
  readonly protocol: Protocol;
  readonly scenario: Scenario;
  readonly records: Records;
  readonly broken: readonly MonitorFinding[];
  /** For each violation in `broken`, at the same index, whether it was expected and whether it is mild. */
  readonly violations?: readonly Pick<NarrationStop, 'isExpected' | 'isMild'>[];
  readonly history: RunHistory;
}

/** The maximum number of key events per window considered for flags, sampled evenly. */
const MAX_MOMENTS = 240;

/** Collects flags for the violations, interventions and key events in a time window. */
export const collectFlags = (
  { protocol, scenario, records, broken, violations, history }: RunDataForFlags,
  { startMicros, spanMicros }: DiagramTimeWindow,
): readonly EventFlag[] => {
  const isBefore = (micros: number) => (moment: NotableHistoryEvent) => moment.atMicros < micros;
  const first = bisectLast(history.keyMoments, isBefore(startMicros)) + 1;
  const last = bisectLast(history.keyMoments, isBefore(startMicros + spanMicros)) + 1;
  const moments = history.keyMoments.slice(first, last);
  const every = Math.ceil(moments.length / MAX_MOMENTS);
  const { momentRecords } = history;
  const known = momentRecords.of(records);
  const writes = scriptedWrites(scenario);
  const actionAt = ({ event, kind }: NotableHistoryEvent) => {
    const record =
      kind === 'intervention' && momentRecords.has(event) ? known.at(event) : undefined;
    return record?.kind === 'intervention' ? [record.entry.intervention] : [];
  };
  const isReplaced = (moment: NotableHistoryEvent): boolean =>
    actionAt(moment).some((action) =>
      isLinkChangeSuperseded(
        action,
        moments
          .filter(({ atMicros, event }) => atMicros === moment.atMicros && event > moment.event)
          .flatMap(actionAt),
      ),
    );
  const flags = moments
    .filter((_, place) => place % every === 0)
    // When zoomed out so far that events are sampled, skip the few whose records are not cached, since fetching those
    // would replay the run.
    .filter(({ event }) => every === 1 || momentRecords.has(event))
    .filter((moment) => !isReplaced(moment))
    .flatMap((moment) => momentFlag(protocol, known, history, moment, writes) ?? []);
  const marks = broken
    .map((finding, index) => brokenFlag(finding, violations?.[index]))
    .filter(({ atMicros }) => atMicros >= startMicros && atMicros < startMicros + spanMicros);
  return [...flags, ...marks];
};

const brokenFlag = (
  { monitor, atEvent, atMicros, violation }: MonitorFinding,
  { isExpected, isMild = false }: Pick<NarrationStop, 'isExpected' | 'isMild'> = {},
): EventFlag => ({
  event: atEvent,
  atMicros,
  tone: 'broken',
  isMild,
  epoch: null,
  label: `✗ ${monitor.title}`,
  sentence: `${monitor.title} is violated${isExpected && !isMild ? ', as expected' : ''}: ${violation.sentence}`,
  entries: [],
});

const momentFlag = (
  protocol: Protocol,
  records: Pick<Records, 'at' | 'between'>,
  { lifelines, momentRecords }: RunHistory,
  moment: NotableHistoryEvent,
  writes: readonly Written[],
): EventFlag | null => {
  const { event, atMicros, node, epoch } = moment;
  const text =
    momentRecords.sentenceOf(event) ??
    narrateEventOrLinkChanges(protocol, records, moment, moment.lastEvent + 1)?.text;
  if (text === undefined) return null;
  const record = moment.kind === 'intervention' ? records.at(event) : undefined;
  if (record?.kind === 'intervention') {
    const { intervention } = record.entry;
    return {
      event,
      atMicros,
      epoch: null,
      tone: effectOf(intervention),
      label: groupLabel(records, moment) ?? interventionLabel(intervention),
      sentence: text,
      entries: [...records.between(event, moment.lastEvent + 1)].flatMap((each) =>
        each.kind === 'intervention' ? [scriptEntryOf(each)] : [],
      ),
    };
  }
  const comesToLead =
    node !== null &&
    lifelines.at(node, event + 1)?.leads === true &&
    lifelines.at(node, event)?.leads !== true;
  return {
    event,
    atMicros,
    epoch,
    tone: comesToLead ? 'elected' : 'moment',
    label: shortEventLabel(node, text, writes),
    sentence: `${node ?? ''} ${text}`.trim(),
    entries: [],
  };
};

/**
 * Returns one label for a group of simultaneous actions, such as cutting several links or destroying several servers.
 * Returns null if the group needs no special label.
 */
const groupLabel = (
  records: Pick<Records, 'at' | 'between'>,
  moment: NotableHistoryEvent,
): string | null => {
  if (moment.lastEvent === moment.event || moment.links === 'heal') return null;
  const group = [...records.between(moment.event, moment.lastEvent + 1)];
  if (moment.links === 'destroy') return `destroy ${group.map(({ node }) => node).join(' ')}`;
  const links = group.flatMap((record) => {
    if (record.kind !== 'intervention') return [];
    const { intervention } = record.entry;
    return intervention.kind === 'cut' || intervention.kind === 'mend' ? [intervention] : [];
  });
  const sides = partitionSidesOfLinks(links);
  const fault = sides === null ? '✂ cut' : '✂ partition';
  const kind = links[0]?.kind === 'mend' ? 'heal' : fault;
  return sides === null ? `${kind} ${links.length} links` : `${kind} ${sides[0].join(' ')}`;
};
