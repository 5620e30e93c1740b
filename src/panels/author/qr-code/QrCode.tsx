import { Dialog } from '@base-ui/react/dialog';
import { useMemo, useState } from 'react';
import { isLocalAddress } from '../../../session/routing/public-site.ts';
import { Button } from '../../../ui/Button.tsx';
import styles from './QrCode.module.css';
import { type QrImage, renderQrImage, scannableWidth } from './qr-image.ts';

const PREVIEW_PIXELS = 288;

const screenWidthOf = (image: QrImage | null): number | null =>
  image && scannableWidth(image, Math.min(innerWidth, innerHeight));

const Code = ({ image, width }: { readonly image: QrImage; readonly width: number }) => (
  <img
    className={styles['code']}
    src={image.dataUrl}
    width={width}
    height={width}
    alt="The link as a QR code"
  />
);

const TooLong = ({ image }: { readonly image: QrImage | null }) => (
  <p className={styles['note']}>
    This link is too long for a QR code{image !== null && ' on this screen'}. Send the link itself,
    or save the run as a file.
  </p>
);

interface FullScreenQrCodeProps {
  /** Null if the run is too large for a link. */
  readonly url: string | null;
  readonly onClose: () => void;
}

/** A link as a QR code that fills the screen, for a class to scan. */
export const FullScreenQrCode = ({ onClose, url }: FullScreenQrCodeProps) => {
  const image = useMemo(() => (url === null ? null : renderQrImage(url)), [url]);
  const width = screenWidthOf(image);
  return (
    <Dialog.Root open onOpenChange={onClose}>
      <Dialog.Portal>
        <Dialog.Popup className={styles['screen']} aria-label="QR code" data-modal>
          {image && width ? <Code image={image} width={width} /> : <TooLong image={image} />}
          {url !== null && isLocalAddress(url) && (
            <p className={styles['warning']}>
              This link opens only on this computer. Choose a public site in Share.
            </p>
          )}
          <Button className={styles['close'] ?? ''} onClick={onClose}>
            Close
          </Button>
        </Dialog.Popup>
      </Dialog.Portal>
    </Dialog.Root>
  );
};

/** A link as a QR code, with a button that enlarges it. */
const QrCode = ({ url }: { readonly url: string }) => {
  const image = useMemo(() => renderQrImage(url), [url]);
  const [isEnlarged, setIsEnlarged] = useState(false);
  if (image === null || screenWidthOf(image) === null) return <TooLong image={image} />;
  const previewWidth = scannableWidth(image, PREVIEW_PIXELS);
  return (
    <>
      {previewWidth === null ? (
        <p className={styles['note']}>This link is long, so its QR code needs the full screen.</p>
      ) : (
        <Code image={image} width={previewWidth} />
      )}
      <Button onClick={() => setIsEnlarged(true)}>Show QR code full screen</Button>
      {isEnlarged && <FullScreenQrCode url={url} onClose={() => setIsEnlarged(false)} />}
    </>
  );
};

export default QrCode;
