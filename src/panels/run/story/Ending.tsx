import { useCourseContext } from '../../../session/course/context.ts';
import { useIsPresentedOrEmbedded } from '../../../session/page/layout.ts';
import { useSession } from '../../../session/store.ts';
import { LinkedText } from '../caption/LinkedText.tsx';
import { splitAtStoryTitles, withNextStory } from './story-links.ts';

interface EndingProps {
  readonly text: string;
  /** The title of the library's next story, if no button leads there. */
  readonly next: string | null;
}

/** A story's closing caption, with links to the stories that it names. */
export const Ending = ({ next, text }: EndingProps) => {
  const protocol = useSession(({ run }) => run?.protocol);
  const isInCourse = useCourseContext((context) => context.next !== null);
  const isShownAlone = useIsPresentedOrEmbedded();
  if (protocol === undefined) return null;
  return splitAtStoryTitles(
    withNextStory(text, isInCourse || isShownAlone ? null : next),
    protocol,
  ).map((part) =>
    part.address === null ? (
      <LinkedText key={part.start} text={part.text} />
    ) : (
      <a key={part.start} href={part.address}>
        {part.text}
      </a>
    ),
  );
};
