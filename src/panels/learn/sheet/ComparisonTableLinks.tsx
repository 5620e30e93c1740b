import { Fragment } from 'react';
import { rivalsAddress } from '../../../course/sheets/address.ts';
import { findRivals } from '../../../course/sheets/rivals.ts';
import { standalone } from '../../../standalone/page.ts';

/**
 * A line of links to the tables of rival protocols that include any of these protocols. An exported file shows nothing,
 * because it has no library.
 */
export const ComparisonTableLinks = ({ ids }: { readonly ids: readonly string[] }) => {
  const tables = findRivals(ids);
  if (standalone || tables.length === 0) return null;
  return (
    <p>
      Rivals side by side:
      {tables.map(({ id, title }, index) => (
        <Fragment key={id}>
          {index === 0 ? ' ' : ' · '}
          <a href={rivalsAddress(id)}>{title}</a>
        </Fragment>
      ))}
    </p>
  );
};
