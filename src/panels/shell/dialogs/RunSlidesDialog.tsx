import { lazyComponent } from '../../../ui/lazy-component.tsx';
import type { PrintViews } from '../../author/print/PrintoutPages.tsx';
import { PrintPreview } from '../../author/print/PrintPreview.tsx';

const Inspector = lazyComponent(
  async () => (await import('../../inspect/inspector/Inspector.tsx')).Inspector,
);

// Create this element once, so that the memoized pages get the same prop on every render and do not re-render.
const inspector = <Inspector />;

const StillDial = lazyComponent(
  async () => (await import('../../run/dial/PrintedDial.tsx')).PrintedDial,
);
const CasesStill = lazyComponent(
  async () => (await import('../../run/what-if/PrintedWhatIfTable.tsx')).PrintedWhatIfTable,
);

/**
 * The print preview of the page's run as slides. The selection's panel is passed as a prop to avoid an import cycle:
 * that panel leads to comparisons, which have slides too.
 */
export const RunSlidesDialog = (views: PrintViews) => (
  <PrintPreview {...{ CasesStill, StillDial }} {...views} inspector={inspector} />
);
