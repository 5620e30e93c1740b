import { secondClusterOf } from '../../../session/branches/branches.ts';
import { useSession } from '../../../session/store.ts';
import { lazyComponent } from '../../../ui/lazy-component.tsx';
import { useHasWideLayout, usePageArrangement } from '../../common/use-page-arrangement.ts';
import { PhoneLayout } from './PhoneLayout.tsx';
import type { LayoutProps } from './run-parts.tsx';
import { WideLayout } from './WideLayout.tsx';

const PairLayout = lazyComponent(
  async () => (await import('./PairLayout.tsx')).PairLayout,
  () => <div data-loading />,
);

/** The simulator, in the layout that suits the window. */
export const RunPage = (props: LayoutProps) => {
  const arrangement = usePageArrangement();
  const isWide = useHasWideLayout();
  const isPair = useSession(({ run, tree }) => run !== null && secondClusterOf(tree) !== undefined);
  if (isPair) return <PairLayout {...props} isWide={isWide} />;
  return isWide ? (
    <WideLayout {...props} />
  ) : (
    <PhoneLayout {...props} isLandscape={arrangement === 'aside'} />
  );
};
