import { type ReactNode, useState } from 'react';
import { courseAddress } from '../../../course/address.ts';
import type { Course } from '../../../course/course.ts';
import { listBuiltInLectures } from '../../../course/lecture/library.ts';
import { countSlides } from '../../../course/lecture/text-slides.ts';
import { formatCount } from '../../../kit/presentation/words.ts';
import { deleteDrafts } from '../../../session/course/drafts.ts';
import {
  copyLecture,
  listLectures,
  type StoredLecture,
} from '../../../session/lecture/stored-lectures.ts';
import { goTo } from '../../../session/routing/opening.ts';
import { Button } from '../../../ui/Button.tsx';
import { LectureFileButton } from '../../author/share/LectureFileButton.tsx';
import frame from './Frame.module.css';
import { PresentButton } from './PresentButton.tsx';

const editCopy = (course: Course): void => {
  goTo(courseAddress(copyLecture(course), 'edit'));
};

interface TileProps {
  readonly course: Course;
  readonly isDeleted?: boolean;
  readonly children: ReactNode;
}

const Tile = ({ children, course, isDeleted = false }: TileProps) => (
  <section className={frame['card']} aria-label={course.title}>
    <h3>
      <b>{course.title}</b>
    </h3>
    <div>
      <p>{course.description}</p>
      <p className={frame['note']} data-spoken="on-change">
        {isDeleted
          ? 'Deleted. You can undo this until you leave the page.'
          : formatCount(countSlides(course), 'slide')}
      </p>
    </div>
    <div className={frame['row']}>{children}</div>
  </section>
);

/** The lectures that come with Quorate. */
export const BuiltInLectures = () => {
  const [lectures] = useState(listBuiltInLectures);
  return (
    <section className={frame['stack']} aria-label="Ready to give">
      <h2>Ready to give</h2>
      <p>
        Each lecture takes about 45 minutes, without the parts that are marked optional. Slides
        explain an idea, the class predicts a run, and the run gives the answer.
      </p>
      <div className={`${frame['tiles']} ${frame['wideTiles']}`}>
        {lectures.map((course, index) => (
          <Tile key={course.title} course={course}>
            <PresentButton
              address={courseAddress(course)}
              variant={index === 0 ? 'accent' : 'plain'}
            />
            <Button large onClick={() => editCopy(course)}>
              Make a copy
            </Button>
            <LectureFileButton course={course} label="Download" />
            <a href={courseAddress(course, 'read')}>Read or print</a>
          </Tile>
        ))}
      </div>
    </section>
  );
};

/**
 * The tile of one of the user's lectures. After a deletion the tile stays until the page is left, with Undo in place of
 * Delete.
 */
const OwnLecture = ({ course, id }: StoredLecture) => {
  const [deletion, setDeletion] = useState<{ readonly undo: () => void } | null>(null);
  const toggle = (): void => {
    deletion?.undo();
    setDeletion(deletion ? null : { undo: deleteDrafts(id) });
  };
  return (
    <Tile course={course} isDeleted={deletion !== null}>
      {!deletion && countSlides(course) > 0 && (
        <>
          <PresentButton address={courseAddress(course)} variant="plain" />
          <a href={courseAddress(course, 'read')}>Read or print</a>
        </>
      )}
      {!deletion && <a href={courseAddress(course, 'edit')}>Edit or download</a>}
      <Button
        large
        variant={deletion ? 'plain' : 'bare'}
        onClick={({ detail }) => detail < 2 && toggle()}
      >
        {deletion ? 'Undo' : 'Delete'}
      </Button>
    </Tile>
  );
};

/** The lectures that are stored on this device. */
export const StoredLectures = () => {
  const [lectures] = useState(listLectures);
  return (
    <section className={frame['stack']} aria-label="Your lectures">
      <h2>Your lectures</h2>
      {lectures.length > 0 && (
        <div className={`${frame['tiles']} ${frame['wideTiles']}`}>
          {lectures.map((lecture) => (
            <OwnLecture key={lecture.id} {...lecture} />
          ))}
        </div>
      )}
      <p>
        Copy a lecture above, or open a run, a table or a comparison and choose Share, Add to, New
        lecture. Lectures are kept in this browser.
      </p>
    </section>
  );
};
