import { useRef, useState } from 'react';
import { defaultWriteKindOf } from '../../../session/actions/arrange-tools.ts';
import { selectedEndpointsOf, sendNamedOperation } from '../../../session/actions/commands.ts';
import { defaultRequest } from '../../../session/actions/default-request.ts';
import { formatRequest } from '../../../session/actions/parse-request.ts';
import { defaultServerText } from '../../../session/actions/request-routing.ts';
import { operationWithTypedData, typedTextFor } from '../../../session/actions/typed-request.ts';
import { requestCommands } from '../../../session/commands/requests.ts';
import type { PartitionSideWithServer } from '../../../session/network/sides.ts';
import { useContextSession, useSession } from '../../../session/store.ts';
import { type NamedOperation, operationText } from '../../../sim/clients/operation.ts';
import type { Run } from '../../../sim/run/run.ts';
import type { ButtonProps } from '../../../ui/Button.tsx';
import { MenuButton } from '../../../ui/MenuButton.tsx';
import { argumentText, partitionSideMenu } from './menus.ts';
import { RequestField } from './RequestField.tsx';
import styles from './RunToolbar.module.css';
import { operationIconOf, ToolIcon } from './tool-icons.tsx';

interface OperationButtonProps {
  readonly run: Run;
  readonly named: NamedOperation;
  readonly sides: readonly PartitionSideWithServer[];
  readonly hasField: boolean;
}

/**
 * A toolbar button that sends an operation to the selected node, or else to the leader. During a partition with no node
 * selected, it opens a menu of the sides instead.
 */
export const OperationButton = ({ run, named, sides, hasField }: OperationButtonProps) => {
  const session = useContextSession();
  // Re-render when the selection changes, because `selectedEndpointsOf` below reads it without subscribing.
  useSession((state) => state.selection);
  const typed = useSession((state) => typedTextFor(state, named)?.text);
  const button = useRef<HTMLButtonElement>(null);
  const asked = selectedEndpointsOf(run, session);
  const node = asked.server ?? asked.client;
  const operation = defaultRequest(run, named, asked.server ?? sides[0]?.target ?? null);
  const argument = named.opensForm ? '' : (typed ?? argumentText(operation, named));
  // The first argument shown fixes the button's minimum width, so that other buttons move only if a later argument is
  // longer.
  const [firstArgument] = useState(argument);
  const label = (
    <>
      <ToolIcon name={operationIconOf(named)} />
      <span>{named.opensForm ? `${named.label}…` : named.label}</span>{' '}
      <span
        className={hasField ? 'unseen' : styles['argument']}
        data-first={firstArgument}
        translate="no"
      >
        {argument}
      </span>{' '}
    </>
  );
  const shortcut = named.kind === 'get' ? requestCommands.read : requestCommands.write;
  const route =
    asked.client === null ? `to ${node ?? defaultServerText(run, named.kind)}` : `from ${node}`;
  const asksForSide = node === null && sides.length > 1;
  const hasShortcut = named.kind === 'get' || named.kind === defaultWriteKindOf(run, named.object);
  const sender: ButtonProps = {
    tip: `Send ${typed ?? operationText(operation)} ${route}`,
    // The description omits the value. The Orca screen reader speaks a description that changes, so the next value
    // would be mistaken for the one just sent.
    'aria-description': `Send the request ${route}`,
    shortcut: hasShortcut ? shortcut : undefined,
    onClick: () => sendNamedOperation(run, named, asked, session),
  };
  const tool = (
    <MenuButton
      ref={button}
      side="top"
      groups={asksForSide ? () => partitionSideMenu(run, named, sides, session) : null}
      {...(asksForSide ? { tip: 'Choose a side' } : sender)}
    >
      {label}
      {node !== null && (
        <span
          className={styles['endpoint']}
        >{`${asked.client === null ? 'at' : 'by'} ${node}`}</span>
      )}
    </MenuButton>
  );
  const send = (): boolean => {
    const isValid = operationWithTypedData(session, run, named, asked.server) !== null;
    if (isValid) button.current?.click();
    return isValid;
  };
  if (!hasField) return tool;
  return (
    <div className={styles['request']}>
      {tool}
      <RequestField
        named={named}
        offered={named.object ? argumentText(operation, named) : formatRequest(operation)}
        onSend={send}
        onLeave={() => button.current?.focus()}
      />
    </div>
  );
};
