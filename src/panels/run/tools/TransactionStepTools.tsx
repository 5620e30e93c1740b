import type { Run } from '../../../sim/run/run.ts';
import { MenuButton } from '../../../ui/MenuButton.tsx';
import { transactionStepMenu } from './step-menus.ts';
import { ToolIcon } from './tool-icons.tsx';

/** A menu of steps for each client, so that their transactions can be interleaved by hand. */
export const TransactionStepTools = ({
  run,
  isWide,
}: {
  readonly run: Run;
  readonly isWide: boolean;
}) => {
  const clients = run.scenario.clients.slice(0, isWide ? 4 : 2).map((_, index) => `c${index + 1}`);
  return (
    <>
      {clients.map((client) => (
        <MenuButton
          key={client}
          side="top"
          tip={`Send the next step of ${client}’s transaction`}
          groups={() => transactionStepMenu(run, client)}
        >
          <ToolIcon name="send" />
          <span>{isWide && clients.length <= 2 ? `Step of ${client}` : client}</span>
        </MenuButton>
      ))}
    </>
  );
};
