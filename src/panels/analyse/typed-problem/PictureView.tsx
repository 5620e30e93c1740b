import { useMemo } from 'react';
import { Sections } from '../../../figures/Sections.tsx';
import { Button } from '../../../ui/Button.tsx';
import { useAsyncAction } from '../../common/use-async.ts';
import { useContentSize } from '../../common/use-content-size.ts';
import type { ExportablePicture } from '../../inspect/picture/export-figure.tsx';
import styles from './TypedProblem.module.css';

const DEFAULT_SPACE = { width: 720, height: 440 } as const;

const download = async (picture: ExportablePicture, format: 'svg' | 'png'): Promise<string> =>
  (await import('../../inspect/picture/export-figure.tsx')).exportPicture(picture, format);

/** The buttons that save a picture. */
export const PictureDownloadButtons = ({ picture }: { readonly picture: ExportablePicture }) => {
  const { error, run, status } = useAsyncAction();
  return (
    <div className={styles['tools']}>
      {(['svg', 'png'] as const).map((format) => (
        <Button
          key={format}
          onClick={() =>
            run(
              () => download(picture, format),
              () => 'Downloaded.',
            )
          }
        >
          Download {format.toUpperCase()}
        </Button>
      ))}
      <span className={styles[error ? 'mistake' : 'note']} aria-live="polite">
        {error || status}
      </span>
    </div>
  );
};

/** A picture at the full width of its frame. It scrolls if it needs more. */
export const PictureView = ({ picture }: { readonly picture: ExportablePicture }) => {
  const [size, observe] = useContentSize();
  const { width } = size ?? DEFAULT_SPACE;
  const layout = useMemo(() => picture.layOut({ ...DEFAULT_SPACE, width }), [picture, width]);
  return (
    <div>
      <div
        ref={observe}
        className={styles['picture']}
        role="img"
        aria-label={`${picture.title}. ${picture.description.join(' ')}`}
        tabIndex={layout.width > width ? 0 : undefined}
      >
        <svg aria-hidden="true" width={layout.width} height={layout.height}>
          <Sections layout={layout} />
        </svg>
      </div>
      <PictureDownloadButtons picture={picture} />
    </div>
  );
};
