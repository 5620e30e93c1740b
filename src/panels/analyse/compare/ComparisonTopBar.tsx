import { useState } from 'react';
import { storyOf } from '../../../compare/runs/setup.ts';
import type { ComparisonView } from '../../../compare/table/address.ts';
import { formatCount } from '../../../kit/presentation/words.ts';
import { enterPresentMode } from '../../../session/page/layout.ts';
import { standalone } from '../../../standalone/page.ts';
import { Button } from '../../../ui/Button.tsx';
import { PresentIcon } from '../../../ui/icons.tsx';
import { lazyComponent } from '../../../ui/lazy-component.tsx';
import { SharePageButton } from '../../author/share/SharePageButton.tsx';
import { usePageArrangement } from '../../common/use-page-arrangement.ts';
import { LibraryNavigation } from '../../shell/top-bar/LibraryNavigation.tsx';
import { TitleButton } from '../../shell/top-bar/TitleButton.tsx';
import { TopBar } from '../../shell/top-bar/TopBar.tsx';
import { comparisonShareLinks } from './shared-comparison.ts';

const Chooser = lazyComponent(
  async () => (await import('./ComparisonSetupDialog.tsx')).ComparisonSetupDialog,
);

interface ComparisonTopBarProps {
  readonly shown: ComparisonView;
  /** Returns the comparison's current state, including the step on screen, for sharing. */
  readonly shownNow: () => ComparisonView;
}

/** The top bar of the comparison page. */
export const ComparisonTopBar = ({ shown, shownNow }: ComparisonTopBarProps) => {
  const [isChoosing, setChoosing] = useState(false);
  const { order, seed } = shown;
  const isWide = usePageArrangement() === 'wide';
  const title = storyOf(order)?.title ?? '';
  const { servers } = order;
  const choose = (): void => setChoosing(true);
  return (
    <div>
      <TopBar
        helpPage="teaching/comparing-protocols"
        menuItems={[!isWide && { label: 'Present', onSelect: enterPresentMode }]}
        actions={
          <>
            {!standalone && (
              <Button large aria-haspopup="dialog" onClick={choose}>
                {isWide ? 'Choose protocols' : 'Choose'}
              </Button>
            )}
            {isWide && (
              <Button
                large
                variant="bare"
                tip="Show the clusters and the results as two slides"
                onClick={enterPresentMode}
              >
                <PresentIcon />
                Present
              </Button>
            )}
            {!standalone && (
              <SharePageButton pageNow={() => comparisonShareLinks(title, shownNow())} />
            )}
          </>
        }
      >
        <h1>
          {standalone ? (
            title
          ) : (
            <TitleButton
              context={`${formatCount(servers, 'server')}, seed ${seed}`}
              title={title}
              onClick={choose}
            />
          )}
        </h1>
        {isChoosing && <Chooser shown={shown} onClose={() => setChoosing(false)} />}
      </TopBar>
      {!standalone && <LibraryNavigation current="compare" />}
    </div>
  );
};
