import { useState } from 'react';
import { clusterMembersOf } from '../../../narration/cluster.ts';
import {
  byzantineBehaviourChoices,
  byzantineToleranceText,
  defaultServer,
} from '../../../session/actions/byzantine.ts';
import { useContextSession, useSession } from '../../../session/store.ts';
import type { Run } from '../../../sim/run/run.ts';
import { Field } from '../../../ui/Field.tsx';
import { Popover } from '../../../ui/Popover.tsx';
import { Select } from '../../../ui/Select.tsx';
import styles from './ByzantinePopover.module.css';

interface ByzantinePopoverProps {
  readonly run: Run;
  readonly anchor: HTMLElement;
  readonly onClose: () => void;
}

/** Lets the user choose a server and how it misbehaves. */
export const ByzantinePopover = ({ run, anchor, onClose }: ByzantinePopoverProps) => {
  const session = useContextSession();
  const selection = useSession((state) => state.selection);
  const [node, setNode] = useState(() => defaultServer(run, selection));
  const { servers } = clusterMembersOf(run.world);
  const current = servers.includes(node) ? run.world.node(node).behaviour : null;
  const choose = (behaviour: string | null): void => {
    if (behaviour !== current) session.intervene({ kind: 'betray', node, behaviour });
    onClose();
  };
  return (
    <Popover title="Make Byzantine" anchor={anchor} side="top" onClose={onClose}>
      <Field label="Server" explanation={byzantineToleranceText(run)}>
        <Select
          label="Server"
          choices={servers.map((id) => ({ value: id, label: id }))}
          value={node}
          onChange={setNode}
        />
      </Field>
      <div role="group" aria-label={`Behaviour of ${node}`}>
        {byzantineBehaviourChoices(run.protocol).map(({ behaviour, label, explanation }) => (
          <button
            key={label}
            type="button"
            className={styles['choice']}
            aria-pressed={behaviour === current}
            onClick={() => choose(behaviour)}
          >
            <b>{label}</b> <span>{explanation}</span>
          </button>
        ))}
      </div>
    </Popover>
  );
};
