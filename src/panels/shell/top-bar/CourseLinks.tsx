import type { CourseTopBarState } from '../../../session/course/bar.ts';
import { tipAttributes } from '../../../ui/Button.tsx';
import { ArrowIcon } from '../../../ui/icons.tsx';
import styles from './TopBar.module.css';

/** The link from an item back to its course, with the item's position. */
export const BackLink = ({ back, place }: CourseTopBarState) => (
  <div className={styles['back']}>
    <a href={back.href} {...tipAttributes({ tip: back.tip })}>
      <ArrowIcon isBack />
      <span>
        <span className="unseen">Back to </span>
        {back.label}
      </span>
    </a>
    {place !== '' && <small>{place}</small>}
  </div>
);

/** The links to a unit's steps and to the next item, after any warning that work is not saved. */
export const NextCourseItemLinks = ({ next, problem, steps }: CourseTopBarState) => (
  <nav className={`${styles['navigation']} ${styles['course']}`} aria-label="Course">
    {problem !== null && (
      <b role="alert" data-tip={problem}>
        Not saved<span className="unseen">. {problem}</span>
      </b>
    )}
    {steps.map(({ href, isCurrent, label, tip }) => (
      <a
        key={label}
        className={styles['step']}
        href={href}
        aria-current={isCurrent ? 'step' : undefined}
        {...tipAttributes({ tip })}
      >
        {label}
      </a>
    ))}
    {next && (
      <a className={styles['next']} href={next.href} {...tipAttributes({ tip: next.tip })}>
        <span>{next.label}</span>
        <ArrowIcon />
      </a>
    )}
  </nav>
);
