import { type CSSProperties, type KeyboardEvent, memo, useMemo, useRef, useState } from 'react';
import { describeEvent } from '../../../narration/text.ts';
import {
  isEventEmphasised,
  narrateEventOrLinkChanges,
} from '../../../session/history/moment-narration.ts';
import { runHistoryOf } from '../../../session/history/run-history.ts';
import { useContextSession, useSession } from '../../../session/store.ts';
import { formatTime, secondsText } from '../../../session/text/format.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import type { EventRecord } from '../../../sim/run/record.ts';
import type { Records } from '../../../sim/run/records.ts';
import type { Run } from '../../../sim/run/run.ts';
import { effectOf } from '../../../sim/scenario/degradation.ts';
import type { Intervention } from '../../../sim/scenario/intervention.ts';
import { Button } from '../../../ui/Button.tsx';
import { nodeColour } from '../../../ui/epoch.ts';
import { SentenceWithValues } from '../../common/SentenceWithValues.tsx';
import { useVisibleHistory } from '../../common/use-history.ts';
import { useShownRun } from '../../common/use-shown-run.ts';
import { interventionLabels } from '../../run/interventions/labels.ts';
import { CitationLink } from './CitationLink.tsx';
import { citationOf, type EventFeedLine, eventFeedLines } from './feed.ts';
import styles from './NarratedEventFeed.module.css';

const colours = { harm: 'var(--bad)', repair: 'var(--good)', other: 'var(--soft)' } as const;

/** A decorative icon for an intervention. The adjacent sentence has the same information. */
const InterventionIcon = ({ intervention }: { readonly intervention: Intervention }) => {
  const { icon: Icon } = interventionLabels[intervention.kind];
  const colour = colours[effectOf(intervention)];
  return <Icon size={12} strokeWidth={2.5} color={colour} aria-hidden="true" />;
};

const MAX_LINES = 200;

/** The Events tab, which describes the events up to the current time, newest first. */
export const NarratedEventFeed = () => {
  const run = useShownRun();
  return run === null ? null : <Feed run={run} />;
};

const Feed = ({ run }: { readonly run: Run }) => {
  const [showsAll, setShowsAll] = useState(false);
  const history = useVisibleHistory(run);
  const records = useMemo(() => history.momentRecords.of(run.records), [history, run]);
  const isBehind = !showsAll && history.eventCount < run.eventCount;
  const isSeeking = useSession((state) => state.pendingSeek !== null);
  const [isPointedAt, setPointedAt] = useState(false);
  const isPlaying = useSession((state) => state.mode === 'playing');
  const isHeld = isPointedAt && isPlaying;
  // Keep showing the previous lines while the run's history is still being read or a seek is under way. New lines would
  // shift the list, and move a line from under the pointer.
  const isGrowing = isBehind || isSeeking;
  const last = useRef<{ readonly run: Run; readonly lines: readonly EventFeedLine[] } | null>(null);
  if (!(isGrowing || isHeld) || last.current?.run !== run) {
    const feed = { records: run.records, history, eventCount: run.eventCount };
    last.current = { run, lines: isGrowing ? [] : eventFeedLines(feed, showsAll, MAX_LINES) };
  }
  const { lines } = last.current;
  const readEvents = runHistoryOf(run).eventCount;
  const isReading = !showsAll && !isSeeking && readEvents < run.eventCount;
  const readUntil = isReading ? run.events.atMicrosOf(readEvents - 1) : undefined;
  return (
    <section className={styles['feed']} aria-label="Events">
      <header className={styles['header']}>
        {readUntil !== undefined && (
          <p className={styles['behind']}>Read up to {formatTime(readUntil)}</p>
        )}
        {isHeld && readUntil === undefined && (
          <p className={styles['behind']}>Paused while you point at it</p>
        )}
        <Button variant="link" aria-pressed={showsAll} onClick={() => setShowsAll(!showsAll)}>
          {showsAll ? 'key events only' : 'all events'}
        </Button>
      </header>
      <div onPointerEnter={() => setPointedAt(true)} onPointerLeave={() => setPointedAt(false)}>
        {lines.length === 0 ? (
          !isGrowing && <p className={styles['empty']}>No key events yet.</p>
        ) : (
          <Lines lines={lines} protocol={run.protocol} records={records} showsAll={showsAll} />
        )}
      </div>
    </section>
  );
};

interface LinesProps {
  readonly lines: readonly EventFeedLine[];
  readonly protocol: Protocol;
  readonly records: Pick<Records, 'at' | 'between'>;
  readonly showsAll: boolean;
}

const Lines = ({ lines, protocol, records, showsAll }: LinesProps) => {
  const selected = useSession(({ selection }) =>
    selection?.kind === 'event' ? selection.index : null,
  );
  const hasSelected = lines.some(({ record }) => record.index === selected);
  // Size the column of times for the longest time in the list, since a run may last hours.
  const digits = Math.max(...lines.map(({ record }) => secondsText(record.atMicros).length));
  // React's style type does not include custom properties.
  const width = { '--digits': digits } as CSSProperties;
  return (
    // The whole list is a single tab stop, and the arrow keys move between its lines.
    <ol className={styles['lines']} style={width} onKeyDown={moveFocus}>
      {lines.map(({ record, lastEvent, hue }, place) => (
        <Line
          key={record.index}
          protocol={protocol}
          records={records}
          record={record}
          lastEvent={lastEvent}
          epoch={hue.epoch}
          tone={hue.tone}
          showsAll={showsAll}
          isSelected={record.index === selected}
          isStop={hasSelected ? record.index === selected : place === 0}
        />
      ))}
    </ol>
  );
};

interface LineProps extends Pick<LinesProps, 'protocol' | 'records' | 'showsAll'> {
  readonly record: EventRecord;
  readonly lastEvent: number;
  readonly epoch: number | null;
  readonly tone: EventFeedLine['hue']['tone'];
  readonly isSelected: boolean;
  readonly isStop: boolean;
}

const Line = memo(
  ({
    protocol,
    records,
    record,
    lastEvent,
    epoch,
    tone,
    showsAll,
    isSelected,
    isStop,
  }: LineProps) => {
    const session = useContextSession();
    const canInspect = useSession(({ inspectorPlace }) => isSelected && inspectorPlace !== null);
    const { index, atMicros, node } = record;
    const told = showsAll
      ? describeEvent(protocol, record)
      : narrateEventOrLinkChanges(protocol, records, { event: index, lastEvent }, lastEvent + 1);
    if (told === null) return null;
    const cited = citationOf(protocol, told);
    const isIntervention = record.kind === 'intervention';
    const name = isIntervention ? null : node;
    const time = secondsText(atMicros);
    const go = () => {
      session.seekToEvent(lastEvent + 1);
      session.select({ kind: 'event', index });
    };
    return (
      <li className={isSelected ? styles['selected'] : styles['line']}>
        <button
          type="button"
          className={styles['go']}
          tabIndex={isStop ? 0 : -1}
          aria-label={`${time} s: ${name === null ? '' : `${name} `}${told.text}`}
          aria-current={isSelected}
          onClick={go}
        />
        <time translate="no" className={styles['time']} aria-hidden="true">
          {time}
        </time>
        <span className={styles['sign']} aria-hidden="true">
          {isIntervention ? (
            <InterventionIcon intervention={record.entry.intervention} />
          ) : (
            <span className={styles['dot']} style={{ background: nodeColour({ epoch, tone }) }} />
          )}
        </span>
        <p className={isEventEmphasised(protocol, record) ? styles['important'] : styles['text']}>
          <span aria-hidden="true">
            {name !== null && <b className={styles['name']}>{name}</b>}{' '}
            <SentenceWithValues text={told.text} />
          </span>
          {/* The space lets the line break before the citation. */}{' '}
          {cited && <CitationLink cited={cited} isStop={isSelected} />}{' '}
          {canInspect && (
            <Button
              variant="link"
              className={styles['inspect'] ?? ''}
              onClick={() => session.inspect({ kind: 'event', index })}
            >
              Look inside
            </Button>
          )}
        </p>
      </li>
    );
  },
);

const moveFocus = (event: KeyboardEvent<HTMLOListElement>): void => {
  const forward = event.key === 'ArrowDown';
  if (!forward && event.key !== 'ArrowUp') return;
  const line = document.activeElement?.closest('li');
  const next = forward ? line?.nextElementSibling : line?.previousElementSibling;
  const button = next?.querySelector('button');
  if (!button) return;
  event.preventDefault();
  button.focus();
};
