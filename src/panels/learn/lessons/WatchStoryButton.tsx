import { type ReactNode, useEffect, useRef } from 'react';
import { compileStory } from '../../../course/lessons/compile-story.ts';
import { createGlobalStore } from '../../../runtime/stores.ts';
import { firstStopMicros } from '../../../session/story/story-state.ts';
import { Button } from '../../../ui/Button.tsx';
import { navigateToRun } from '../../common/open-run.ts';
import { useAsyncAction } from '../../common/use-async.ts';

/** The label of the button through which the student left the lesson. */
const useDeparture = createGlobalStore<string | null>(() => null);

interface WatchStoryButtonProps {
  readonly story: string;
  /** The accessible name, unique in the lesson. */
  readonly label: string;
  readonly atMicros?: number;
  readonly children?: ReactNode;
}

/**
 * A button that compiles a story's text and opens it in the simulator. After the browser's Back, the button regains the
 * focus, which scrolls the lesson to where the student was.
 */
export const WatchStoryButton = ({
  story,
  label,
  atMicros,
  children = label,
}: WatchStoryButtonProps) => {
  const button = useRef<HTMLButtonElement>(null);
  useEffect(() => {
    if (useDeparture.getState() !== label) return;
    useDeparture.setState(null);
    button.current?.focus();
  }, [label]);
  const { open, error } = useAsyncAction();
  const watch = (): void =>
    open(
      () => compileStory(story),
      ({ protocol, scenario }) => {
        useDeparture.setState(label);
        navigateToRun(protocol, { scenario, atMicros: atMicros ?? firstStopMicros(scenario) ?? 0 });
      },
    );
  return (
    <>
      <Button ref={button} large aria-label={label} onClick={watch}>
        {children}
      </Button>
      {error !== undefined && <span role="alert">{error}</span>}
    </>
  );
};
