import { useNetworkDial } from '../../../session/network/open-dial.ts';
import { lazyComponent } from '../../../ui/lazy-component.tsx';
import type { NetworkDialProps } from './NetworkDial.tsx';

const NetworkDial = lazyComponent<NetworkDialProps>(
  async () => (await import('./NetworkDial.tsx')).NetworkDial,
  ({ children }) => children,
);

/** Shows the network dial (the slider for message loss or delay) while it is open, and its children otherwise. */
export const NetworkDialSlot = (props: NetworkDialProps) =>
  useNetworkDial() ? <NetworkDial {...props} /> : props.children;
