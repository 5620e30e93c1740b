import { type EventOf, type Protocol, signatureOf } from '../../../kit/internal.ts';
import type { Conformance } from '../../testing/conformance.ts';
import { mutantOf } from '../../testing/mutants.ts';
import { storyRun } from '../../testing/scenario-runs.ts';
import type { Generals } from '../algorithm/byzantine-generals.ts';

const SIGNED_BATTLE = `# (ends 2 s)
  with by-hand, messages signed, timeout 5 s
  0 ms c1 put plan=attack to n1
  1.9 s c2 get plan to n2`;

/** Relays the opposite order under the commander's name. */
const forger = (protocol: Protocol): Protocol =>
  mutantOf<Generals, EventOf<Generals, 'order'>>(protocol, 'order', (node, event, original) => {
    const { message } = event;
    if (node.id !== 'n2' || message.path.length > 1) return original();
    const forged = signatureOf('n1', { battle: message.battle, value: 'retreat' });
    const signature = signatureOf('n2', forged);
    node.broadcast({ ...message, value: 'retreat', path: ['n1', 'n2'], signature });
  });

/** Adjustments to the shared protocol tests. */
export const conformance: Conformance = {
  regressionSeeds: { byHand: [565_992_396], hastyWalks: [771_006], results: [12] },
  answersWithoutProgress: true,
  witnesses: {
    'byzantine-generals/unforgeable': (protocol) => storyRun(forger(protocol), SIGNED_BATTLE),
    'byzantine-generals/somebody-can-be-served': (protocol) =>
      storyRun(
        mutantOf(protocol, 'battleOver', () => {}),
        SIGNED_BATTLE,
      ),
  },
};
