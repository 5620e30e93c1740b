import { useOpenedRolePlay } from '../../../session/role-play/opened.ts';
import { RolePlayPage } from '../../learn/role-play/RolePlayPage.tsx';
import { PresentButtons } from '../../run/playback/PresentationMode.tsx';
import { PanelErrorBoundary } from '../errors/PanelErrorBoundary.tsx';
import { FullPageLink, type LayoutProps } from '../layout/run-parts.tsx';
import { FrameLoop } from '../playback/FrameLoop.tsx';

/** A role play, with the parts of the simulator that play its runs. */
export const RolePlayRoute = ({ mode, stage }: LayoutProps) => {
  const opened = useOpenedRolePlay();
  if (opened === null) return null;
  return (
    <RolePlayPage
      {...opened}
      mode={mode}
      wayOut={mode === 'presenting' ? <PresentButtons /> : <FullPageLink />}
      stage={(showsClients) => (
        <PanelErrorBoundary name="The stage" isUrgent>
          {stage({ head: null, showsClients, isPicture: true })}
          <FrameLoop />
        </PanelErrorBoundary>
      )}
    />
  );
};
