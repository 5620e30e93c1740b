import { Menu as Base } from '@base-ui/react/menu';
import { type FocusEvent, useRef } from 'react';
import styles from './Menu.module.css';

/** A command in a menu. */
export interface MenuItem {
  readonly label: string;
  /** A few words that follow the label in softer type. */
  readonly detail?: string | undefined;
  readonly shortcut?: string | undefined;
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

/** A menu of commands, open while mounted. */
export const Menu = ({ groups, anchor, side, onClose }: MenuProps) => {
  const isOpening = useRef(true);
  // Without a trigger of its own, the library focuses the popup rather than the first item.
  const focusFirstItem = ({ currentTarget }: FocusEvent<HTMLElement>): void => {
    if (!isOpening.current) return;
    isOpening.current = false;
    const current = currentTarget.querySelector<HTMLElement>('[aria-current]');
    (current ?? currentTarget.querySelector<HTMLElement>('[role="menuitem"]'))?.focus();
    // The popup gets its height only once it has been positioned.
    if (current) requestAnimationFrame(() => current.scrollIntoView({ block: 'center' }));
  };
  const close = (): void => {
    // A dialog that the command opens returns the focus to whatever has it now.
    anchor.focus();
    onClose();
    // The library can focus an item again just before the menu unmounts. A slow frame would come after
    // the page has moved the lost focus elsewhere.
    setTimeout(() => document.activeElement === document.body && anchor.focus());
  };
  return (
    <Base.Root
      open
      modal={false}
      onOpenChange={(isOpen, { event, reason }) => {
        const { target } = event;
        // A click on the button closes the menu itself.
        if (isOpen || (target instanceof Node && anchor.contains(target))) return;
        if (reason === 'outside-press') onClose();
        else if (reason !== 'item-press') close();
      }}
    >
      <Base.Portal>
        <Base.Positioner
          className={styles['positioner']}
          anchor={anchor}
          side={side}
          positionMethod="fixed"
          sideOffset={6}
          collisionPadding={8}
        >
          <Base.Popup
            className={styles['popup']}
            aria-label={anchor.ariaLabel ?? anchor.textContent}
            finalFocus={false}
            onFocus={focusFirstItem}
            onKeyDown={(event) => {
              if (event.key !== 'Tab') return;
              event.preventDefault();
              close();
            }}
          >
            {groups
              .map((group) => group.filter((item) => item !== false))
              .filter(({ length }) => length > 0)
              .map((items) => (
                <Base.Group
                  key={items[0]?.label}
                  className={styles['group']}
                  aria-label={items[0]?.isHeading ? items[0].label : undefined}
                >
                  {items.map(
                    ({
                      label,
                      detail,
                      isChecked,
                      isCurrent,
                      isDisabled = false,
                      isHeading,
                      shortcut,
                      onSelect,
                    }) => (
                      <Base.Item
                        key={label}
                        className={styles['item']}
                        disabled={isDisabled}
                        aria-current={isCurrent || undefined}
                        data-heads={isHeading || undefined}
                        {...(isChecked !== undefined && {
                          role: 'menuitemradio',
                          'aria-checked': isChecked,
                        })}
                        onClick={() => {
                          if (isChecked === undefined) close();
                          onSelect();
                        }}
                      >
                        {label}
                        {detail !== undefined && (
                          <span className={styles['detail']}> {detail}</span>
                        )}
                        {shortcut !== undefined && (
                          <span className={styles['key']} translate="no" aria-hidden="true">
                            {shortcut}
                          </span>
                        )}
                      </Base.Item>
                    ),
                  )}
                </Base.Group>
              ))}
          </Base.Popup>
        </Base.Positioner>
      </Base.Portal>
    </Base.Root>
  );
};
