import { useLayoutEffect, useRef, useState } from 'react';
import { isFreePlay, isPrepared } from '../../../protocols/free-play.ts';
import { arrangeToolbar } from '../../../session/actions/arrange-tools.ts';
import { chosenReplicatedObjectOf } from '../../../session/actions/chosen-object.ts';
import { clearStaleTypedRequest } from '../../../session/actions/typed-request.ts';
import { originalScenarioScript } from '../../../session/network/create-partition.ts';
import { sidesWithRunningServer } from '../../../session/network/sides.ts';
import type { SessionState } from '../../../session/state.ts';
import { pageSession, useContextSession, useSession } from '../../../session/store.ts';
import { behaviourNames } from '../../../sim/protocol/parts/byzantine.ts';
import type { Run } from '../../../sim/run/run.ts';
import { Button } from '../../../ui/Button.tsx';
import { DotsIcon } from '../../../ui/icons.tsx';
import { lazyComponent } from '../../../ui/lazy-component.tsx';
import { MenuButton } from '../../../ui/MenuButton.tsx';
import { usePageArrangement } from '../../common/use-page-arrangement.ts';
import { useShownRun } from '../../common/use-shown-run.ts';
import { FaultTools } from './FaultTools.tsx';
import { moreMenu } from './menus.ts';
import { OperationButton } from './OperationButton.tsx';
import { ProcessEventTools } from './ProcessEventTools.tsx';
import { RequestError } from './RequestField.tsx';
import styles from './RunToolbar.module.css';
import { TransactionStepTools } from './TransactionStepTools.tsx';
import { ToolIcon } from './tool-icons.tsx';
import { relativeToolbarWidth } from './tool-widths.ts';

const ByzantinePopover = lazyComponent(
  async () => (await import('./ByzantinePopover.tsx')).ByzantinePopover,
);

const SpeedPopover = lazyComponent(
  async () => (await import('../playback/Speed.tsx')).SpeedPopover,
);

/** Returns the script that came with the story or experiment, whose operations get toolbar buttons. */
const setupScript = (state: SessionState): Run['scenario']['script'] => {
  const scenario = state.run?.scenario;
  const isExperiment = scenario && isFreePlay(scenario) && isPrepared(scenario);
  return isExperiment ? scenario.script : originalScenarioScript(state);
};

const Tools = ({ run }: { readonly run: Run }) => {
  const session = useContextSession();
  const loadCount = useSession((state) => state.loadCount);
  const script = useSession(setupScript);
  const object = useSession(chosenReplicatedObjectOf);
  const isWide = usePageArrangement() === 'wide';
  const more = useRef<HTMLButtonElement>(null);
  const [byzantineAnchor, setByzantineAnchor] = useState<HTMLElement | null>(null);
  const [speedAnchor, setSpeedAnchor] = useState<HTMLElement | null>(null);
  const { protocol, scenario, world } = run;
  const hasByzantine = behaviourNames(protocol).length > 0;
  const byzantineItem = {
    label: 'Make Byzantine',
    onSelect: () => setByzantineAnchor(more.current),
  };
  const sides = sidesWithRunningServer(run);
  const hasSteps = protocol.namedOperations?.some(({ isStep }) => isStep);
  // Arrange the tools from the prepared script only. With the run's full script, the user's own operations would add
  // buttons.
  const tools = arrangeToolbar({ protocol, scenario: { ...scenario, script } }, !isWide, object);
  useLayoutEffect(() => clearStaleTypedRequest(session, tools.field));
  const requests = (
    <>
      {hasSteps && <TransactionStepTools run={run} isWide={isWide} />}
      {protocol.storyWords?.hasProcessEvents && <ProcessEventTools run={run} />}
      {tools.buttons.map((named) => (
        <OperationButton
          key={`${loadCount} ${object} ${named.label}`}
          run={run}
          named={named}
          sides={sides}
          hasField={named === tools.field}
        />
      ))}
    </>
  );
  const faults = <FaultTools key={protocol.id} run={run} />;
  const divider = <span className={styles['divider']} />;
  return (
    <div className={styles['frame']} style={{ fontSize: `${relativeToolbarWidth(run, tools)}rem` }}>
      <div className={styles['row']} role="toolbar" aria-label="Tools">
        <div className={styles['common']}>
          {tools.startsWithFaults ? faults : requests}
          {divider}
          {tools.startsWithFaults ? requests : faults}
          {isWide && hasByzantine && (
            <Button
              aria-haspopup="dialog"
              aria-expanded={byzantineAnchor !== null}
              onClick={({ currentTarget }) => setByzantineAnchor(currentTarget)}
            >
              <ToolIcon name="byzantine" />
              Make Byzantine
            </Button>
          )}
        </div>
        {session === pageSession && (
          <>
            {divider}
            <MenuButton
              aria-label="More"
              data-tip="More"
              side="top"
              data-active={world.isHolding}
              ref={more}
              groups={() => [
                [
                  !isWide && { label: 'Speed', onSelect: () => setSpeedAnchor(more.current) },
                  !isWide && hasByzantine && byzantineItem,
                ],
                ...moreMenu(run, tools.others, isWide, session),
              ]}
            >
              <DotsIcon />
            </MenuButton>
          </>
        )}
        <RequestError />
        {speedAnchor !== null && (
          <SpeedPopover anchor={speedAnchor} onClose={() => setSpeedAnchor(null)} />
        )}
        {byzantineAnchor !== null && (
          <ByzantinePopover
            run={run}
            anchor={byzantineAnchor}
            onClose={() => setByzantineAnchor(null)}
          />
        )}
      </div>
    </div>
  );
};

/**
 * The toolbar, with the protocol's operations and the common faults, each in a fixed position. For the page's main
 * session it ends with the More menu.
 */
export const RunToolbar = () => {
  const run = useShownRun();
  return run && <Tools run={run} />;
};
