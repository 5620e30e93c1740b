import { useLayoutEffect, useRef, useState } from 'react';
import { showSideView } from '../../../../session/page/side-view.ts';
import { session, useSession } from '../../../../session/store.ts';
import { Button } from '../../../../ui/Button.tsx';
import type { MachineStates } from './machine-states.ts';
import styles from './StateRow.module.css';

const showChart = (index: number): void => {
  session.store.setState({ chart: `${index}` });
  showSideView('states');
};

/** The states of a server's machine on one line, or only the present one if they do not fit. */
export const StateRow = ({
  states,
  chartIndex,
  colour,
}: MachineStates & { readonly colour: string }) => {
  const isPair = useSession(({ companion }) => companion !== null);
  const list = useRef<HTMLUListElement>(null);
  const [fits, setFits] = useState(true);
  // A nested state's name has its path, so the row's length can change while its box does not.
  const names = states.map(({ name }) => name).join();
  useLayoutEffect(() => {
    void names;
    const { current } = list;
    if (current === null) return undefined;
    const measure = (): void => {
      if (current.scrollWidth > current.clientWidth) setFits(false);
    };
    measure();
    const observer = new ResizeObserver(measure);
    observer.observe(current);
    return () => observer.disconnect();
  }, [names]);
  const shown = states.filter(({ isCurrent }) => fits || isCurrent);
  return (
    <div className={styles['row']}>
      <span aria-hidden="true">State</span>
      <ul ref={list} aria-label="State">
        {shown.map(({ isCurrent, name }) => (
          <li
            key={name}
            aria-current={isCurrent}
            style={isCurrent ? { background: colour } : undefined}
          >
            {name}
          </li>
        ))}
        {shown.length === 0 && <li>none</li>}
      </ul>
      {chartIndex >= 0 && !isPair && (
        <Button
          look="link"
          tip="Show these states with their transitions"
          onClick={() => showChart(chartIndex)}
        >
          Chart
        </Button>
      )}
    </div>
  );
};
