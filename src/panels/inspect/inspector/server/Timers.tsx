import { useEffect, useRef } from 'react';
import { useOwnSession } from '../../../../session/store.ts';
import { spanText, wordsOf } from '../../../../session/text/format.ts';
import type { NodeView, TimerView } from '../../../../sim/protocol/world-view.ts';
import { isManualWait } from '../../../../sim/scenario/manual-timeouts.ts';
import { Button } from '../../../../ui/Button.tsx';
import { epochColour } from '../../../../ui/epoch.ts';
import { Section } from '../Section.tsx';
import styles from './Timers.module.css';

interface TimersProps {
  readonly node: NodeView;
  readonly epoch: number | null;
}

/** A node's running timers, each with a button that fires it. */
export const Timers = ({ node, epoch }: TimersProps) => (
  <Section title="Timers">
    {node.timers.length === 0 ? (
      <p className={styles['note']}>No timers are running.</p>
    ) : (
      <ul className={styles['timers']}>
        {node.timers.map((timer) => (
          <Timer key={timer.name} node={node} timer={timer} epoch={epoch} />
        ))}
      </ul>
    )}
  </Section>
);

interface TimerProps extends TimersProps {
  readonly timer: TimerView;
}

/** Formats a timer's remaining time. */
const leftText = (timer: TimerView, micros: number): string => {
  if (isManualWait(timer.firesAtMicros - timer.setAtMicros)) return 'manual';
  return timer.firesAtMicros <= micros
    ? 'is due'
    : `fires in ${spanText(timer.firesAtMicros - micros)}`;
};

const shareLeft = ({ setAtMicros, firesAtMicros }: TimerView, micros: number): number => {
  const whole = firesAtMicros - setAtMicros;
  return whole <= 0 ? 0 : Math.min(1, Math.max(0, (firesAtMicros - micros) / whole));
};

const Timer = ({ node, timer, epoch }: TimerProps) => {
  const session = useOwnSession();
  const bar = useRef<HTMLSpanElement>(null);
  const left = useRef<HTMLSpanElement>(null);
  const { name, setAtMicros, firesAtMicros } = timer;
  useEffect(() => {
    const running = { name, setAtMicros, firesAtMicros };
    const draw = (micros: number) => {
      if (bar.current) bar.current.style.transform = `scaleX(${shareLeft(running, micros)})`;
      const text = leftText(running, micros);
      if (left.current && left.current.textContent !== text) left.current.textContent = text;
    };
    draw(session.shownMicros());
    return session.onFrame(draw);
  }, [name, setAtMicros, firesAtMicros, session]);
  return (
    <li className={styles['timer']}>
      <span className={styles['name']}>{wordsOf(name)}</span>
      <span ref={left} className={styles['left']}>
        {leftText(timer, session.shownMicros())}
      </span>
      {node.kind === 'server' && node.status !== 'down' && (
        <Button
          className={styles['fire'] ?? ''}
          aria-label={`Fire now: ${wordsOf(name)}`}
          onClick={() => session.intervene({ kind: 'fireTimer', node: node.id, timer: name })}
        >
          Fire now
        </Button>
      )}
      <span className={styles['track']} aria-hidden="true">
        <span ref={bar} className={styles['bar']} style={{ background: epochColour(epoch) }} />
      </span>
    </li>
  );
};
