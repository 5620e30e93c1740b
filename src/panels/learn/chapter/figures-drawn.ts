import { haveAnimationsEnded } from '../../common/use-printing.ts';
import styles from './Chapter.module.css';

const [PRINTED, VIEWS, LISTING] = ['printed', 'pictures', 'listing'].map(
  (name) => `.${styles[name]}`,
);

/** Returns whether a chapter's listings and its figures for print have their content. */
export const areFiguresDrawn = (): boolean =>
  document.querySelector(
    `${PRINTED}:empty, ${LISTING}:empty, ${PRINTED} ${VIEWS} > div:not(:has(svg[role]))`,
  ) === null && [...document.querySelectorAll(`${PRINTED}`)].every(haveAnimationsEnded);
