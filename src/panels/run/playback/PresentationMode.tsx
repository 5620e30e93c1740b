import { useLayoutEffect, useState, useSyncExternalStore } from 'react';
import { createPortal } from 'react-dom';
import { presentCommands } from '../../../session/commands/present.ts';
import { enterFullScreen } from '../../../session/page/full-screen.ts';
import { pageLayoutActions, usePageLayout } from '../../../session/page/layout.ts';
import { startPresentation } from '../../../session/page/presentation.ts';
import { standalone } from '../../../standalone/page.ts';
import { CANCEL } from '../../../text/standard-shortcuts.ts';
import { Button } from '../../../ui/Button.tsx';
import { lazyComponent } from '../../../ui/lazy-component.tsx';
import styles from './PresentationMode.module.css';

const PresentedQrCode = lazyComponent(
  async () => (await import('../../author/qr-code/PresentedQrCode.tsx')).PresentedQrCode,
);

const subscribe = (onChange: () => void): (() => void) => {
  document.addEventListener('fullscreenchange', onChange);
  return () => document.removeEventListener('fullscreenchange', onChange);
};

/** A presentation's buttons: QR code, Full screen (if the browser supports it) and Exit. */
export const PresentButtons = () => {
  const isFull = useSyncExternalStore(subscribe, () => Boolean(document.fullscreenElement));
  const [showsCode, setShowsCode] = useState(false);
  return (
    <div className={styles['buttons']}>
      {!standalone && (
        <Button
          className={styles['code'] ?? ''}
          aria-label="QR code"
          aria-haspopup="dialog"
          tip="Show a QR code that opens this on a phone"
          onClick={() => setShowsCode(true)}
        >
          QR
        </Button>
      )}
      {showsCode && <PresentedQrCode onClose={() => setShowsCode(false)} />}
      {document.fullscreenEnabled && (
        <Button
          aria-pressed={isFull}
          tip="Hide the browser around the presentation"
          shortcut={presentCommands.fullScreen}
          onClick={isFull ? () => void document.exitFullscreen() : enterFullScreen}
        >
          Full screen
        </Button>
      )}
      <Button
        aria-label="Exit presentation"
        tip="Exit presentation"
        shortcut={CANCEL}
        onClick={() => pageLayoutActions.present(false)}
      >
        Exit
      </Button>
    </div>
  );
};

/**
 * Keeps presentation mode running while it is mounted. When the presenter blanks the screen, it renders a black cover
 * above every dialog.
 */
export const PresentationMode = () => {
  useLayoutEffect(startPresentation, []);
  const isBlack = usePageLayout((state) => state.isBlack);
  return (
    isBlack &&
    createPortal(
      <button
        type="button"
        className={styles['black']}
        aria-label="Restore the screen"
        onClick={() => pageLayoutActions.setBlack(false)}
      />,
      document.body,
    )
  );
};
