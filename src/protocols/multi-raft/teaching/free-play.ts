import { type FreePlayExperiment, formatDuration, formatList } from '../../../kit/internal.ts';
import type { Proposal, Server } from '../algorithm/state.ts';
import { availabilityOf } from './endings.ts';

/** The experiments that free play offers. */
export const experiments: readonly FreePlayExperiment<Server>[] = [
  {
    id: 'crash-the-leader-of-one-range',
    title: 'Crash the leader of one range',
    question: 'Do writes to the other ranges have to wait?',
    scene: 'n1, which leads the range of b, has crashed. c1 writes b and c2 writes x.',
    setup: ['crash n1', 'c1 put b=1 to n2, c2 put x=1 to n3'],
    answer: (cluster) => {
      const [other, own] = ['x', 'b'].map((key) =>
        cluster
          .notes<{ group: string; proposal: Proposal }>('commit')
          .find(({ data }) => data.proposal.operation.key === key),
      );
      const election = cluster
        .notes<{ group: string }>('elected')
        .find(({ data }) => data.group === own?.data.group);
      if (!other || !own || !election || other.atMicros > election.atMicros) return null;
      const [fast, slow] = ['x', 'b'].map((key) => {
        const request = cluster.requests.find(
          ({ operation }) => operation.kind === 'put' && operation.key === key,
        );
        return request?.outcome === 'ok' && request.completedAtMicros !== null
          ? formatDuration(request.completedAtMicros - request.invokedAtMicros)
          : null;
      });
      if (!fast || !slow) return null;
      return {
        kind: 'independent',
        value: `${other.data.group},${own.data.group}`,
        text: `No. ${other.data.group} acknowledged x after ${fast}. Only b had to wait, for ${slow}, because its group ${own.data.group} first had to elect a leader.`,
      };
    },
    expects: {
      stops: ['commit', 'elected'],
      answer: 'independent',
      notes: ['elected'],
      replies: ['ok', 'ok'],
    },
  },
  {
    id: 'crash-two-of-the-five',
    title: 'Crash two of the five',
    needs: ['nodes'],
    question: 'Which ranges can still commit?',
    scene:
      'n1 and n2 have crashed, and each range has only three replicas. c1 writes b and c2 writes x.',
    setup: ['crash n1 n2', 'c1 put b=1 to n3, c2 put x=1 to n3'],
    answer: (cluster) => {
      const { able, stalled } = availabilityOf(cluster);
      if (able.length === 0 || stalled.length === 0) return null;
      return {
        kind: 'stalled',
        value: stalled.join(),
        text: `${formatList(able)} can commit, and ${formatList(stalled)} cannot. A range needs a majority of its own three replicas, not of the whole cluster.`,
      };
    },
    expects: { stops: ['commit', 'campaign'], answer: 'stalled', replies: ['unknown', 'ok'] },
  },
];
