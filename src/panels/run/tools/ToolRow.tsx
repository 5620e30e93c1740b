import { useRef, useState } from 'react';
import { arrangeOperations, nextWrite, operationFor } from '../../../narration/cluster.ts';
import { isFreePlay, isPrepared } from '../../../protocols/free-play.ts';
import {
  healAll,
  lastCrashed,
  restartLastCrashed,
  selected,
  sendNamed,
  toggleCrash,
} from '../../../session/actions/commands.ts';
import { killTarget } from '../../../session/actions/kill-target.ts';
import { defaultServerText } from '../../../session/actions/request-routing.ts';
import { authoredScript } from '../../../session/network/create-partition.ts';
import { type RequestSide, requestSides } from '../../../session/network/sides.ts';
import type { SessionState } from '../../../session/state.ts';
import { session, useSession } from '../../../session/store.ts';
import { type NamedOperation, operationText } from '../../../sim/clients/operation.ts';
import { isServerId } from '../../../sim/data/identifiers.ts';
import { behaviourNames } from '../../../sim/protocol/parts/byzantine.ts';
import type { Run } from '../../../sim/run/run.ts';
import { Button } from '../../../ui/Button.tsx';
import { ChevronIcon } from '../../../ui/icons.tsx';
import { lazyComponent } from '../../../ui/lazy-component.tsx';
import { MenuButton } from '../../../ui/MenuButton.tsx';
import { useArrangement } from '../../common/use-arrangement.ts';
import { useShownRun } from '../../common/use-shown-run.ts';
import { argumentText, moreMenu, partitionMenu, sideMenu } from './menus.ts';
import { Tool } from './Tool.tsx';
import styles from './ToolRow.module.css';

const ByzantinePopover = lazyComponent(
  async () => (await import('./ByzantinePopover.tsx')).ByzantinePopover,
);

const InterruptPopover = lazyComponent(
  async () => (await import('./InterruptPopover.tsx')).InterruptPopover,
);

const StepTools = lazyComponent(async () => (await import('./StepTools.tsx')).StepTools);

interface OperationToolProps {
  readonly run: Run;
  readonly named: NamedOperation;
  readonly sides: readonly RequestSide[];
}

/** Sends an operation to the selected node or the leader. In a partition, it asks for the side instead. */
const OperationTool = ({ run, named, sides }: OperationToolProps) => {
  // `selected` reads the selection without subscribing to it.
  useSession((state) => state.selection);
  const asked = selected(run);
  const node = asked.server ?? asked.client;
  const operation = operationFor(run, named, asked.server ?? sides[0]?.target ?? null);
  const argument = argumentText(operation);
  // The first argument sets the width, so that later ones move no button.
  const [width] = useState(`${argument.length + 1}ch`);
  const label = named.opensForm ? (
    `${named.label}…`
  ) : (
    <>
      {named.label}{' '}
      <span className={styles['argument']} style={{ width }}>
        {argument}
      </span>
    </>
  );
  if (node === null && sides.length > 1)
    return (
      <MenuButton side="top" tip="Choose a side" groups={() => sideMenu(run, named, sides)}>
        {label}
      </MenuButton>
    );
  const shortcut = named.kind === 'get' ? 'R' : 'W';
  const route =
    asked.client === null ? `to ${node ?? defaultServerText(run, named.kind)}` : `from ${node}`;
  return (
    <Button
      tip={`Send ${operationText(operation)} ${route}`}
      // Orca speaks a changed description, so the next value would sound like the one just sent.
      aria-description={`Send the request ${route}`}
      shortcut={named.kind === 'get' || named.kind === nextWrite(run)?.kind ? shortcut : undefined}
      onClick={() => sendNamed(run, named, asked)}
    >
      {label}
      {node !== null && (
        <span className={styles['endpoint']}>
          {' '}
          {asked.client === null ? 'at' : 'by'} {node}
        </span>
      )}
    </Button>
  );
};

/** Crashes the selected server or the leader, and restarts the selected one or the one that crashed last. */
const CrashTools = ({ run }: { readonly run: Run }) => {
  const target = killTarget(
    run,
    useSession((state) => state.selection),
  );
  const isDown = target !== null && run.world.node(target.node).status === 'down';
  const down = isDown ? target.node : lastCrashed(run);
  const [anchor, setAnchor] = useState<HTMLElement | null>(null);
  const isSending =
    !isDown &&
    isFreePlay(run.scenario) &&
    run.world
      .messages()
      .some(
        ({ from, operation, to }) => from === target?.node && operation !== null && isServerId(to),
      );
  const name = target?.name ?? '';
  return (
    <>
      <Tool
        className={styles['crash'] ?? ''}
        shortcut="K"
        tip={isDown ? `${name} is down` : `Crash ${name}: only the state on its disk survives`}
        disabled={target === null || isDown}
        onClick={toggleCrash}
      >
        Crash <span className={styles['target']}>{name}</span>
      </Tool>
      {isSending && (
        <Button
          className={styles['interrupt'] ?? ''}
          aria-label="Interrupt a broadcast"
          aria-haspopup="dialog"
          aria-expanded={anchor !== null}
          tip="Crash while sending, and choose which servers still receive the message"
          onClick={({ currentTarget }) => {
            session.pause();
            setAnchor(currentTarget);
          }}
        >
          <ChevronIcon />
        </Button>
      )}
      {anchor?.isConnected && target !== null && (
        <InterruptPopover node={target.node} anchor={anchor} onClose={() => setAnchor(null)} />
      )}
      <Tool
        className={styles['restart'] ?? ''}
        shortcut="Shift+K"
        tip={down === null ? 'No server has crashed' : `Restart ${down} from its disk`}
        disabled={down === null}
        onClick={isDown ? toggleCrash : restartLastCrashed}
      >
        Restart {down !== null && <span className={styles['target']}>{down}</span>}
      </Tool>
    </>
  );
};

const HealTool = ({ run }: { readonly run: Run }) => {
  const isCut = run.world.cutLinks().length > 0;
  return (
    <Tool
      shortcut="H"
      tip={isCut ? 'Restore every link' : 'No link is cut'}
      disabled={!isCut}
      onClick={healAll}
    >
      Heal
    </Tool>
  );
};

/** Returns the steps of the story or experiment, whose operations deserve buttons. */
const setupScript = (state: SessionState): Run['scenario']['script'] => {
  const scenario = state.run?.scenario;
  const isExperiment = scenario && isFreePlay(scenario) && isPrepared(scenario);
  return isExperiment ? scenario.script : authoredScript(state);
};

/** The protocol's operations and the common faults, each in a fixed place. The other commands are in a menu. */
export const ToolRow = () => {
  const run = useShownRun({ isUrgent: true });
  const slicing = useSession((state) => state.slicing);
  const opening = useSession((state) => state.opening);
  const script = useSession(setupScript);
  const isWide = useArrangement() === 'wide';
  const more = useRef<HTMLButtonElement>(null);
  const [byzantineAnchor, setByzantineAnchor] = useState<HTMLElement | null>(null);
  if (run === null) return null;
  const { protocol, scenario, world } = run;
  const hasByzantine = behaviourNames(protocol).length > 0;
  const byzantineItem = {
    label: 'Make Byzantine',
    onSelect: () => setByzantineAnchor(more.current),
  };
  const sides = requestSides(run);
  const hasSteps = protocol.namedOperations?.some(({ isStep }) => isStep);
  // The user's own operations would add buttons.
  const { buttons, others } = arrangeOperations(
    { protocol, scenario: { ...scenario, script } },
    !isWide,
  );
  return (
    <div className={styles['row']} role="toolbar" aria-label="Tools">
      <div className={styles['common']}>
        {hasSteps && <StepTools isWide={isWide} />}
        {buttons
          .filter(({ isStep }) => !isStep)
          .map((named) => (
            <OperationTool
              key={`${opening} ${named.label}`}
              run={run}
              named={named}
              sides={sides}
            />
          ))}
        <CrashTools run={run} />
        <MenuButton
          side="top"
          shortcut="C"
          tip="Choose a partition, or drag a line across the stage"
          data-active={slicing}
          groups={() => partitionMenu(run)}
        >
          Partition
          <ChevronIcon />
        </MenuButton>
        <HealTool run={run} />
        {isWide && hasByzantine && (
          <Button
            aria-haspopup="dialog"
            aria-expanded={byzantineAnchor !== null}
            onClick={({ currentTarget }) => setByzantineAnchor(currentTarget)}
          >
            Make Byzantine
          </Button>
        )}
      </div>
      <MenuButton
        side="top"
        data-active={world.isHolding}
        ref={more}
        groups={() => [
          [!isWide && hasByzantine && byzantineItem],
          ...moreMenu(
            run,
            others.filter(({ isStep }) => !isStep),
            isWide,
          ),
        ]}
      >
        More
        <ChevronIcon />
      </MenuButton>
      {byzantineAnchor !== null && (
        <ByzantinePopover
          run={run}
          anchor={byzantineAnchor}
          onClose={() => setByzantineAnchor(null)}
        />
      )}
    </div>
  );
};
