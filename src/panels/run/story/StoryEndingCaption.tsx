import { useCourseContext } from '../../../session/course/context.ts';
import { useIsPresentedOrEmbedded } from '../../../session/page/layout.ts';
import { useSession } from '../../../session/store.ts';
import { CaptionWithMentions } from '../caption/CaptionWithMentions.tsx';
import { splitAtStoryTitles, withNextStoryMention } from './story-links.ts';

interface StoryEndingCaptionProps {
  readonly text: string;
  /** The title of the library's next story, if no button leads there. */
  readonly next: string | null;
}

/** A story's closing caption, with links to the stories that it names. */
export const StoryEndingCaption = ({ next, text }: StoryEndingCaptionProps) => {
  const protocol = useSession(({ run }) => run?.protocol);
  const isInCourse = useCourseContext((context) => context.next !== null);
  const isShownAlone = useIsPresentedOrEmbedded();
  if (protocol === undefined) return null;
  return splitAtStoryTitles(
    withNextStoryMention(text, isInCourse || isShownAlone ? null : next),
    protocol,
  ).map((part) =>
    part.address === null ? (
      <CaptionWithMentions key={part.start} text={part.text} />
    ) : (
      <a key={part.start} href={part.address}>
        {part.text}
      </a>
    ),
  );
};
