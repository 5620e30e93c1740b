import { lazyComponent } from '../../../ui/lazy-component.tsx';
import { PanelErrorBoundary } from '../errors/PanelErrorBoundary.tsx';
import type { SetupEditorPanelProps } from '../settings/SetupEditorPanel.tsx';

const Setup = lazyComponent(
  async () => (await import('../settings/SetupEditorPanel.tsx')).SetupEditorPanel,
);

/** Setup, which loads when it opens. */
export const SetupPanel = (props: SetupEditorPanelProps) => (
  <PanelErrorBoundary name="Setup">
    <Setup {...props} />
  </PanelErrorBoundary>
);
