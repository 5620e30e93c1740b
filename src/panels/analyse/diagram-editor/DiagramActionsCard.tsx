import { useState } from 'react';
import type { MessageDiagram } from '../../../course/diagrams/diagram.ts';
import { packDiagram } from '../../../course/diagrams/notation.ts';
import { scriptOf, storyOf } from '../../../course/diagrams/run-diagram.ts';
import { DIAGRAM_PREFIX } from '../../../course/exercises/titles.ts';
import { listDrafts, type StoredDraft } from '../../../session/course/drafts.ts';
import { goTo } from '../../../session/routing/opening.ts';
import { milliseconds } from '../../../sim/data/time.ts';
import { Button } from '../../../ui/Button.tsx';
import { useAsyncAction } from '../../common/use-async.ts';
import { ActionStatus, Card } from '../../learn/course/CoursePageFrame.tsx';
import frame from '../../learn/course/Frame.module.css';
import { WatchStoryButton } from '../../learn/lessons/WatchStoryButton.tsx';

interface DiagramActionsCardProps {
  readonly diagram: MessageDiagram;
  readonly title: string;
}

/** Opens the diagram in the simulator, or turns it into an exercise. */
export const DiagramActionsCard = ({ diagram, title }: DiagramActionsCardProps) => {
  const [[latest]] = useState(listDrafts);
  const action = useAsyncAction();
  const exercise = `#/exercise/${DIAGRAM_PREFIX}${packDiagram(diagram)}?seed=1`;
  const assign = (draft?: StoredDraft): void =>
    action.open(
      async () =>
        (await import('../../../session/course/assign.ts')).addLinkToAssignment(
          exercise,
          title,
          draft,
        ),
      goTo,
    );
  return (
    <Card title="Use it">
      <div className={frame['row']}>
        <WatchStoryButton
          story={storyOf(diagram)}
          atMicros={milliseconds(scriptOf(diagram).atMillis)}
          label="Open in the simulator"
        />
        <Button large onClick={() => assign()}>
          Create assignment
        </Button>
        {latest && (
          <Button large tip={latest.title} onClick={() => assign(latest)}>
            Add to last assignment
          </Button>
        )}
      </div>
      <a href={exercise}>Try it as an exercise</a>
      <ActionStatus {...action} />
    </Card>
  );
};
