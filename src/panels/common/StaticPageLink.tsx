import { standalone } from '../../standalone/page.ts';

/** A link to a plain page. An exported file and a SCORM package have no such pages, and so show nothing. */
export const StaticPageLink = ({
  path,
  children,
}: {
  readonly path: string;
  readonly children: string;
}) =>
  standalone === undefined &&
  !('scorm' in document.documentElement.dataset) && (
    <p>
      <small>
        <a href={`./${path}`}>{children}</a>
      </small>
    </p>
  );
