import { Code, FileDown, GalleryThumbnails, Image, QrCode as QrIcon } from 'lucide-react';
import { useState } from 'react';
import { isLocalAddress } from '../../../session/routing/public-site.ts';
import { Button } from '../../../ui/Button.tsx';
import { Icon } from '../../../ui/icons.tsx';
import { lazyComponent } from '../../../ui/lazy-component.tsx';
import { MenuButton } from '../../../ui/MenuButton.tsx';
import { savePictureMenuItems } from '../../common/SavePictureMenu.tsx';
import { savablePicturesOnScreen } from '../../common/shown-pictures.ts';
import type { AsyncActionState } from '../../common/use-async.ts';
import { useRevealJsCodeField } from '../print/deck-code.ts';
import { EmbedField, type SharedLink } from './EmbedField.tsx';
import styles from './SharePopover.module.css';
import type { SharedPicture } from './shared-picture.ts';

const DiagramDialog = lazyComponent(
  async () => (await import('./MessageDiagramExportDialog.tsx')).MessageDiagramExportDialog,
);
const QrCode = lazyComponent(async () => (await import('../qr-code/QrCode.tsx')).default);

const DiagramIcon = () => (
  <Icon>
    <path strokeWidth="1.33" d="M1 3h14M1 13h14M3 3l4 10M9 13l4-10" />
  </Icon>
);

/** The forms in which a page can be shared. The button of any format that is missing here is disabled. */
export interface ShareableContent {
  /** The page's link. It is undefined while being made, and null if that failed. */
  readonly link: SharedLink | null | undefined;
  readonly picture?: SharedPicture | undefined;
  readonly isFromStart?: boolean;
  readonly onSlides?: (() => void) | undefined;
}

interface ShareFormatTabsProps extends ShareableContent, Pick<AsyncActionState, 'run'> {
  readonly url: string;
  readonly onSaveFile: (() => void) | undefined;
}

/** The Share dialog's six format buttons, and below them the embed code or QR code that the user has opened. */
export const ShareFormatTabs = (props: ShareFormatTabsProps) => {
  const { isFromStart = false, link, onSaveFile, onSlides, picture, run, url } = props;
  const [shown, setShown] = useState<'diagram' | 'deck' | 'embed' | 'qr' | null>(null);
  const toggle = (format: typeof shown) => ({
    disabled: !link,
    'aria-expanded': shown === format,
    onClick: () => setShown(shown === format ? null : format),
  });
  const deckCode = link ? <EmbedField {...link} isForDeck /> : null;
  const openSlides = (): void => {
    useRevealJsCodeField.setState(deckCode, true);
    onSlides?.();
  };
  return (
    <>
      <div className={styles['formats']} role="group" aria-label="Formats">
        <MenuButton
          disabled={!picture}
          groups={() =>
            savePictureMenuItems(
              picture ? [picture, ...savablePicturesOnScreen.getState()] : [],
              run,
            )
          }
        >
          <Image /> Picture
        </MenuButton>
        <Button
          tip="The run’s messages, as a textbook draws them"
          aria-haspopup="dialog"
          disabled={!picture?.runNow}
          onClick={() => setShown('diagram')}
        >
          <DiagramIcon /> Diagram
        </Button>
        <Button
          tip={`${onSlides ? 'A page for each step as a PDF, PNG files or a handout, or a' : 'A'} live slide for reveal.js`}
          {...(onSlides ? { onClick: openSlides } : toggle('deck'))}
        >
          <GalleryThumbnails /> Slides
        </Button>
        <Button {...toggle('embed')}>
          <Code /> Embed
        </Button>
        <Button {...toggle('qr')}>
          <QrIcon /> QR code
        </Button>
        <Button tip="One file that plays offline" disabled={!onSaveFile} onClick={onSaveFile}>
          <FileDown /> HTML
        </Button>
      </div>
      {shown === 'diagram' && picture?.runNow && (
        <DiagramDialog
          run={picture.runNow()}
          isFromStart={isFromStart}
          onClose={() => setShown(null)}
        />
      )}
      {link && shown === 'embed' && <EmbedField {...link} />}
      {shown === 'deck' && deckCode}
      {link && shown === 'qr' && <QrCode url={url} />}
      {shown === 'qr' && isLocalAddress(url) && (
        <p className={styles['modified']}>A phone cannot open this code without a public site.</p>
      )}
    </>
  );
};
