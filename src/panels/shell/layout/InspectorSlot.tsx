import { lazyComponent } from '../../../ui/lazy-component.tsx';
import type { InspectorProps } from '../../inspect/inspector/Inspector.tsx';
import { PanelErrorBoundary } from '../errors/PanelErrorBoundary.tsx';
import styles from './InspectorSlot.module.css';

/**
 * The lazily loaded panel of the selected server, client, link or message. `InspectorSlot` adds its container and error
 * boundary.
 */
export const LazyInspector = lazyComponent(
  async () => (await import('../../inspect/inspector/Inspector.tsx')).Inspector,
);

/** The selection's panel, which loads when it opens unless it was prefetched. It fills its container, or floats at the container's right edge. */
export const InspectorSlot = ({
  isFloating = false,
  ...props
}: InspectorProps & { readonly isFloating?: boolean }) => (
  <div className={styles['slot']} data-floating={isFloating}>
    <PanelErrorBoundary name="The selection’s panel">
      <LazyInspector {...props} />
    </PanelErrorBoundary>
  </div>
);
