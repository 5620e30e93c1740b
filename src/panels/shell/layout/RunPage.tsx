import { useArrangement, useIsUpright } from '../../common/use-arrangement.ts';
import { PhoneLayout } from './PhoneLayout.tsx';
import type { LayoutProps } from './run-parts.tsx';
import { WideLayout } from './WideLayout.tsx';

/** The simulator, in the layout that suits the window. */
export const RunPage = (props: LayoutProps) => {
  const arrangement = useArrangement();
  const isUpright = useIsUpright();
  const isWide = props.mode === 'full' ? arrangement === 'wide' : !isUpright;
  return isWide ? (
    <WideLayout {...props} />
  ) : (
    <PhoneLayout {...props} isLandscape={arrangement === 'aside'} />
  );
};
