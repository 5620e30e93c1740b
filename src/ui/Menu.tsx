import { type KeyboardEvent, useEffect, useEffectEvent, useLayoutEffect, useRef } from 'react';
import { createPortal } from 'react-dom';
import type { Shortcut } from '../text/shortcut.ts';
import { formatShortcut } from '../text/shortcut.ts';
import styles from './Menu.module.css';
import { findButtonByKey, findButtonByText } from './menu-keys.ts';
import { placeMenu } from './place-menu.ts';
import { useSteady } from './use-steady.ts';

/** A command in a menu. */
export interface MenuItem {
  readonly label: string;
  /** A few words that follow the label in softer type. */
  readonly detail?: string | undefined;
  readonly shortcut?: Shortcut | undefined;
  /** Marks the present place in a list of places. The menu opens with the focus there. */
  readonly isCurrent?: boolean;
  /** Makes a group's first item its heading. */
  readonly isHeading?: boolean;
  /** Makes it one of its group's radio buttons, which leave the menu open. */
  readonly isChecked?: boolean;
  /** The keyboard still reaches it, so that its `detail` can give the reason. */
  readonly isDisabled?: boolean;
  readonly onSelect: () => void;
}

/** The items of a menu, in groups that are separated by a line. Items that are `false` are left out. */
export type MenuGroups = readonly (readonly (MenuItem | false)[])[];

export interface MenuProps {
  readonly groups: MenuGroups;
  /** The button that opened the menu. It names the menu and gets the focus back. */
  readonly anchor: HTMLElement;
  readonly side: 'top' | 'bottom';
  readonly onClose: () => void;
}

/** Letters that follow each other this quickly spell the start of one label. */
const TYPING_MILLIS = 500;

const Item = ({ item, close }: { readonly item: MenuItem; readonly close: () => void }) => {
  const { label, detail, isChecked, isCurrent, isDisabled, isHeading, shortcut, onSelect } = item;
  return (
    <button
      type="button"
      className={styles['item']}
      role="menuitem"
      tabIndex={-1}
      aria-disabled={isDisabled || undefined}
      aria-current={isCurrent || undefined}
      data-heads={isHeading || undefined}
      {...(isChecked !== undefined && { role: 'menuitemradio', 'aria-checked': isChecked })}
      onMouseMove={({ currentTarget }) => currentTarget.focus({ preventScroll: true })}
      onClick={() => {
        if (isDisabled) return;
        if (isChecked === undefined) close();
        onSelect();
      }}
    >
      {label}
      {detail !== undefined && <span className={styles['detail']}> {detail}</span>}
      {shortcut !== undefined && (
        <span className={styles['key']} translate="no" aria-hidden="true">
          {formatShortcut(shortcut)}
        </span>
      )}
    </button>
  );
};

/** Returns a menu's groups as they are shown. Even in a steady menu, a disabled item can become enabled. */
const useGroups = (groups: MenuGroups) => {
  const live = groups
    .map((group) => group.filter((item) => item !== false))
    .filter(({ length }) => length > 0);
  const [steady, handlers] = useSteady(live);
  const update = (item: MenuItem): MenuItem =>
    (item.isDisabled && live.flat().find(({ label }) => label === item.label)) || item;
  return [steady.map((items) => items.map(update)), handlers] as const;
};

/** A menu of commands, open while mounted. Base UI's menu takes three renders and four layouts to open. */
export const Menu = ({ groups, anchor, side, onClose }: MenuProps) => {
  const popup = useRef<HTMLDivElement>(null);
  const typing = useRef({ text: '', atMillis: 0 });
  const [shown, steadyHandlers] = useGroups(groups);
  const words = JSON.stringify(shown);
  // biome-ignore lint/correctness/useExhaustiveDependencies: other words give the menu another size
  useLayoutEffect(() => {
    if (popup.current) placeMenu(popup.current, anchor, side);
    // During Play, the item that has the focus can go.
    if (document.activeElement === document.body) popup.current?.querySelector('button')?.focus();
  }, [anchor, side, words]);
  useLayoutEffect(() => {
    const current = popup.current?.querySelector<HTMLElement>('[aria-current]');
    (current ?? popup.current?.querySelector('button'))?.focus({ preventScroll: true });
    current?.scrollIntoView({ block: 'center' });
  }, []);
  const onOutsideEvent = useEffectEvent(({ target, type }: Event): void => {
    const menu = popup.current;
    if (menu === null || (target instanceof Node && menu.contains(target))) return;
    if (type === 'resize' || type === 'scroll') placeMenu(menu, anchor, side);
    // A click on the button closes the menu itself.
    else if (!(target instanceof Node && anchor.contains(target))) onClose();
  });
  useEffect(() => {
    const listening = new AbortController();
    for (const type of ['pointerdown', 'focusin', 'resize', 'scroll'])
      window.addEventListener(type, onOutsideEvent, { capture: true, signal: listening.signal });
    return () => listening.abort();
  }, []);
  const close = (): void => {
    // A dialog that the command opens returns the focus to whatever has it now.
    anchor.focus();
    onClose();
  };
  const onKeyDown = (event: KeyboardEvent<HTMLElement>): void => {
    const { altKey, ctrlKey, currentTarget, key, metaKey, timeStamp } = event;
    const before = timeStamp - typing.current.atMillis < TYPING_MILLIS ? typing.current.text : '';
    const isLetter = key.length === 1 && !(altKey || ctrlKey || metaKey);
    const text = isLetter ? (before + key.toLowerCase()).trimStart() : '';
    typing.current = { text, atMillis: timeStamp };
    const button = findButtonByKey(currentTarget, key);
    if (key === 'Escape' || key === 'Tab') close();
    else if (text !== '') findButtonByText(currentTarget, text)?.focus();
    else if (button) button.focus();
    else return;
    event.preventDefault();
    // A dialog around the button stays open.
    event.stopPropagation();
  };
  return createPortal(
    <div
      ref={popup}
      className={styles['popup']}
      role="menu"
      tabIndex={-1}
      aria-label={anchor.ariaLabel ?? anchor.textContent}
      onKeyDown={onKeyDown}
      {...steadyHandlers}
    >
      {shown.map((items, index) => (
        <div
          // biome-ignore lint/suspicious/noArrayIndexKey: a group outlives its first item
          key={index}
          className={styles['group']}
          role="group"
          aria-label={items[0]?.isHeading ? items[0].label : undefined}
        >
          {items.map((item) => (
            <Item key={item.label} item={item} close={close} />
          ))}
        </div>
      ))}
    </div>,
    // A modal dialog hides all but its own portal from screen readers.
    anchor.closest('[data-base-ui-portal]') ?? document.body,
  );
};
