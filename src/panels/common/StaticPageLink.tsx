import { standalone } from '../../standalone/page.ts';

/**
 * A link to one of the site's plain HTML pages. An exported file and a SCORM package have no such pages, so there it
 * renders nothing.
 */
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
