import { useNetworkDial } from '../../../session/network/open-dial.ts';
import { lazyComponent } from '../../../ui/lazy-component.tsx';
import type { NetworkDialProps } from './NetworkDial.tsx';

const NetworkDial = lazyComponent<NetworkDialProps>(
  async () => (await import('./NetworkDial.tsx')).NetworkDial,
  ({ children }) => children,
);

/** Shows an open dial in place of its children. */
export const NetworkDialSlot = (props: NetworkDialProps) =>
  useNetworkDial() ? <NetworkDial {...props} /> : props.children;
