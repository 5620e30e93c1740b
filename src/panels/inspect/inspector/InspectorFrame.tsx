import { type ReactNode, useRef, useState } from 'react';
import type { StageMenuAction } from '../../../session/actions/stage-menus.ts';
import {
  type InspectorButton,
  performInspectorAction,
} from '../../../session/inspector/panel-actions.ts';
import { goTo } from '../../../session/routing/opening.ts';
import { useContextSession } from '../../../session/store.ts';
import { CANCEL } from '../../../text/standard-shortcuts.ts';
import { Button } from '../../../ui/Button.tsx';
import { focus } from '../../../ui/focus.ts';
import { IconButton } from '../../../ui/IconButton.tsx';
import { CrossIcon, DotsIcon } from '../../../ui/icons.tsx';
import type { MenuGroups } from '../../../ui/Menu.tsx';
import { MenuButton } from '../../../ui/MenuButton.tsx';
import { InspectorButtonRow } from './InspectorButtonRow.tsx';
import styles from './InspectorFrame.module.css';
import { useFocusOnSelectionChange } from './use-panel-focus.ts';
import { useRowCompactness } from './use-row-compactness.ts';

interface InspectorFrameProps {
  readonly title: string;
  /** A few words to show after the title, such as `crashed`. */
  readonly about?: string | undefined;
  /** A link to a related page. It appears in the menu, and also after the title if `about` is not set. */
  readonly link?: { readonly label: string; readonly href: string } | undefined;
  readonly buttons?: readonly InspectorButton[];
  /** Returns the menu's groups of actions. It is called only while the menu is open. */
  readonly menu?: () => readonly (readonly StageMenuAction[])[];
  /**
   * Rarely used controls, keyed by their names in the menu. Choosing a name shows that content instead of the panel's
   * body.
   */
  readonly pages?: Readonly<Record<string, ReactNode>>;
  readonly foot?: ReactNode;
  readonly children?: ReactNode;
}

/**
 * The frame of the inspector (the panel of a selected server, client, message, link or event): a header above a
 * scrolling body.
 */
export const InspectorFrame = ({
  title,
  about,
  link,
  buttons = [],
  menu,
  pages = {},
  foot,
  children,
}: InspectorFrameProps) => {
  const session = useContextSession();
  const [pageName, setPageName] = useState('');
  const frame = useRef<HTMLElement>(null);
  const content = useRef<HTMLDivElement>(null);
  const body = useRef<HTMLDivElement>(null);
  const density = useRowCompactness(frame, content);
  useFocusOnSelectionChange(frame);
  const page = pages[pageName];
  // Forget a page that no longer applies. Otherwise it would reopen by itself as soon as it applied again.
  if (!page && pageName !== '') setPageName('');
  const pageNames = Object.keys(pages).filter((name) => pages[name]);
  const groups = (): MenuGroups =>
    [
      ...(menu?.() ?? []).map((group) =>
        group.map((action) => ({
          label: action.label,
          shortcut: action.shortcut,
          onSelect: () => performInspectorAction(session, action),
        })),
      ),
      pageNames.map((name) => ({ label: `${name}…`, onSelect: () => setPageName(name) })),
      link ? [{ label: link.label, onSelect: () => goTo(link.href) }] : [],
    ].filter(({ length }) => length > 0);
  const leavePage = (): void => {
    setPageName('');
    body.current?.focus();
  };
  return (
    <section
      ref={frame}
      className={styles['frame']}
      aria-label={`Inside ${title}`}
      data-density={density}
    >
      <header className={styles['header']}>
        <div className={styles['title']}>
          <h2 translate="no">{title}</h2>{' '}
          {about ? <p>{about}</p> : link && <a href={link.href}>{link.label}</a>}
        </div>
        <InspectorButtonRow buttons={buttons} label={`Actions for ${title}`} />
        {pageNames.length > 0 && (
          <MenuButton aria-label={`More for ${title}`} groups={groups}>
            <DotsIcon />
          </MenuButton>
        )}
        <IconButton
          label="Close the panel"
          shortcut={CANCEL}
          variant="bare"
          onClick={() => session.select(null)}
        >
          <CrossIcon />
        </IconButton>
      </header>
      <div
        ref={body}
        className={styles['body']}
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a part that scrolls must be reachable by keyboard
        tabIndex={0}
        role="group"
        aria-label={pageName || `Contents of ${title}`}
      >
        {page && (
          <div key={pageName} className={styles['page']}>
            <Button ref={focus} variant="link" onClick={leavePage}>
              Back to {title}
            </Button>
            {page}
          </div>
        )}
        <div ref={content} className={styles['content']}>
          {!page && children}
        </div>
      </div>
      {!page && foot}
    </section>
  );
};
