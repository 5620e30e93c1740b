import { lazyComponent } from '../../../ui/lazy-component.tsx';
import { PanelBoundary } from '../errors/PanelBoundary.tsx';
import type { SetupProps } from '../settings/Setup.tsx';

const Setup = lazyComponent(async () => (await import('../settings/Setup.tsx')).Setup);

/** Setup, which loads when it opens. */
export const SetupPanel = (props: SetupProps) => (
  <PanelBoundary name="Setup">
    <Setup {...props} />
  </PanelBoundary>
);
