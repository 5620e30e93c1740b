import { useEffect, useRef, useState } from 'react';
import { ChevronIcon } from '../../../ui/icons.tsx';
import { MenuButton } from '../../../ui/MenuButton.tsx';
import { revealTab, type Tab, TabList } from '../../../ui/TabList.tsx';
import styles from './SideView.module.css';

interface SideViewTabsProps {
  readonly tabs: readonly Tab<string>[];
  readonly active: string;
  readonly panelId: string;
  readonly onChange: (id: string) => void;
}

/** A tab counts as fully visible if this fraction of it is in view, since only its padding is then cut off. */
const WHOLE_SHARE = 0.95;

/** The side view's tabs, always in one row. A menu lists them if they overflow. */
export const SideViewTabs = (list: SideViewTabsProps) => {
  const row = useRef<HTMLDivElement>(null);
  const [overflows, setOverflows] = useState(false);
  // biome-ignore lint/correctness/useExhaustiveDependencies: a new tab must be observed too
  useEffect(() => {
    const { current } = row;
    const tabs = current?.firstElementChild;
    if (!current || !tabs) return;
    const sizes = new ResizeObserver(() => {
      setOverflows(tabs.scrollWidth > current.clientWidth);
      // Scroll the selected tab back into view, because the overflow menu takes space from the tabs when it appears.
      revealTab(tabs.querySelector('[aria-selected="true"]'));
    });
    const edges = new IntersectionObserver(
      (entries) => {
        for (const { intersectionRatio, target } of entries)
          target.toggleAttribute('data-cut', intersectionRatio < WHOLE_SHARE);
      },
      { root: tabs, threshold: WHOLE_SHARE },
    );
    for (const element of [current, tabs, ...tabs.children]) sizes.observe(element);
    for (const tab of tabs.children) edges.observe(tab);
    return () => {
      sizes.disconnect();
      edges.disconnect();
    };
  }, [list.tabs.length]);
  return (
    <div ref={row} className={styles['tabs']}>
      <TabList label="Views" {...list} />
      {overflows && (
        <MenuButton
          variant="bare"
          aria-label="All views"
          className={styles['options'] ?? ''}
          groups={() => [
            list.tabs.map(({ id, label }) => ({ label, onSelect: () => list.onChange(id) })),
          ]}
        >
          All <ChevronIcon />
        </MenuButton>
      )}
    </div>
  );
};
