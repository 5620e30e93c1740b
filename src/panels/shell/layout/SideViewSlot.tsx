import { screenPart } from '../../../ui/screen.tsx';
import type { SideViewProps } from '../../inspect/figure/SideView.tsx';
import { PanelErrorBoundary } from '../errors/PanelErrorBoundary.tsx';
import { ContinueCourseSlot } from './ContinueCourseSlot.tsx';

const SideView = screenPart(
  async () => (await import('../../inspect/figure/SideView.tsx')).SideView,
);

// Create this element once, so that the memoized Try this list gets the same prop on every render and does not
// re-render.
const courseEntry = <ContinueCourseSlot />;

/** The side view, which loads after the stage. */
export const SideViewSlot = (props: SideViewProps) => (
  <PanelErrorBoundary name="The side view">
    <SideView {...props} courseEntry={courseEntry} />
  </PanelErrorBoundary>
);
