import { Fragment, useLayoutEffect, useRef, useState } from 'react';
import { showSideView } from '../../../../session/page/side-view.ts';
import { pageSession } from '../../../../session/store.ts';
import { Button } from '../../../../ui/Button.tsx';
import styles from './MachineStateRow.module.css';
import type { ServerChartPosition } from './state-row.ts';

const showChart = (index: number): void => {
  pageSession.store.setState({ chart: `${index}` });
  showSideView('states');
};

interface Props {
  readonly parts: readonly ServerChartPosition[];
  /** The server's colour on the stage, which is used as the background of its current state. */
  readonly colour: string;
  readonly linksToChart: boolean;
}

/**
 * The one-line State row of a server's panel. It shows the transition that the displayed step took, if any. Otherwise
 * it lists all states if they fit, or only the current state.
 */
export const MachineStateRow = ({ parts, colour, linksToChart }: Props) => {
  const { chartIndex = -1, left } = parts.at(-1) ?? {};
  const list = useRef<HTMLUListElement>(null);
  const [overflowing, setOverflowing] = useState('');
  const content = JSON.stringify(parts);
  const fits = overflowing !== content;
  useLayoutEffect(() => {
    const { current } = list;
    if (current === null) return undefined;
    const measure = (): void => {
      if (current.scrollWidth > current.clientWidth) setOverflowing(content);
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(current);
    return () => observer.disconnect();
  }, [content]);
  return (
    <div className={styles['row']}>
      <ul ref={list} aria-label="State" data-fits={fits}>
        {parts.map((part) => {
          const shown = part.states.filter(({ isCurrent }) => isCurrent || (fits && !left));
          return (
            <Fragment key={part.chartIndex}>
              {part.label && (
                <li data-label data-tip={fits ? undefined : part.label}>
                  {part.label}:{' '}
                </li>
              )}
              {!part.label && (fits || !left) && (
                <li data-label aria-hidden="true">
                  State{' '}
                </li>
              )}
              {part.left && <li data-left>{part.left} → </li>}
              {shown.map(({ isCurrent, name }) => (
                <li
                  key={name}
                  aria-current={isCurrent}
                  style={isCurrent && !part.label ? { background: colour } : undefined}
                >
                  {name}
                </li>
              ))}
              {shown.length === 0 && <li>none</li>}
            </Fragment>
          );
        })}
      </ul>
      {chartIndex >= 0 && linksToChart && (
        <Button
          variant="link"
          tip="Show these states with their transitions"
          onClick={() => showChart(chartIndex)}
        >
          Chart
        </Button>
      )}
    </div>
  );
};
