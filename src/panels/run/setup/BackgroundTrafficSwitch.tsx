import { setBackgroundTraffic } from '../../../session/free-play/actions.ts';
import {
  backgroundTrafficVerbOf,
  hasBackgroundTraffic,
} from '../../../session/free-play/traffic.ts';
import { useContextSession, useSession } from '../../../session/store.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import { Switch } from '../../../ui/Switch.tsx';
import styles from './BackgroundTrafficSwitch.module.css';

/** Shows whether a client issues requests by itself, and stops or resumes that. */
export const BackgroundTrafficSwitch = ({ protocol }: { readonly protocol: Protocol }) => {
  const session = useContextSession();
  const isOn = useSession(
    ({ run }) => run !== null && hasBackgroundTraffic(run.scenario, run.nowMicros),
  );
  const label = `Keep ${backgroundTrafficVerbOf(protocol)}`;
  return (
    <span className={styles['traffic']} data-tip="Let a client send requests by itself">
      <span aria-hidden="true">{label}</span>
      <Switch label={label} on={isOn} onChange={(on) => setBackgroundTraffic(session, on)} />
    </span>
  );
};
