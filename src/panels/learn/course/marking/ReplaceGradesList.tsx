import { isKept } from '../../../../course/homework/platform/fill-sheet.ts';
import frame from '../Frame.module.css';
import type { GradeSheetState } from './use-grade-sheet.ts';

/**
 * Lists the students who have handed in again since they were graded. The lecturer can replace individual grades in the
 * sheet, or all that differ.
 */
export const ReplaceGradesList = ({
  filled,
  onReplace,
  replaced,
  resubmitted = [],
}: GradeSheetState) => {
  const chosen = replaced === true ? [] : replaced;
  if (replaced !== true && resubmitted.length === 0 && !isKept(filled)) return null;
  return (
    <div role="group" aria-label="Earlier grades" className={frame['stack']}>
      {resubmitted.length > 0 && (
        <p>
          <b>Handed in again since the grade.</b> That grade may have been given by hand, so it
          stays unless you replace it.
        </p>
      )}
      {resubmitted.map(({ id, text }) => (
        <label key={id}>
          <input
            type="checkbox"
            checked={replaced === true || chosen.includes(id)}
            disabled={replaced === true}
            onChange={({ target }) =>
              onReplace(target.checked ? [...chosen, id] : chosen.filter((each) => each !== id))
            }
          />{' '}
          {text}
        </label>
      ))}
      <label>
        <input
          type="checkbox"
          checked={replaced === true}
          onChange={({ target }) => onReplace(target.checked || [])}
        />{' '}
        Replace the sheet’s grades that differ from these marks
      </label>
    </div>
  );
};
