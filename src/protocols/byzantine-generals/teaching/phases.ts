import {
  type EmittedNote,
  formatCount,
  formatList,
  ms,
  type PhaseStep,
  seconds,
  type TypedPhases,
} from '../../../kit/internal.ts';
import { formatByValue, loyalSteps } from '../../families/agreement/loyal-servers.ts';
import type { General } from '../algorithm/byzantine-generals.ts';
import { condition, fate } from './endings.ts';
import type { Decision, Received, Value } from './notes.ts';

const RECEIPTS = ['receive-oral', 'receive-signed'];
const subject = ({ before, server }: EmittedNote<General, unknown>): number =>
  (server.battle ?? before.battle)?.begunAt ?? 0;

/** The rounds of one battle, as the loyal lieutenants see them. */
export const phases: TypedPhases<General> = {
  fate,
  condition,
  commonStops: [],
  horizonMicros: seconds(6),
  play: { relay: 'whole' },
  stops: {
    order: {
      notes: ['send-order'],
      subject,
      text: ({ cluster, data, node }: PhaseStep<General, Value>) =>
        cluster.world.node(node).behaviour === null
          ? `Round 1: the commander ${node} sends “${data.value}” to every lieutenant. None can tell yet whether the others get the same order.`
          : `Round 1: the commander ${node} should send “${data.value}” to every lieutenant, but as a traitor it can send each of them anything.`,
    },
    relay: {
      notes: RECEIPTS,
      subject,
      when: ({ data }: EmittedNote<General, Received>) => data.path.length === 1,
      text({ cluster, notes, server }: PhaseStep<General, Received>) {
        const received = formatByValue(loyalSteps(cluster, notes), 'receives', 'receive');
        if (received === '') return null;
        return `${received}. ${server.self.parameters.m > 0 ? 'The commander may be lying, so in round 2 each lieutenant relays its order to the others.' : 'With m = 0, orders are not compared.'}`;
      },
    },
    compare: {
      notes: RECEIPTS,
      subject,
      gapMicros: ms(20),
      text({ cluster, notes }: PhaseStep<General, Received>) {
        const last = loyalSteps(cluster, notes).at(-1);
        if (last === undefined) return null;
        const values = [...last.server.received.values()];
        if (last.id === 'receive-signed' && new Set(values).size > 1)
          return `The loyal ${last.node} now has conflicting orders in the commander’s name. SM(m) does not count votes: conflicting orders mean “retreat”.`;
        const tally = [...new Set(values)].map(
          (value) =>
            `${formatCount(values.filter((each) => each === value).length, 'report')} of “${value}”`,
        );
        return `With the relayed orders, the loyal ${last.node} has ${formatList(tally)}, and decides when the last round ends.`;
      },
    },
    decided: {
      subject,
      isResult: true,
      text({ cluster, notes }: PhaseStep<General, Decision>) {
        const decided = formatByValue(loyalSteps(cluster, notes), 'decides', 'decide');
        return decided === '' ? null : `The last round ends: ${decided}.`;
      },
    },
  },
};
