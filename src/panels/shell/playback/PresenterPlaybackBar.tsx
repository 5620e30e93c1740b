import { pageLayoutActions, usePageLayout } from '../../../session/page/layout.ts';
import { showInSideColumn } from '../../../session/page/side-view.ts';
import { stepShownView } from '../../../session/page/step-key.ts';
import { Button } from '../../../ui/Button.tsx';
import { useIsCodeInView, useIsUserProtocol } from '../../common/use-code.ts';
import { MoveFaultHintSlot } from '../../run/moments/MoveActionRulerSlot.tsx';
import { PresentButtons } from '../../run/playback/PresentationMode.tsx';
import { PlayButton } from '../../run/playback/playback-controls.tsx';
import { type LayoutProps, ToolbarSlot, VerdictSlot } from '../layout/run-parts.tsx';
import styles from './PresenterPlaybackBar.module.css';
import { StageOrSideViewSwitch } from './StageOrSideViewSwitch.tsx';

const LABELS = { both: 'Both', stage: 'Cluster', side: 'Figure' } as const;
const LABELS_WITH_CODE = { ...LABELS, side: 'Code' } as const;

const showCode = (): void => {
  showInSideColumn('code');
  if (usePageLayout.getState().pictures === 'stage') pageLayoutActions.showPictures('both');
};

/** A button that switches the column beside the stage between the protocol's code and the side view. */
const CodeSwitch = () => {
  const isInView = useIsCodeInView();
  return (
    <div className={styles['buttons']}>
      <Button
        variant="bare"
        tip={isInView ? 'Show States and the other views' : 'Follow the run in its code'}
        onClick={isInView ? () => showInSideColumn('side-view') : showCode}
      >
        {isInView ? 'Hide code' : 'Show code'}
      </Button>
    </div>
  );
};

interface PresenterPlaybackBarProps extends Pick<LayoutProps, 'mode'> {
  /** True to show Back and Next instead of Play and the verdicts. Used on a slide that has no caption band. */
  readonly hasSteps: boolean;
}

/**
 * The bottom bar of a presentation or an embed, which replaces the time bar. An embed has room for only one row, so its
 * bar also contains the toolbar.
 */
export const PresenterPlaybackBar = ({ hasSteps, mode }: PresenterPlaybackBarProps) => {
  const pictures = usePageLayout((state) => state.pictures);
  const hasCode = useIsUserProtocol();
  const labels = usePageLayout(({ occupant }) =>
    hasCode && occupant === 'code' ? LABELS_WITH_CODE : LABELS,
  );
  if (mode === 'embedded')
    return (
      <footer className={styles['embedded']}>
        <PlayButton />
        <ToolbarSlot />
        {hasCode && <CodeSwitch />}
        <VerdictSlot form="chip" />
      </footer>
    );
  return (
    <footer className={styles['bar']}>
      {hasSteps ? (
        <div className={styles['steps']}>
          <Button onClick={() => stepShownView('back')}>Back</Button>
          <Button variant="accent" data-main-action onClick={() => stepShownView('next')}>
            Next
          </Button>
        </div>
      ) : (
        <>
          <PlayButton />
          <VerdictSlot form="row" />
          <MoveFaultHintSlot />
        </>
      )}
      {hasCode && <CodeSwitch />}
      <StageOrSideViewSwitch
        labels={labels}
        shown={pictures}
        onChange={pageLayoutActions.showPictures}
      />
      <PresentButtons />
    </footer>
  );
};
