import { lazyComponent } from '../../../ui/lazy-component.tsx';
import type { PrintViews } from '../../author/print/PrintoutPages.tsx';
import { PrintPreview } from '../../author/print/PrintPreview.tsx';

const Inspector = lazyComponent(
  async () => (await import('../../inspect/inspector/Inspector.tsx')).Inspector,
);

// One element, so that the memoized pages are not redrawn.
const inspector = <Inspector />;

const StillDial = lazyComponent(
  async () => (await import('../../run/dial/PrintedDial.tsx')).PrintedDial,
);
const CasesStill = lazyComponent(
  async () => (await import('../../run/what-if/PrintedWhatIfTable.tsx')).PrintedWhatIfTable,
);

/** The slides of the page's run. The panel is passed in, because it leads to comparisons, which have slides too. */
export const RunSlidesDialog = (views: PrintViews) => (
  <PrintPreview {...{ CasesStill, StillDial }} {...views} inspector={inspector} />
);
