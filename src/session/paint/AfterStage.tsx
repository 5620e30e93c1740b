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
  /** Whether it is a part of the stage, and so comes before the panels. */
  readonly isOnStage?: boolean;
  readonly children: ReactNode;
}

const DeferredPart = ({ children, isOnStage = false }: AfterStageProps) => {
  const { relay } = useOwnSession();
  const [part] = useState(createPart);
  useLayoutEffect(() => relay.defer(part, isOnStage), [isOnStage, part, relay]);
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
 * Its children show an action only once the stage and the caption have been painted. One inside another joins the
 * outer one, or it could render the new run with its parent's old props.
 */
export const AfterStage = (props: AfterStageProps) =>
  useContext(PartContext) === null ? <DeferredPart {...props} /> : props.children;
