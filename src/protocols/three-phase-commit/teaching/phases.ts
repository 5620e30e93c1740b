import {
  alike,
  inNodeOrder,
  phaseBuilder,
  type Sentence,
  say,
  seconds,
  type TypedPhases,
  withVerb,
} from '../../../kit/internal.ts';
import {
  describeLearning,
  describeNoVotes,
  describeResolution,
  named,
  subject,
} from '../../families/commit/sentences.ts';
import type { Round, Site, SiteState } from '../algorithm/state.ts';
import { charts } from './charts.ts';
import { condition, fate, notesIn } from './endings.ts';
import type { note } from './notes.ts';

const phase = phaseBuilder<Site, typeof note>();

const sitesAre = ({ states }: Pick<Round, 'states'>, state: SiteState): Sentence =>
  say`${withVerb({ sites: inNodeOrder([...states.keys()].filter((id) => states.get(id) === state)) }, 'is', 'are')} ${{ state }}`;

/** The three phases, the termination protocol and recovery. */
export const phases: TypedPhases<Site> = {
  decisions: ['taken-over', 'all-uncertain'],
  charts,
  fate,
  condition,
  horizonMicros: seconds(6),
  commonStops: [],
  play: {
    'pre-commit': 'whole',
    'all-uncertain': 'whole',
    'some-committable': 'whole',
  },
  stops: {
    'request-votes': phase(['request-votes'], {
      subject,
      sentence: ({ data, node }) =>
        say`Phase 1: the coordinator ${{ node }} sends VOTE-REQ, asking ${{ to: data.sites }} whether transaction ${named(data)} can commit.`,
    }),
    'vote-yes': phase(['vote-yes'], {
      subject,
      sentence: ({ data, nodes }) =>
        say`${withVerb({ nodes }, 'votes', 'vote')} YES on ${named(data)}. A participant is then uncertain: it holds its locks, and does not know the other votes.`,
    }),
    'vote-no': phase(['vote-no'], { subject, sentence: (step) => describeNoVotes(step, 'NO') }),
    'pre-commit': phase(['pre-commit'], {
      subject,
      sentence: ({ data, node, server }) =>
        say`Phase 2: ${{ node }} has every vote on ${named(data)}, and sends PRE-COMMIT. The aim is that no site commits ${server.self.parameters.termination === 'sites' ? 'while a running site is still uncertain' : 'until a quorum is committable'}.`,
    }),
    acknowledge: phase(['acknowledge'], {
      subject,
      sentence: (step) =>
        say`${withVerb({ nodes: alike(step, ({ data }) => data.state) }, 'replies ACK and is', 'reply ACK and are')} ${{ state: step.data.state }} in ${named(step.data)}. If the coordinator fails now, its successor can find out what it intended.`,
    }),
    decide: phase(['committed', 'aborted'], {
      subject,
      sentence: ({ data, id, node }) =>
        say`Phase 3: ${{ node }} knows that ${sitesAre(data, id === 'committed' ? 'committable' : 'abortable')}, so it decides to ${{ decision: id === 'committed' ? 'commit' : 'abort' }} ${named(data)}.`,
    }),
    resolve: phase(['learn-decision', 'unblock'], {
      when: ({ before, data, id }) =>
        id === 'unblock' || before.open.get(data.transaction)?.hasRestarted === true,
      subject,
      sentence: describeResolution,
    }),
    learn: phase(['learn-decision'], { subject, isResult: true, sentence: describeLearning }),
    'commit-on-missing-ack': phase(['commit-on-missing-ack'], {
      subject,
      sentence: ({ data, node }) =>
        say`${{ node }} has no ACK from ${{ silent: data.sites }}. The protocol assumes that silence means a crash, so ${{ node }} commits ${named(data)} anyway.`,
    }),
    elect: phase(['elect'], {
      subject,
      maxStops: 1,
      sentence: ({ cluster, data, node }) =>
        notesIn(cluster, 'taken-over').some(
          (each) => each.node === data.next && each.data.transaction === data.transaction,
        )
          ? null
          : say`${{ node }} times out without a decision on ${named(data)}, and sends UR-ELECTED to ${{ to: data.next }}, the next site in line to coordinate.`,
    }),
    'taken-over': phase(['taken-over'], {
      subject,
      sentence: ({ data, node }) =>
        say`After a timeout, ${{ node }} takes over ${named(data)} and starts the termination protocol. ${data.sites.length > 0 ? say`Its STATE-REQ asks how far ${{ to: data.sites }} got` : 'It assumes that all other sites have crashed'}.`,
    }),
    'all-uncertain': phase(['all-uncertain'], {
      subject,
      sentence: ({ data, node }) =>
        say`${{ node }} finds no committable site: ${sitesAre(data, 'uncertain')}. It concludes that no site has committed ${named(data)}, and aborts.`,
    }),
    'some-committable': phase(['some-committable'], {
      subject,
      sentence: ({ data, node }) =>
        say`${{ node }} finds that ${sitesAre(data, 'committable')}, so the old coordinator meant to commit ${named(data)}. ${{ node }} resumes from phase 2.`,
    }),
    attempt: phase(['commit-quorum', 'abort-quorum', 'follow-attempt'], {
      subject,
      sentence({ data, id, node }) {
        const commits =
          id === 'follow-attempt' ? data.target === 'committable' : id === 'commit-quorum';
        return say`The reported states let ${{ node }} try to ${{ decision: commits ? 'commit' : 'abort' }} ${named(data)}. A quorum must acknowledge that before it decides.`;
      },
    }),
    inquire: phase(['inquire'], {
      subject,
      sentence: ({ data, nodes }) =>
        say`${withVerb({ nodes }, 'has restarted undecided and sends', 'have restarted undecided and send')} DECISION-REQ, because the others may have decided ${named(data)} in the meantime.`,
    }),
    'total-failure': phase(['commit-after-total-failure', 'abort-after-total-failure'], {
      subject,
      sentence({ data, id, node }) {
        const commits = id === 'commit-after-total-failure';
        return say`${{ node }} learns that every site has restarted undecided, so none can know more. ${sitesAre(data, commits ? 'committable' : 'uncertain')}, so it decides to ${{ decision: commits ? 'commit' : 'abort' }} ${named(data)}.`;
      },
    }),
  },
  skippedNotes: ['inquiry-failed'],
};
