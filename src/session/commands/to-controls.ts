import type { Session } from '../store.ts';
import type { PageCommand } from './command.ts';

/** Returns the props of an `IconButton` that runs a command. */
export const iconButtonPropsOf = (command: PageCommand, cluster: Session) => ({
  label: command.shortLabel ?? command.label,
  shortcut: command,
  onClick: (): void => command.run(cluster, command.keys[0]),
});

/** Returns the menu item that runs a command, or false if the command is not offered now. */
export const menuItemOf = (command: PageCommand, cluster: Session) => {
  const { onClick, ...names } = iconButtonPropsOf(command, cluster);
  return (command.isOffered?.(cluster) ?? true) && { ...names, onSelect: onClick };
};
