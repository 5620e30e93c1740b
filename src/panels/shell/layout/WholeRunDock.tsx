import { type MouseEvent, useRef } from 'react';
import { seekCommands } from '../../../session/commands/seek.ts';
import { iconButtonPropsOf } from '../../../session/commands/to-controls.ts';
import { isAssignedItem, useCourseContext } from '../../../session/course/context.ts';
import {
  DOCK_HEIGHT_LIMITS,
  pageLayoutActions,
  usePageLayout,
} from '../../../session/page/layout.ts';
import { pageSession, useSession } from '../../../session/store.ts';
import {
  NextMomentIcon,
  PreviousMomentIcon,
  StepBackIcon,
  StepForwardIcon,
  ToStartIcon,
} from '../../../ui/control-icons.tsx';
import { IconButton } from '../../../ui/IconButton.tsx';
import { CrossIcon } from '../../../ui/icons.tsx';
import { Splitter } from '../../../ui/Splitter.tsx';
import { TabList, tabId } from '../../../ui/TabList.tsx';
import { useStoryHighlightAttribute } from '../../common/pointed-panel.ts';
import { PanelErrorBoundary } from '../errors/PanelErrorBoundary.tsx';
import { AnimatedReveal } from './AnimatedReveal.tsx';
import { listWholeRunTabs, type WholeRunDockLocation, wholeRunDockPanels } from './dock-panels.ts';
import styles from './WholeRunDock.module.css';

const steps = [
  { command: seekCommands.toStart, Icon: ToStartIcon },
  { command: seekCommands.previousOutcome, Icon: PreviousMomentIcon },
  { command: seekCommands.stepBack, Icon: StepBackIcon },
  { command: seekCommands.stepForward, Icon: StepForwardIcon },
  { command: seekCommands.nextOutcome, Icon: NextMomentIcon },
] as const;

/**
 * Closes the Whole run panel. If the click came from the keyboard (`detail` is 0), the focus returns to the button that
 * opens the panel.
 */
const close = ({ detail }: MouseEvent): void => {
  if (detail === 0) document.getElementById('whole-run')?.focus();
  pageLayoutActions.closeDock();
};

/**
 * The Whole run panel, with a tab for each view of the run's history. The Space-time and Events tabs also have buttons
 * that step through single events. The panel fills its container, except as a drawer, whose height is resizable.
 */
export const WholeRunDock = ({ place }: { readonly place: WholeRunDockLocation }) => {
  const chosen = usePageLayout((state) => state.dockPanel);
  const isLab = useSession(({ route }) => route.kind === 'lab');
  const tabs = listWholeRunTabs(place, chosen, useCourseContext(isAssignedItem) && !isLab);
  const active = tabs.includes(chosen) ? chosen : 'space-time';
  const isResizable = place === 'drawer';
  const hasSteps = place !== 'slide' && (active === 'space-time' || active === 'events');
  const height = usePageLayout((state) => state.dockHeight);
  const panel = useRef<HTMLDivElement>(null);
  const pointed = useStoryHighlightAttribute(active);
  const { name, Panel } = wholeRunDockPanels[active];
  return (
    <section
      className={styles['dock']}
      aria-label="Whole run"
      data-resizable={isResizable}
      data-place={place}
    >
      {isResizable && (
        <Splitter
          label="Height of the drawer"
          edge="top"
          {...DOCK_HEIGHT_LIMITS}
          value={height}
          measure={() => panel.current?.offsetHeight ?? height}
          onChange={pageLayoutActions.setDockHeight}
          onClose={pageLayoutActions.closeDock}
        />
      )}
      <div className={styles['header']}>
        <TabList
          label="Views of the run"
          tabs={tabs.map((id) => ({ id, label: wholeRunDockPanels[id].label }))}
          active={active}
          panelId="dock"
          onChange={pageLayoutActions.chooseDockPanel}
        />
        <div className={styles['steps']}>
          {hasSteps &&
            steps.map(({ command, Icon }) => (
              <IconButton
                key={command.label}
                variant="bare"
                {...iconButtonPropsOf(command, pageSession)}
              >
                <Icon />
              </IconButton>
            ))}
        </div>
        {place !== 'tab' && (
          <IconButton label="Close Whole run" variant="bare" onClick={close}>
            <CrossIcon />
          </IconButton>
        )}
      </div>
      <div
        ref={panel}
        id="dock"
        role="tabpanel"
        aria-labelledby={tabId('dock', active)}
        className={styles['panel']}
        style={isResizable ? { height } : undefined}
        {...pointed}
      >
        <PanelErrorBoundary key={active} name={name}>
          <AnimatedReveal>
            <Panel />
          </AnimatedReveal>
        </PanelErrorBoundary>
      </div>
    </section>
  );
};
