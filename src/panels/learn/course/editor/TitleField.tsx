import { useStore } from 'zustand';
import { courseLimits } from '../../../../course/course.ts';
import { type CourseEditor, formerTitleOf } from '../../../../session/course/course-editor.ts';
import { Button } from '../../../../ui/Button.tsx';
import frame from '../Frame.module.css';

/**
 * The field for a course's title. If the lecturer renames an assignment that students may already have, it asks whether
 * this is still the same assignment.
 */
export const TitleField = ({ editor }: { readonly editor: CourseEditor }) => {
  const title = useStore(editor.store, ({ course }) => course.title);
  const formerTitle = useStore(editor.store, formerTitleOf);
  return (
    <>
      <label className={frame['field']}>
        Title
        <input
          maxLength={courseLimits.titleCharacters}
          value={title}
          onChange={({ target }) => editor.rename(target.value)}
        />
      </label>
      {formerTitle !== undefined && (
        <div role="group" aria-label="New title" className={frame['stack']}>
          <p role="status">
            Is this still the assignment “{formerTitle}”? If so, students keep their work, and their
            files are accepted. In a new assignment, they start afresh.
          </p>
          <div className={frame['row']}>
            <Button large onClick={() => editor.answerRenaming(true)}>
              Same assignment
            </Button>
            <Button large onClick={() => editor.answerRenaming(false)}>
              New assignment
            </Button>
          </div>
        </div>
      )}
    </>
  );
};
