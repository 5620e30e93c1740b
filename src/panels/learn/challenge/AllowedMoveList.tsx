import { useRef, useState } from 'react';
import type { Game } from '../../../course/challenges/game.ts';
import { serversOf } from '../../../course/challenges/moves.ts';
import {
  allowanceTitleOf,
  allowsOnlyOneRequest,
  MAX_SERVERS_WITH_LISTED_SIDES,
  moveLabelOf,
} from '../../../session/challenge/move-menu.ts';
import type { AttemptSession } from '../../../session/challenge/view.ts';
import { useSession } from '../../../session/store.ts';
import type { Allowance } from '../../../sim/scenario/challenge.ts';
import { Checklist } from '../../../ui/Checklist.tsx';
import { MenuButton } from '../../../ui/MenuButton.tsx';
import { Popover } from '../../../ui/Popover.tsx';
import { ToolbarButton } from '../../run/tools/ToolbarButton.tsx';
import styles from './Challenge.module.css';

interface AllowanceToolProps {
  readonly view: AttemptSession;
  readonly allowance: Allowance;
  readonly index: number;
}

const AllowanceTool = ({ allowance, index, view }: AllowanceToolProps) => {
  const button = useRef<HTMLButtonElement>(null);
  const [sideAnchor, setSideAnchor] = useState<HTMLElement | null>(null);
  const remaining = useSession(() => view.remaining(index));
  const isPossible = useSession(() => view.optionsOf(index).length > 0);
  const servers = serversOf(view.runNow().world);
  const hasUnlistedSides =
    allowance.moves.includes('partition') && servers.length > MAX_SERVERS_WITH_LISTED_SIDES;
  const closeSides = (): void => {
    sideAnchor?.focus();
    setSideAnchor(null);
  };
  const label = (
    <>
      {allowanceTitleOf(allowance)} {Number.isFinite(remaining) && <small>{remaining} left</small>}
    </>
  );
  if (!isPossible)
    return (
      <ToolbarButton
        disabled
        tip={remaining > 0 ? 'Not possible now' : 'Undo a move to get it back'}
        onClick={() => view.pressPause()}
      >
        {label}
      </ToolbarButton>
    );
  if (allowsOnlyOneRequest(allowance))
    return (
      <ToolbarButton
        onClick={() => {
          view.pressPause();
          for (const action of view.optionsOf(index)) view.perform(action);
        }}
      >
        {label}
      </ToolbarButton>
    );
  return (
    <>
      <MenuButton
        ref={button}
        side="top"
        // Pauses the run when the menu opens. Otherwise its entries for messages and timers would come and go under the
        // pointer.
        onClickCapture={() => view.pressPause()}
        groups={() => [
          view.optionsOf(index).map((action) => ({
            label: moveLabelOf(view.runNow(), action),
            onSelect: () => view.perform(action),
          })),
          [
            hasUnlistedSides && {
              label: 'Choose a side…',
              onSelect: () => setSideAnchor(button.current),
            },
          ],
        ]}
      >
        {label}
      </MenuButton>
      {sideAnchor && (
        <Popover title="Partition" anchor={sideAnchor} side="top" onClose={closeSides}>
          <Checklist
            question="Which servers are on one side?"
            options={servers}
            submitLabel="Isolate"
            onSubmit={(side) => {
              closeSides();
              if (side.length > 0) view.perform({ kind: 'partition', groups: [side] });
            }}
          />
        </Popover>
      )}
    </>
  );
};

/**
 * A challenge's toolbar, which replaces the usual one. It has the allowed moves, each with the number left, and buttons
 * that let time pass without costing a move.
 */
export const AllowedMoveList = ({
  game,
  view,
}: {
  readonly game: Game;
  readonly view: AttemptSession;
}) => {
  const canWait = useSession(() => view.canMove() && !view.runNow().world.isHolding);
  const canFinish = useSession(view.isOpen);
  return (
    <div className={styles['tools']} role="toolbar" aria-label="Allowed moves">
      {game.challenge.allowances.map((allowance, index) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the game knows an allowance by its index
        <AllowanceTool key={index} {...{ allowance, index, view }} />
      ))}
      <span className={styles['waits']}>
        {['100 ms', '1 s'].map((time) => (
          <ToolbarButton
            key={time}
            variant="bare"
            disabled={!canWait}
            onClick={() => view.move(`wait ${time}`)}
          >
            Wait {time}
          </ToolbarButton>
        ))}
        <ToolbarButton
          variant="bare"
          tip="Deliver any held messages, and let the run finish"
          disabled={!canFinish}
          onClick={() => view.move('finish')}
        >
          Run to end
        </ToolbarButton>
      </span>
    </div>
  );
};
