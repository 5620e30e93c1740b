import {
  type ReactNode,
  useContext,
  useLayoutEffect,
  useRef,
  useState,
  useSyncExternalStore,
} from 'react';
import { PartContext, useOwnSession } from '../store.ts';
import { createPart } from './part.ts';

interface AfterStageProps {
  /** Whether it comes before the panels, as the caption and the stage's labels do. */
  readonly isEarly?: boolean;
  readonly children: ReactNode;
}

const DeferredPart = ({ children, isEarly = false }: AfterStageProps) => {
  const { relay } = useOwnSession();
  const [part] = useState(createPart);
  useLayoutEffect(() => relay.defer(part, isEarly), [isEarly, part, relay]);
  // New props would render the children too, so a held part keeps its old elements.
  const last = useRef(children);
  const shown = useSyncExternalStore(part.onRelease, part.isHeld, part.isHeld)
    ? last.current
    : children;
  useLayoutEffect(() => {
    last.current = shown;
  });
  return <PartContext value={part}>{shown}</PartContext>;
};

/**
 * Delays its children's rendering of an action until the stage has been painted.
 *
 * A nested `AfterStage` does nothing, and its children wait with the outer one. If it were released first, they
 * would render the new run with props that their parent had computed from the old one.
 */
export const AfterStage = (props: AfterStageProps) =>
  useContext(PartContext) === null ? <DeferredPart {...props} /> : props.children;
