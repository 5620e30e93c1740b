import { Fragment } from 'react';
import type { PrintedQuestion } from '../../../course/items/item.ts';
import styles from './Handout.module.css';

const Table = ({ caption, rows }: PrintedQuestion['tables'][number]) => (
  <table className={styles['table']}>
    <caption>{caption}</caption>
    <tbody>
      {[...rows.entries()].map(([row, cells]) => (
        <tr key={row}>
          {[...cells.entries()].map(([column, text]) =>
            row === 0 ? <th key={column}>{text}</th> : <td key={column}>{text}</td>,
          )}
        </tr>
      ))}
    </tbody>
  </table>
);

/** An exercise as a worksheet has it, without its answers. */
export const StaticExercise = ({ questions }: { readonly questions: readonly PrintedQuestion[] }) =>
  [...questions.entries()].map(([number, { context, fields, tables }]) => (
    <Fragment key={number}>
      {[...context.entries()].map(([index, text]) => (
        <p key={index}>{text}</p>
      ))}
      {[...tables.entries()].map(([index, table]) => (
        <Table key={index} {...table} />
      ))}
      <ul className={styles['list']}>
        {[...fields.entries()].map(([index, { label, options }]) => (
          <li key={index}>
            {label} {options.length > 0 && `(${options.map(({ text }) => text).join(' / ')})`}
          </li>
        ))}
      </ul>
    </Fragment>
  ));
