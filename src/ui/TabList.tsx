import type { KeyboardEvent } from 'react';
import styles from './TabList.module.css';

export interface Tab<Id extends string> {
  readonly id: Id;
  readonly label: string;
}

interface TabListProps<Id extends string> {
  readonly label: string;
  readonly tabs: readonly Tab<Id>[];
  /** The selected tab, or null if the panel is closed. */
  readonly active: Id | null;
  /** The ID of the tab panel. */
  readonly panelId: string;
  readonly onChange: (id: Id) => void;
}

const stepOf = (key: string): number | null => {
  if (key === 'ArrowRight') return 1;
  return key === 'ArrowLeft' ? -1 : null;
};

/** Returns a tab's element ID, for `aria-labelledby`. */
export const tabId = (panelId: string, id: string): string => `${panelId}-tab-${id}`;

/** Scrolls a row that overflows until the tab is in view. */
export const revealTab = (tab: HTMLElement | null): void => {
  const row = tab?.parentElement;
  if (!tab || !row || row.scrollWidth <= row.clientWidth) return;
  const offset = tab.getBoundingClientRect().left - row.getBoundingClientRect().left;
  row.scrollLeft += offset - (row.clientWidth - tab.offsetWidth) / 2;
};

/** Reveals a tab once the browser has laid it out. Measuring it during a render would force a layout. */
const revealAfterLayout = (tab: HTMLElement | null): (() => void) => {
  const observer = new ResizeObserver(() => revealTab(tab));
  if (tab) observer.observe(tab);
  return () => observer.disconnect();
};

/** A row of tabs, navigated with the arrow keys, Home and End. */
export const TabList = <Id extends string>({
  label,
  tabs,
  active,
  panelId,
  onChange,
}: TabListProps<Id>) => {
  const stop = active ?? tabs[0]?.id;
  const onKeyDown = (event: KeyboardEvent<HTMLDivElement>): void => {
    const step = stepOf(event.key);
    const from = tabs.findIndex(({ id }) => tabId(panelId, id) === document.activeElement?.id);
    if (from === -1 || (step === null && event.key !== 'Home' && event.key !== 'End')) return;
    const to =
      step === null
        ? event.key === 'Home'
          ? 0
          : tabs.length - 1
        : (from + step + tabs.length) % tabs.length;
    const next = tabs[to];
    if (next === undefined) return;
    event.preventDefault();
    event.stopPropagation();
    onChange(next.id);
    document.getElementById(tabId(panelId, next.id))?.focus();
  };
  return (
    <div role="tablist" aria-label={label} className={styles['list']} onKeyDown={onKeyDown}>
      {tabs.map(({ id, label: words }) => (
        <button
          key={id}
          ref={id === active ? revealAfterLayout : null}
          id={tabId(panelId, id)}
          type="button"
          role="tab"
          aria-selected={id === active}
          aria-controls={id === active ? panelId : undefined}
          tabIndex={id === stop ? 0 : -1}
          className={styles['tab']}
          onClick={() => onChange(id)}
        >
          {words}
        </button>
      ))}
    </div>
  );
};
