import { lazyComponent } from '../../../ui/lazy-component.tsx';
import type { SideViewProps } from '../../inspect/figure/SideView.tsx';
import { PanelBoundary } from '../errors/PanelBoundary.tsx';

const SideView = lazyComponent(
  async () => (await import('../../inspect/figure/SideView.tsx')).SideView,
);

/** The side view, which loads after the stage. */
export const FigureSlot = (props: SideViewProps) => (
  <PanelBoundary name="The side view">
    <SideView {...props} />
  </PanelBoundary>
);
