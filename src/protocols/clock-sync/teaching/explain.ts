import {
  defineWhyNot,
  describeObstacles,
  explainWait,
  messageDescriber,
  narrator,
  nodeDescription,
  type Protocol,
} from '../../../kit/internal.ts';
import { formatMillis, formatOffset, formatReading } from '../algorithm/clock.ts';
import { clockNode } from '../algorithm/node.ts';
import { isTimeServer, type Message, SOURCE } from '../algorithm/state.ts';
import { cite, rules } from '../paper.ts';
import { clockCopy, isDrifting } from './replicas.ts';

/** Describes a server by its last correction. Only the figure can show its true error. */
export const describeNode: Protocol['describeNode'] = (state) => {
  const server = clockNode.of(state);
  const { givenReading, lastCorrectionMicros, role, samples, self } = server;
  const value = clockCopy(server).label;
  if (isTimeServer(self.id, self.parameters))
    return nodeDescription({
      role: 'Time server',
      leads: true,
      belief: 'believes its clock shows the true time',
      value,
      replica: undefined,
      fields: {},
    });
  const isMaster = self.id === SOURCE;
  const sample = isMaster ? undefined : samples[0];
  return nodeDescription({
    role: isMaster ? 'Master' : 'Server',
    leads: isMaster,
    ...(role === 'synchronised' && !isDrifting(server) && { tone: 'done' }),
    belief: role === 'synchronised' ? 'believes it is synchronised' : 'is not synchronised yet',
    value,
    replica: undefined,
    fields: {
      correction: lastCorrectionMicros === null ? null : formatOffset(lastCorrectionMicros),
      delay: sample === undefined ? null : formatMillis(sample.delayMicros),
      estimate:
        sample === undefined ? null : formatReading(sample.t4 + sample.offsetMicros, givenReading),
      offset: sample === undefined ? null : formatOffset(sample.offsetMicros),
      'error bound': sample === undefined ? null : formatMillis(sample.errorMicros),
    },
  });
};

export const describeMessage = messageDescriber<Message>({
  poll: () => ['vote', 'POLL'],
  time: ({ format, t3 }) => ['data', `TIME ${formatReading(t3, format)}`],
  adjust: ({ byMicros }) => ['commit', `ADJUST ${formatOffset(byMicros)}`],
  set: ({ format, timeMicros }) => ['commit', `SET ${formatReading(timeMicros, format)}`],
});

/** Every server tells the time, but only those with n1 stay synchronised. */
export const describePart: Protocol['describePart'] = (size, total, live = []) => {
  if (size < total && !live.some((state) => clockNode.of(state).self.id === SOURCE))
    return { able: 'partly', text: 'can tell the time but not synchronise', brief: 'drifting' };
  return size > 1
    ? { able: true, text: 'can synchronise with n1', brief: 'in sync' }
    : { able: 'partly', text: 'has no other clock to synchronise', brief: 'one clock' };
};

export const narrate = narrator(rules, cite, {
  joinsNotes: true,
  onRestart: () => ({ text: 'restarts with its uncorrected hardware clock' }),
});

/** Explains why a clock is not synchronised, or is not being corrected. */
export const whyNot = defineWhyNot(clockNode.read, (server, around) => {
  const { lastCorrectionMicros, poll, role, self, silentIntervals } = server;
  if (isTimeServer(self.id, self.parameters)) return [];
  if (poll !== null)
    return [
      {
        ...explainWait(
          `Why has ${self.id} not finished its poll?`,
          `it needs a reading, and ${describeObstacles(poll.awaited, around)}`,
        ),
        statement: 'for clock readings',
        peers: poll.awaited,
      },
    ];
  if (role === 'synchronised')
    return [
      {
        ...explainWait(
          `Why does ${self.id} not correct its clock now?`,
          silentIntervals > 1
            ? 'the latest polls have given it no usable measurement'
            : 'it cannot observe its own drift, so it waits for the next poll',
        ),
        statement: 'for the next poll',
      },
    ];
  return [
    {
      ...explainWait(
        `Why is ${self.id} not synchronised?`,
        lastCorrectionMicros === null
          ? 'its clock has not been compared with another yet'
          : 'it is still slewing its clock',
      ),
      statement:
        lastCorrectionMicros === null
          ? 'for its first correction'
          : 'for its clock to finish slewing',
    },
  ];
});
