import { useEffect, useRef } from 'react';
import { useContextSession, useSession } from '../../session/store.ts';
import { colourOfCopy } from '../../session/view/cluster-summary.ts';
import { isCopyHovered } from '../../session/view/hovered-copy.ts';
import type { Copy } from '../../sim/protocol/copies.ts';
import { cssColour } from '../../ui/epoch.ts';
import { useStageViewModel } from '../use-stage.ts';
import type { ChipVariant } from './ValueChip.tsx';

/**
 * Returns the props for the chip of a `Copy` (one server's copy of a write). Pointing at the chip, or focusing it,
 * highlights every copy of that write.
 */
export const useChipPropsOfCopy = (copy: Copy | null) => {
  const session = useContextSession();
  const isLit = useSession((state) => copy !== null && isCopyHovered(state, copy));
  const color = useStageViewModel(
    ({ summary, palette }) => copy && cssColour(colourOfCopy(summary, copy), palette),
  );
  const isPointing = useRef(false);
  const enter = (): void => {
    isPointing.current = true;
    session.setHoveredCopy(copy);
  };
  const leave = (): void => {
    if (isPointing.current) session.setHoveredCopy(null);
    isPointing.current = false;
  };
  // biome-ignore lint/correctness/useExhaustiveDependencies: a chip that goes or changes gets no leave event
  useEffect(() => leave, [copy?.id]);
  const form: ChipVariant = copy?.isVariable ? 'variable' : (copy?.state ?? 'empty');
  return {
    form,
    isLit,
    color: color ?? undefined,
    onPointerEnter: enter,
    onPointerLeave: leave,
    onFocus: enter,
    onBlur: leave,
  };
};
