import {
  type CSSProperties,
  type KeyboardEvent,
  memo,
  type PointerEvent,
  useLayoutEffect,
  useMemo,
  useRef,
} from 'react';
import { violationOutcomesOf } from '../../../narration/index.ts';
import type { ScriptEdit } from '../../../session/branches/script.ts';
import { deleteEntries, moveEntries } from '../../../session/branches/script-edits.ts';
import type { RunHistory } from '../../../session/history/run-history.ts';
import { pageSession } from '../../../session/store.ts';
import { secondsText } from '../../../session/text/format.ts';
import type { Run } from '../../../sim/run/run.ts';
import type { ScriptEntry } from '../../../sim/scenario/intervention.ts';
import { formatAriaShortcut, formatShortcut } from '../../../text/shortcut.ts';
import { NUDGE, REMOVE } from '../../../text/standard-shortcuts.ts';
import { tipAttributes } from '../../../ui/Button.tsx';
import { epochColour } from '../../../ui/epoch.ts';
import { createTextMeasurer } from '../../../ui/measure-text.ts';
import { SentenceWithValues } from '../../common/SentenceWithValues.tsx';
import { collectFlags } from './collect-flags.ts';
import styles from './EventFlags.module.css';
import {
  type EventFlag,
  type FlagTone,
  mergedFlagsText,
  type PlacedFlag,
  placeFlags,
} from './flags.ts';
import type { PaintedCanvasRange } from './painter.ts';
import { microsToX } from './time-scale.ts';

const toneClass: Readonly<Record<FlagTone, string>> = {
  harm: '',
  repair: '',
  other: styles['other'] ?? '',
  elected: styles['moment'] ?? '',
  moment: styles['moment'] ?? '',
  broken: styles['broken'] ?? '',
};

const LABEL_PADDING = 20;
/** How far a label may extend before the start of the run, in pixels. */
const ROOM_BEFORE = 12;

interface EventFlagsProps {
  readonly run: Run;
  readonly history: RunHistory;
  readonly sheet: PaintedCanvasRange;
  /** A string that changes whenever more of the run's history has been read. The flags are rebuilt when it changes. */
  readonly known: string;
  readonly eventCount: number;
  /** Scrolls a time into view. */
  readonly onReveal: (micros: number) => void;
}

/**
 * The flags (labels of actions, key events and violations) above the diagram's lifelines. They are positioned on the
 * sheet, the painted time range, so that they scroll with it.
 */
export const EventFlags = ({
  run,
  history,
  sheet,
  known,
  eventCount,
  onReveal,
}: EventFlagsProps) => {
  const placed = useMemo(() => {
    void known;
    const { window, width } = sheet;
    const flags = collectFlags(
      {
        protocol: run.protocol,
        scenario: run.scenario,
        records: run.records,
        broken: run.broken,
        violations: violationOutcomesOf(run),
        history,
      },
      window,
    );
    const toX = (micros: number) => microsToX(window, width, micros);
    const ruler = createTextMeasurer();
    const widthOf = (label: string): number => ruler(label) + LABEL_PADDING;
    return placeFlags(flags, toX, widthOf, toX(0) - ROOM_BEFORE);
  }, [run, history, sheet, known]);
  const list = useRef<HTMLDivElement>(null);
  /** The entry whose flag regains the focus after an edit moves it. */
  const wanted = useRef<ScriptEntry | null>(null);
  useLayoutEffect(() => {
    if (wanted.current === null) return;
    const place = placed.findIndex(({ flag }) => flag.entries[0] === wanted.current);
    const buttons = list.current?.querySelectorAll('button');
    if (place < 0) return;
    wanted.current = null;
    buttons?.[place]?.focus({ preventScroll: true });
  }, [placed]);
  const { window: shown, width } = sheet;
  const microsAPixel = shown.spanMicros / width;
  const edit = useMemo(
    () => ({
      microsAPixel,
      apply: (made: ScriptEdit, keepsFocus: boolean) => {
        wanted.current = keepsFocus ? made.becomes : null;
        pageSession.edit(made);
      },
    }),
    [microsAPixel],
  );
  const latest = placed.findLast(({ flag }) => flag.event < eventCount) ?? placed[0];
  return (
    // The flags share a single tab stop, on the latest flag. The arrow keys move between flags.
    // biome-ignore lint/a11y/noStaticElementInteractions: the keys are those of the buttons within
    <div ref={list} className={styles['flags']} onKeyDown={moveFocus}>
      {placed.map((each) => (
        <FlagMark
          key={`${each.flag.event} ${each.flag.tone}`}
          placed={each}
          isAhead={each.flag.event >= eventCount}
          isStop={each === latest}
          onReveal={onReveal}
          edit={edit}
        />
      ))}
    </div>
  );
};

interface FlagMarkProps {
  readonly placed: PlacedFlag;
  readonly isAhead: boolean;
  /** Whether the Tab key stops here. */
  readonly isStop: boolean;
  readonly onReveal: (micros: number) => void;
  readonly edit: FlagEdit;
}

/**
 * What a flag needs to edit the script when it is moved or deleted: the time scale, and a function that applies the
 * edit.
 */
interface FlagEdit {
  readonly microsAPixel: number;
  readonly apply: (edit: ScriptEdit, keepsFocus: boolean) => void;
}

/** The pointer movement, in pixels, that turns a press on a flag into a drag. */
const SLACK = 4;
/** The distance in pixels that Shift and an arrow key move a flag. */
const KEY_STEP = 6;

/** Lets an intervention's flag be dragged in time, moved with Shift and an arrow, or deleted. */
const useFlagEdits = ({ atMicros, entries }: EventFlag, { microsAPixel, apply }: FlagEdit) => {
  const from = useRef<number | null>(null);
  const moved = useRef(false);
  const toMicros = (pixels: number): number => atMicros + pixels * microsAPixel;
  const shift = (element: Element, pixels: number): void => {
    const flag = element.parentElement;
    if (flag !== null) flag.style.translate = pixels === 0 ? '' : `${pixels.toFixed(1)}px`;
  };
  const onPointerDown = (event: PointerEvent<HTMLButtonElement>): void => {
    moved.current = false;
    if (event.button !== 0 || entries.length === 0) return;
    event.currentTarget.setPointerCapture(event.pointerId);
    from.current = event.clientX;
  };
  const onPointerMove = (event: PointerEvent<HTMLButtonElement>): void => {
    if (from.current === null) return;
    const pixels = event.clientX - from.current;
    moved.current ||= Math.abs(pixels) > SLACK;
    if (moved.current) shift(event.currentTarget, pixels);
  };
  const onPointerUp = (event: PointerEvent<HTMLButtonElement>): void => {
    if (from.current === null) return;
    const pixels = event.clientX - from.current;
    from.current = null;
    shift(event.currentTarget, 0);
    if (!moved.current || event.type === 'pointercancel') return;
    apply(moveEntries(pageSession.scriptNow(), entries, toMicros(pixels)), true);
  };
  const onKeyDown = (event: KeyboardEvent): void => {
    if (entries.length === 0) return;
    if (event.key === 'Delete' || event.key === 'Backspace') {
      apply(deleteEntries(pageSession.scriptNow(), entries), false);
    } else if (event.shiftKey && (event.key === 'ArrowRight' || event.key === 'ArrowLeft')) {
      const pixels = event.key === 'ArrowRight' ? KEY_STEP : -KEY_STEP;
      apply(moveEntries(pageSession.scriptNow(), entries, toMicros(pixels)), true);
    } else return;
    event.preventDefault();
    event.stopPropagation();
  };
  return {
    handlers: {
      onPointerDown,
      onPointerMove,
      onPointerUp,
      onPointerCancel: onPointerUp,
      onKeyDown,
    },
    /** Whether the latest click ended a drag. */
    wasDragged: (): boolean => moved.current,
  };
};

const moveFocus = (event: KeyboardEvent<HTMLDivElement>): void => {
  const forward = event.key === 'ArrowRight';
  if ((!forward && event.key !== 'ArrowLeft') || event.shiftKey) return;
  const buttons = [...event.currentTarget.querySelectorAll('button')];
  const place = buttons.findIndex((button) => button.matches(':focus'));
  const next = buttons[place + (forward ? 1 : -1)];
  if (place < 0 || !next) return;
  event.preventDefault();
  event.stopPropagation();
  next.focus({ preventScroll: true });
};

const unpoint = (): void => pageSession.setHover(null);

const FlagMark = memo(
  ({
    placed: { flag, x, labelX, labelled, hidden },
    isAhead,
    isStop,
    onReveal,
    edit,
  }: FlagMarkProps) => {
    const { handlers, wasDragged } = useFlagEdits(flag, edit);
    const isOurs = flag.entries.length > 0;
    const others = hidden.length === 0 ? '' : `. Also here: ${mergedFlagsText(hidden)}`;
    const style = {
      '--x': `${x.toFixed(1)}px`,
      '--shift': `${(labelX - x).toFixed(1)}px`,
      '--colour': colourOf(flag),
    } as CSSProperties; // React's style type does not include custom properties
    const classes = [
      styles['flag'],
      flag.entries.length > 0 ? styles['ours'] : '',
      toneClass[flag.tone],
      labelled ? '' : styles['mark'],
      isAhead ? styles['ahead'] : '',
    ];
    return (
      <div className={classes.join(' ')} style={style}>
        <button
          type="button"
          className={styles['label']}
          tabIndex={isStop ? 0 : -1}
          onFocus={() => {
            onReveal(flag.atMicros);
            pageSession.setHover({ kind: 'event', index: flag.event });
          }}
          onBlur={unpoint}
          onPointerEnter={() => pageSession.setHover({ kind: 'event', index: flag.event })}
          onPointerLeave={unpoint}
          aria-label={`${flag.label}: go to ${secondsText(flag.atMicros)} s, ${flag.sentence}${others}`}
          {...(isOurs
            ? {
                'aria-keyshortcuts': [NUDGE, REMOVE].map(formatAriaShortcut).join(' '),
                ...handlers,
              }
            : {})}
          {...tipAttributes({
            tip: `${secondsText(flag.atMicros)} s: ${flag.sentence}${others}${isOurs ? `. Drag it to another time; ${formatShortcut(REMOVE)} removes it.` : ''}`,
          })}
          onClick={() => {
            if (isOurs && wasDragged()) return;
            pageSession.seekToEvent(flag.event + 1);
            pageSession.select({ kind: 'event', index: flag.event });
          }}
        >
          {labelled && <SentenceWithValues text={flag.label} />}
        </button>
      </div>
    );
  },
);

const colourOf = ({ tone, epoch, isMild }: EventFlag): string => {
  if (isMild) return 'var(--caution)';
  switch (tone) {
    case 'harm':
    case 'broken':
      return 'var(--bad)';
    case 'repair':
      return 'var(--good)';
    case 'other':
      return 'var(--soft)';
    case 'elected':
    case 'moment':
      return epochColour(epoch);
  }
};
