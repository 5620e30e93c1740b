import { Fragment, useState } from 'react';
import { COURSE_HOME } from '../../../course/built-in-address.ts';
import { partsOfChapter } from '../../../course/chapters/library.ts';
import { protocolsOfChapter } from '../../../course/chapters/protocols.ts';
import { isLecture, paragraphsOf, type UnitBlock } from '../../../course/course.ts';
import type { UnitPath } from '../../../course/unit-path.ts';
import { stepsOf, type UnitProgress, type UnitStep } from '../../../course/unit-progress.ts';
import { formatCount } from '../../../kit/presentation/words.ts';
import { ChevronIcon } from '../../../ui/icons.tsx';
import { lazyComponent } from '../../../ui/lazy-component.tsx';
import { whenPainted } from '../../../ui/when-idle.ts';
import { ProtocolLinks } from '../../common/ProtocolLinks.tsx';
import type { TextWithSpans } from '../glossary/TextWithTerms.tsx';
import styles from './CourseUnitList.module.css';
import frame from './Frame.module.css';
import { StepLink } from './ItemLink.tsx';
import { CollapsibleUnitPart, StepLinks, UnitSteps } from './UnitSteps.tsx';
import type { StudentCourseState } from './use-course.ts';

const TextWithTerms = lazyComponent<TextWithSpans>(
  async () => {
    // Loads the glossary only after the first paint, which does not need it. On a slow device, the effect that starts
    // this load runs before that paint.
    await whenPainted();
    return (await import('../glossary/TextWithTerms.tsx')).TextWithTerms;
  },
  ({ text }) => text,
);

const SlideCard = lazyComponent(async () => (await import('../slides/SlideCard.tsx')).SlideCard);

const LessonWidget = lazyComponent(
  async () => (await import('../lessons/LessonWidget.tsx')).LessonWidget,
);

interface UnitProps {
  readonly view: StudentCourseState;
  readonly standing: UnitProgress;
}

const BlockView = ({ block, standing, view }: UnitProps & { readonly block: UnitBlock }) => {
  if (block.kind === 'text')
    return [...paragraphsOf(block.text).entries()].map(([index, text]) => (
      <p key={index}>
        <TextWithTerms text={text} />
      </p>
    ));
  if (block.kind === 'slide') return <SlideCard text={block.text} />;
  if (block.kind === 'widget')
    return (
      <div className={frame['card']}>
        <LessonWidget name={block.name} />
      </div>
    );
  const step =
    standing.items[standing.unit.blocks.filter(({ kind }) => kind === 'item').indexOf(block)];
  return step && <StepLink step={step} view={view} />;
};

const Reading = ({ text }: { readonly text: string }) => {
  const [, label, url] = /^(.*?) ?(https?:\/\/\S+)$/.exec(text) ?? [];
  return url === undefined ? (
    text
  ) : (
    <a href={url} target="_blank" rel="noreferrer">
      {label || url}
    </a>
  );
};

const NoteList = ({
  title,
  lines,
}: {
  readonly title: string;
  readonly lines: readonly string[];
}) =>
  lines.length > 0 && (
    <div className={styles['notes']}>
      <p className={styles['label']}>{title}</p>
      <ul>
        {[...new Set(lines)].map((text) => (
          <li key={text}>
            <Reading text={text} />
          </li>
        ))}
      </ul>
    </div>
  );

/**
 * Returns the label to show before the block at this index: "Practice" before the first block, "Quiz" before the last
 * item, or null. A unit has these labels only if it is practice followed by one quiz.
 */
const partAt = ({ items, quizzes, unit }: UnitProgress, position: number): string | null => {
  if (items.length < 2 || quizzes[0] !== items.at(-1)) return null;
  if (position === 0) return 'Practice';
  return position === unit.blocks.findLastIndex(({ kind }) => kind === 'item') ? 'Quiz' : null;
};

/** Lists the protocols of a unit's chapter, and then those of its stories. */
const protocolsOf = ({ items, unit: { chapter } }: UnitProgress): readonly string[] =>
  chapter === undefined
    ? []
    : [
        ...new Set([
          ...partsOfChapter(chapter).flatMap(protocolsOfChapter),
          ...items.flatMap(({ item }) => (item.kind === 'story' ? item.key.split('/', 1) : [])),
        ]),
      ];

const UnitBody = ({ standing, view }: UnitProps) => (
  <div className={frame['stack']}>
    <NoteList title="Objectives" lines={standing.unit.objectives} />
    <ProtocolLinks label="Protocols:" ids={protocolsOf(standing)} />
    <StepLinks steps={standing.chapter} view={view} />
    {[...standing.unit.blocks.entries()].map(([position, block]) => {
      const part = partAt(standing, position);
      return (
        <Fragment key={position}>
          {part !== null && <p className={styles['label']}>{part}</p>}
          <BlockView block={block} standing={standing} view={view} />
        </Fragment>
      );
    })}
    <NoteList title="Reading" lines={standing.unit.readings} />
  </div>
);

/**
 * Returns the blocks that go under "More practice": the items that are not on the unit's path (its list of main steps),
 * and all text blocks, since they introduce those items.
 */
const furtherBlocksOf = ({ items, path, unit }: UnitProgress): readonly UnitBlock[] => {
  const links = unit.blocks.filter(({ kind }) => kind === 'item');
  return unit.blocks.filter(
    (block) =>
      block.kind !== 'item' || path?.more.some((step) => step === items[links.indexOf(block)]),
  );
};

/** The body of a built-in unit: its main steps, and then folded sections with the optional material. */
const PathBody = ({ path, standing, view }: UnitProps & { readonly path: UnitPath<UnitStep> }) => (
  <div className={styles['body']}>
    <UnitSteps path={path} view={view} />
    <CollapsibleUnitPart
      title="More practice"
      note={formatCount(path.more.length, 'item')}
      isOpen={path.more.some((step) => step === view.focused)}
    >
      <StepLinks steps={path.more.filter(({ index }) => index === null)} view={view} />
      {furtherBlocksOf(standing).map((block) => (
        <BlockView key={standing.unit.blocks.indexOf(block)} {...{ block, standing, view }} />
      ))}
    </CollapsibleUnitPart>
    <CollapsibleUnitPart title="Objectives and reading">
      <div className={frame['stack']}>
        <NoteList title="Objectives" lines={standing.unit.objectives} />
        <ProtocolLinks label="Protocols:" ids={protocolsOf(standing)} />
        <NoteList title="Reading" lines={standing.unit.readings} />
      </div>
    </CollapsibleUnitPart>
  </div>
);

const describeStatus = (standing: UnitProgress): string => {
  if (standing.isDone) return standing.quizzes.length > 0 ? 'Passed' : 'Done';
  return stepsOf(standing).some(({ status }) => status !== 'new') ? 'Started' : '';
};

const titledUnitsOf = ({ units }: StudentCourseState): readonly UnitProgress[] =>
  units.filter(({ unit }) => unit.title !== '');

/**
 * A collapsible unit. It starts open in an assignment or a lecture, or if it contains the student's current step. A
 * student who has not started the built-in course sees every unit closed.
 */
const FoldedUnit = ({ standing, view }: UnitProps) => {
  const { isDone, path, unit } = standing;
  const number = titledUnitsOf(view).indexOf(standing) + 1;
  const current =
    view.focused ??
    (view.address === COURSE_HOME && view.next?.isStart ? undefined : view.next?.step);
  const [startsOpen] = useState(
    view.course.kind === 'assignment' ||
      isLecture(view.course) ||
      stepsOf(standing).some((step) => step === current),
  );
  return (
    <details className={styles['unit']} open={startsOpen} data-path={path && true}>
      <summary>
        <span className={styles['number']} data-done={isDone}>
          {number}
        </span>
        <h2>{unit.title}</h2>
        <span className={frame['note']}>{describeStatus(standing)}</span>
        <ChevronIcon />
      </summary>
      {path ? <PathBody {...{ path, standing, view }} /> : <UnitBody {...{ standing, view }} />}
    </details>
  );
};

/** The units of a course, or the sections of a lecturer's lesson. */
export const CourseUnitList = (view: StudentCourseState) =>
  [...view.units.entries()].map(([number, standing]) =>
    view.course.kind === 'lesson' || standing.unit.title === '' ? (
      <section key={number} className={frame['stack']}>
        {standing.unit.title !== '' && <h2>{standing.unit.title}</h2>}
        <UnitBody standing={standing} view={view} />
      </section>
    ) : (
      <FoldedUnit key={number} standing={standing} view={view} />
    ),
  );
