import { useCallback, useState } from 'react';
import { courseLimits, type ItemBlock } from '../../../../course/course.ts';
import { summariseItem } from '../../../../course/items/item.ts';
import { describeSlide, linkToSavedMoment } from '../../../../course/lecture/describe-slide.ts';
import { loadItem } from '../../../../course/load-course.ts';
import { withoutFreePlayPrefix } from '../../../../scenario/free-play-label.ts';
import { tipAttributes } from '../../../../ui/Button.tsx';
import { useAsync } from '../../../common/use-async.ts';
import { ProblemMessage } from '../CoursePageFrame.tsx';
import frame from '../Frame.module.css';
import { describeItem } from '../ItemLink.tsx';

interface LectureRowProps {
  readonly block: ItemBlock;
  /** The row's name, which is unique on the page, such as `step 2.3`. */
  readonly name: string;
  readonly onChange: (block: ItemBlock) => void;
}

/**
 * The editor's row for an item of a lecture, with a field for its title. If the field is left empty, the item's default
 * title is used.
 */
export const LectureRow = ({ block, name, onChange }: LectureRowProps) => {
  const { link, title } = block;
  const { value: item, error } = useAsync(useCallback(() => loadItem({ link, title: '' }), [link]));
  const [isTyping, setTyping] = useState(false);
  const shown = isTyping ? title : withoutFreePlayPrefix(title) || (item?.title ?? '');
  return (
    <div>
      <input
        className={frame['input']}
        aria-label={`Title of ${name}`}
        maxLength={courseLimits.titleCharacters}
        placeholder={item?.title}
        value={shown}
        onChange={({ target }) => {
          setTyping(true);
          onChange({ ...block, title: target.value });
        }}
        onBlur={() => setTyping(false)}
      />
      <ProblemMessage text={error} />
      {item && (
        <p className={frame['note']}>
          <span>{`${describeSlide(item) ?? describeItem(summariseItem(item))} · `}</span>
          <a
            href={linkToSavedMoment(item.address)}
            aria-label={`Open ${shown}`}
            {...tipAttributes({ tip: 'To change it, open it and choose Share, Add to, Update' })}
          >
            Open
          </a>
        </p>
      )}
    </div>
  );
};
