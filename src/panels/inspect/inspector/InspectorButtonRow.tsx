import type { ReactNode } from 'react';
import {
  type InspectorButton,
  performInspectorAction,
} from '../../../session/inspector/panel-actions.ts';
import { useContextSession } from '../../../session/store.ts';
import { Button } from '../../../ui/Button.tsx';
import styles from './InspectorFrame.module.css';

interface InspectorButtonRowProps {
  readonly label: string;
  readonly buttons?: readonly InspectorButton[];
  readonly children?: ReactNode;
}

/** A row of buttons. */
export const InspectorButtonRow = ({ label, buttons = [], children }: InspectorButtonRowProps) => {
  const session = useContextSession();
  if (buttons.length === 0 && !children) return null;
  return (
    <div className={styles['actions']} role="group" aria-label={label}>
      {buttons.map((button, index) => (
        <Button
          // biome-ignore lint/suspicious/noArrayIndexKey: Crash keeps the focus when it turns into Restart
          key={index}
          // Label the button "Pause this server", to distinguish it from the time bar's Pause button.
          aria-label={button.slot === 'pause' ? `${button.label} this server` : undefined}
          shortcut={button.shortcut}
          tip={button.tip ?? (button.shortcut && button.label)}
          disabled={button.perform === undefined}
          // Ignore the second click of a double click on Crash, because the button has turned into Restart by then.
          onClick={({ detail }) =>
            (detail < 2 || button.slot !== 'crash') && performInspectorAction(session, button)
          }
        >
          {button.label}
        </Button>
      ))}
      {children}
    </div>
  );
};
