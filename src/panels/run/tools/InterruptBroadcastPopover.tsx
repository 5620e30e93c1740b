import { interruptBroadcastForm } from '../../../session/actions/interrupt-broadcast.ts';
import { useContextSession } from '../../../session/store.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import { Checklist } from '../../../ui/Checklist.tsx';
import { Popover } from '../../../ui/Popover.tsx';

interface InterruptBroadcastPopoverProps {
  readonly node: NodeId;
  readonly anchor: HTMLElement;
  readonly onClose: () => void;
}

/** Crashes a server partway through sending its messages. */
export const InterruptBroadcastPopover = ({
  node,
  anchor,
  onClose,
}: InterruptBroadcastPopoverProps) => {
  const form = interruptBroadcastForm(useContextSession(), node, onClose);
  if (form === null) return null;
  const cancel = (): void => {
    anchor.focus();
    onClose();
  };
  return (
    <Popover title="Crash while sending" anchor={anchor} side="top" onClose={cancel}>
      <Checklist {...form} />
    </Popover>
  );
};
