import { Fragment } from 'react';
import { protocols } from '../../protocols/index.ts';
import { libraryAddress } from '../../session/routing/page-links.ts';
import { standalone } from '../../standalone/page.ts';

interface ProtocolLinksProps {
  readonly ids: readonly string[];
  readonly label?: string;
}

/**
 * A line of links to protocols' pages in the library. Renders nothing in an exported HTML file, which has no library.
 */
export const ProtocolLinks = ({ ids, label = 'More on' }: ProtocolLinksProps) => {
  const linked = ids.flatMap((id) => protocols.find((each) => each.id === id) ?? []);
  if (standalone || linked.length === 0) return null;
  return (
    <p>
      {label}
      {linked.map(({ id, title }, index) => (
        <Fragment key={id}>
          {index === 0 ? ' ' : ' · '}
          <a href={libraryAddress(id)}>{title}</a>
        </Fragment>
      ))}
    </p>
  );
};
