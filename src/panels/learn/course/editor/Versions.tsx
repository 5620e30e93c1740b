import { useStore } from 'zustand';
import { type Course, isLecture, itemBlocksOf } from '../../../../course/course.ts';
import { nounOf } from '../../../../course/lecture/omitted.ts';
import { countSlides } from '../../../../course/lecture/text-slides.ts';
import { formatCount } from '../../../../kit/presentation/words.ts';
import type { CourseEditor } from '../../../../session/course/course-editor.ts';
import { countMissingCourseBlocks } from '../../../../session/course/other-version.ts';
import { Button } from '../../../../ui/Button.tsx';
import { MenuButton } from '../../../../ui/MenuButton.tsx';
import { Card } from '../CoursePageFrame.tsx';
import frame from '../Frame.module.css';

const sizeOf = (course: Course): string =>
  formatCount(
    isLecture(course) ? countSlides(course) : itemBlocksOf(course).length,
    nounOf(course),
  );

const describeVersion = (version: Course, missing: number, extra: number): string => {
  const noun = nounOf(version);
  const differences = [
    ...(missing > 0 ? [`has ${formatCount(missing, noun)} that this page does not show`] : []),
    ...(extra > 0 ? [`lacks ${formatCount(extra, noun)} of this page`] : []),
  ];
  return `The version of “${version.title}” that is saved in this browser ${differences.join(', and ') || `has the same ${noun}s, with other wording or in another order`}.`;
};

/**
 * Shown if this browser has stored a version of the course that differs from the one in the editor. The user can open
 * it, merge the two, or keep the current one.
 */
export const OtherVersionNotice = ({ editor }: { readonly editor: CourseEditor }) => {
  const { course, offer } = useStore(editor.store);
  if (offer === undefined) return null;
  const missing = countMissingCourseBlocks(course, offer.course);
  const extra = countMissingCourseBlocks(offer.course, course);
  return (
    <Card title={offer.isLatest ? 'There is a newer version' : 'There is another version'}>
      <p data-spoken>{describeVersion(offer.course, missing, extra)}</p>
      <div className={frame['row']}>
        <Button large variant="accent" onClick={editor.openOffered}>
          {offer.isLatest ? 'Open newer version' : 'Open other version'}
        </Button>
        {missing > 0 && extra > 0 && (
          <Button large onClick={editor.mergeOffered}>
            {`Keep the ${nounOf(course)}s of both`}
          </Button>
        )}
        <Button large onClick={editor.keepShown}>
          Keep this version
        </Button>
      </div>
    </Card>
  );
};

/** A menu of the course's stored versions, if it has others. */
export const EarlierVersions = ({ editor }: { readonly editor: CourseEditor }) => {
  const hasEarlier = useStore(editor.store, editor.hasEarlier);
  const listItems = () =>
    editor.listEarlier().map((course, index) => ({
      label: `${index + 1}. ${course.title}: ${sizeOf(course)}`,
      onSelect: () => editor.restore(course),
    }));
  return (
    hasEarlier && (
      <MenuButton large groups={() => [listItems()]}>
        Restore a version
      </MenuButton>
    )
  );
};
