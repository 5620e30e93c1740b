import { useCallback, useEffect, useState } from 'react';
import { useStore } from 'zustand';
import { courseAddress } from '../../../../course/address.ts';
import type { Course } from '../../../../course/course.ts';
import { parseCourse } from '../../../../course/course-text.ts';
import { formatCourse } from '../../../../course/format-course.ts';
import { loadCourse } from '../../../../course/load-course.ts';
import { createCourseEditor } from '../../../../session/course/course-editor.ts';
import { replaceAddress } from '../../../../session/routing/browser-history.ts';
import { watchStorage } from '../../../../session/storage/watch-storage.ts';
import { useAsync } from '../../../common/use-async.ts';

/** Edits a course, keeps it in the address, and loads it as a student's link would. */
export const useEditedCourse = (opened: Course) => {
  const [editor] = useState(() => createCourseEditor(opened));
  const { course, past } = useStore(editor.store);
  useEffect(() => watchStorage(editor.followStorage), [editor]);
  const { latest: loaded, error } = useAsync(
    useCallback(async () => {
      const parsed = parseCourse(formatCourse(editor.withUnusedTitle(course)));
      // Updates the address only if it is still the editor's. A save in another tab can trigger this while this tab is
      // navigating away.
      if (location.hash.startsWith('#/course/edit')) replaceAddress(courseAddress(parsed, 'edit'));
      return loadCourse(parsed);
    }, [course, editor]),
  );
  return { editor, course, change: editor.change, canUndo: past.length > 0, loaded, error };
};
