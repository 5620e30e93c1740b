import { glossary } from 'virtual:glossary';
import { type RefObject, useMemo } from 'react';
import { readCustomSite } from '../../../sandbox/native/site.ts';
import { listEntries } from '../../../scenario/glossary-entries.ts';
import { Popover } from '../../../ui/Popover.tsx';
import { TermDefinition } from './TermDefinition.tsx';

interface TermPopoverProps {
  readonly id: string;
  readonly anchor: RefObject<HTMLAnchorElement | null>;
  readonly onClose: () => void;
}

/**
 * Finds a glossary entry by its ID. A custom protocol's entry takes precedence over a built-in one with the same ID.
 */
const findEntry = (id: string) =>
  [...listEntries(readCustomSite()?.catalogue ?? []), ...glossary].find((each) => each.id === id);

/** The definition of an underlined term. */
export const TermPopover = ({ anchor, id, onClose }: TermPopoverProps) => {
  const entry = useMemo(() => findEntry(id), [id]);
  return (
    entry && (
      <Popover title={entry.term} anchor={anchor} align="start" large onClose={onClose}>
        <TermDefinition entry={entry} onFollow={onClose} />
      </Popover>
    )
  );
};
