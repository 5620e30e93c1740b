import { PROBLEMS } from '../../../course/design/problems.ts';
import { PICTURE_THEMES, STARTING_POINTS } from '../../../course/starting-points.ts';
import styles from './LibraryStartingPoints.module.css';

const pictures = import.meta.glob<string>('./pictures/*.webp', {
  query: '?url',
  import: 'default',
  eager: true,
});

/** Pictures of the stage, each with a question that its run answers. */
const Questions = () => (
  <section className={styles['points']} aria-label="Start with a question">
    <h2>Start with a question</h2>
    <ul>
      {STARTING_POINTS.map(({ address, id, question, topic }) => (
        <li key={id}>
          <a href={address} data-scenario>
            {PICTURE_THEMES.map((theme) => (
              // There is an image for each theme, but only the visible one is downloaded, because a browser does not
              // fetch a hidden lazy image.
              <img
                key={theme}
                className={styles[theme]}
                loading="lazy"
                src={pictures[`./pictures/${id}-${theme}.webp`]}
                alt=""
              />
            ))}
            <span>
              <b>{question}</b> <small>{topic}</small>
            </span>
          </a>
        </li>
      ))}
    </ul>
  </section>
);

/** The library's first screen: the design problems, and runs that each answer a question. */
export const LibraryStartingPoints = () => (
  <>
    <nav className={styles['problems']} aria-label="Design problems">
      <p>
        <b>Which protocol should I use?</b> Try a design problem:
      </p>
      {PROBLEMS.map(({ id, task, title }) => (
        <a key={id} href={`#/design/${id}`} data-tip={task}>
          {title}
        </a>
      ))}
    </nav>
    <Questions />
  </>
);
