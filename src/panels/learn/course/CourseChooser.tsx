import { useState } from 'react';
import { readCourse, readCourseAddress } from '../../../course/address.ts';
import type { Course } from '../../../course/course.ts';
import { readInputFile } from '../../../course/homework/archives.ts';
import { loadCourse } from '../../../course/load-course.ts';
import { listDrafts } from '../../../session/course/drafts.ts';
import { Button } from '../../../ui/Button.tsx';
import { FileButton } from '../../../ui/FileButton.tsx';
import { useAsyncAction } from '../../common/use-async.ts';
import { ActionStatus } from './CoursePageFrame.tsx';
import frame from './Frame.module.css';

/** Opens a lecturer's own course from this device's drafts, a link or a file. */
export const CourseChooser = ({ onChoose }: { readonly onChoose: (course: Course) => void }) => {
  const [drafts] = useState(listDrafts);
  const [link, setLink] = useState('');
  const action = useAsyncAction();
  const open = (read: () => Course | Promise<Course>): void => action.open(read, onChoose);
  return (
    <form
      className={frame['stack']}
      onSubmit={(event) => {
        event.preventDefault();
        open(() => readCourseAddress(link));
      }}
    >
      {drafts.length > 0 && <p className={frame['note']}>Edited in this browser:</p>}
      {drafts.map(({ title, text, id = title }) => (
        <button
          key={id}
          type="button"
          className={frame['choice']}
          onClick={() => open(() => readCourse(text))}
        >
          {title}
        </button>
      ))}
      <label className={frame['field']}>
        Assignment or course link
        <input value={link} onChange={({ target }) => setLink(target.value)} />
      </label>
      <div className={frame['row']}>
        <Button large type="submit">
          Open link
        </Button>
        <FileButton
          onFiles={([file]) =>
            file && open(async () => loadCourse(readCourse(await readInputFile(file))))
          }
        >
          Open course file
        </FileButton>
      </div>
      <ActionStatus {...action} />
    </form>
  );
};
