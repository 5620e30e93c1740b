import { type MouseEvent, memo, useMemo } from 'react';
import { useShallow } from 'zustand/react/shallow';
import { chosenReplicatedObjectOf } from '../../session/actions/chosen-object.ts';
import { clientCardOperations, sendFromClient } from '../../session/actions/client-requests.ts';
import { failedCheckOf } from '../../session/labs/protocol.ts';
import { useContextSession, useSession } from '../../session/store.ts';
import type { NodeId } from '../../sim/data/identifiers.ts';
import { REQUEST_ICONS } from '../../ui/request-icons.ts';
import styles from './ClientGlyph.module.css';
import { CARD_BUTTON_WIDTH, CARD_MENU_BUTTON_RADIUS } from './card-layout.ts';

/**
 * The Write and Read buttons in the corner of a client's card. A small card has only Write. The client's menu has both,
 * and is how keyboard users reach them.
 */
export const ClientCardButtons = memo(({ client }: { readonly client: NodeId }) => {
  const session = useContextSession();
  const protocol = useSession(({ run }) => run?.protocol);
  const scenario = useSession(({ run }) => run?.scenario);
  const object = useSession(chosenReplicatedObjectOf);
  const offered = useMemo(
    () => (protocol && scenario ? clientCardOperations({ protocol, scenario }, object) : []),
    [protocol, scenario, object],
  );
  const tools = useSession(
    useShallow(() =>
      offered.filter(({ named }) => session.limits?.allowsRequest(client, named.kind) ?? true),
    ),
  );
  const isChecksRun = useSession(({ run }) => failedCheckOf(run) !== undefined);
  const [first] = tools;
  if (first === undefined || isChecksRun) return null;
  const propsOf = ({ named }: typeof first, name: string) => ({
    'data-tool': `${client} ${name}`,
    'data-tip': `${named.label} from ${client}`,
    onClick: (event: MouseEvent) => {
      event.stopPropagation();
      sendFromClient(session, client, named);
    },
  });
  const buttons = tools.map((tool, index) => (
    <g
      key={tool.purpose}
      className={styles['tool']}
      transform={`translate(${-2 - (tools.length - index) * CARD_BUTTON_WIDTH} 0)`}
      {...propsOf(tool, tool.purpose)}
    >
      <rect width={CARD_BUTTON_WIDTH} height={CARD_BUTTON_WIDTH} rx={8} />
      <path d={REQUEST_ICONS[tool.purpose]} transform="translate(5 5)" />
    </g>
  ));
  return (
    <>
      {buttons}
      <g className={styles['opener']} transform="translate(-2 2)" {...propsOf(first, 'corner')}>
        <circle r={CARD_BUTTON_WIDTH / 2} opacity={0} />
        <circle r={CARD_MENU_BUTTON_RADIUS} />
        <path d={REQUEST_ICONS[first.purpose]} transform="scale(0.75) translate(-8 -8)" />
      </g>
    </>
  );
});
