import { lazyComponent } from '../../../ui/lazy-component.tsx';
import type { InspectorProps } from '../../inspect/inspector/Inspector.tsx';
import { PanelBoundary } from '../errors/PanelBoundary.tsx';
import styles from './InspectorSlot.module.css';

/** The selection's panel, without its slot. */
export const Inspector = lazyComponent(
  async () => (await import('../../inspect/inspector/Inspector.tsx')).Inspector,
);

/** The selection's panel, which loads when it opens unless it was prefetched. It fills its container, or floats at the container's right edge. */
export const InspectorSlot = ({
  isFloating = false,
  ...props
}: InspectorProps & { readonly isFloating?: boolean }) => (
  <div className={styles['slot']} data-floating={isFloating}>
    <PanelBoundary name="The selection’s panel">
      <Inspector {...props} />
    </PanelBoundary>
  </div>
);
