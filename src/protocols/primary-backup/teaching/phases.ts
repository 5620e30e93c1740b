import {
  alike,
  type ClusterView,
  type EmittedNote,
  formatAtOnce,
  formatServers,
  phaseBuilder,
  say,
  type TypedPhases,
  withVerb,
} from '../../../kit/internal.ts';
import { keepsRules } from '../../families/agreement/narration.ts';
import { storeHorizonMicros } from '../../families/stores/fates.ts';
import { entriesText } from '../algorithm/log.ts';
import type { Server } from '../algorithm/state.ts';
import { condition, fate } from './endings.ts';
import {
  type Entries,
  formatAcknowledgers,
  formatOpenFetches,
  formatTransfer,
  type note,
  type Transfer,
} from './notes.ts';

const phase = phaseBuilder<Server, typeof note>();

const formatWrites = ({ entries }: Entries): string =>
  entriesText(entries.filter(({ command }) => command !== null));
const subject = ({ data }: { readonly data: Entries }): string => formatWrites(data);
const hasWrites = ({ data }: { readonly data: Entries }): boolean => formatWrites(data) !== '';
const byEpoch = ({ server }: { readonly server: Server }): number => server.epoch;

/** Whether a backup stores entries that were committed without it. */
const isCatchingUp = ({ before, server }: EmittedNote<Server, unknown>): boolean =>
  server.waits &&
  server.stable > (before.replicationId === server.replicationId ? before.log.length : 0);

const describeTransfer = (data: Transfer) => {
  const { backups: to, transfer } = data;
  if (transfer === 'awaited') return say`sends it to ${{ to }}, ${formatOpenFetches(data)}`;
  return transfer === 'now' ? say`ships it to ${{ to }}` : formatTransfer(data);
};

const TAKE_OVER_CAUSES = {
  'win-election': 'wins a majority of the votes',
  'take-over': 'hears no heartbeat in time',
  promoted: 'is promoted by the operator',
  appointed: 'is appointed by the controller',
};

/** Says what sets a candidate apart from a voter's other choices since the last election, unless that is its log. */
const explainChoice = (
  { atMicros, data, node }: EmittedNote<Server, { readonly from: string }>,
  cluster: ClusterView<Server>,
): string => {
  const previous = cluster
    .notes<{ readonly from?: string }>(
      'win-election',
      'start-election',
      'grant-vote',
      'refuse-vote',
      'refuse-old-epoch',
    )
    .filter((each) => each.atMicros < atMicros && each.data.from !== data.from)
    .findLast((each) => each.node === node || each.id === 'win-election');
  if (previous === undefined || previous.id === 'win-election') return 'which asked first and ';
  return previous.id === 'refuse-vote' ? '' : 'which has the higher epoch and ';
};

const explainVote = ({ majority, needed, self }: Server, choice: string): string => {
  if (self.rules['primary-backup/most-complete-backup'] === false)
    return ' without comparing logs, so the winner may lack committed writes';
  // The argument also needs durable logs, fencing and truncation.
  if (!keepsRules({ self })) return `, ${choice}whose log is at least as up to date`;
  return `, ${choice}whose log is at least as up to date. ${self.parameters.inMemory ? 'That does not protect a write that the voters never received, or lost in a crash' : needed + 1 >= majority ? 'This check protects the writes that were committed on a majority' : 'That does not protect a write that was acknowledged before a majority had it'}`;
};

/** The phases of a write, of a failover and of a server's return. The node's own machine is the chart of roles. */
export const phases: TypedPhases<Server> = {
  decisions: ['step-down', 'take-over'],
  fate,
  condition,
  horizonMicros: storeHorizonMicros,
  commonStops: [],
  play: { execute: 'whole', 'execute-and-reply': 'whole', fence: 'brief', 'grant-vote': 'brief' },
  stops: {
    execute: phase(['execute'], {
      subject,
      sentence: ({ data, node }) =>
        say`The primary ${{ node }} executes ${{ writes: formatWrites(data) }} and ${describeTransfer(data)}. Replication is synchronous, so the client must wait.`,
    }),
    'execute-and-reply': phase(['execute-and-reply'], {
      subject,
      sentence: ({ cluster, data, node }) =>
        say`The primary ${{ node }} executes ${{ writes: formatWrites(data) }} and acknowledges it ${formatAtOnce({ cluster, node })}. No backup has it yet, so a failover now could lose it.`,
    }),
    store: phase(['store'], {
      subject,
      when: hasWrites,
      sentence(step) {
        const nodes = alike(step, (each) => [each.data.from, isCatchingUp(each)]);
        const stores = say`${withVerb({ nodes }, 'stores', 'store')} ${{ writes: formatWrites(step.data) }} from ${{ from: step.data.from }}`;
        return isCatchingUp(step)
          ? say`${stores}, catching up with what the primary has committed in the meantime.`
          : say`${stores}${step.server.waits ? ', and can now acknowledge that to the primary' : ' in the background'}. ${step.server.self.parameters.inMemory || step.server.self.rules['primary-backup/store-before-acknowledging'] === false ? 'The copy is only in memory, so a crash would erase it' : 'A backup needs its own copy to take over'}.`;
      },
    }),
    rejoin: phase(['store'], {
      // A backup that missed the announcement of an epoch first learns of it from a heartbeat. One that restarted follows nobody.
      when: ({ before, server }) =>
        server.followed > 1 &&
        before.replicationId === server.replicationId &&
        (before.followed === server.followed ||
          (before.epoch < server.epoch && before.followed === 0)),
      subject: ({ server }) => server.followed,
      sentence: ({ data: { from }, nodes, server }) =>
        say`${withVerb({ nodes }, 'has', 'have')} learned that ${{ from }} is the primary of epoch ${{ epoch: server.followed }}, and ${nodes.length > 1 ? 'follow' : 'follows'} it. No entry is discarded: the log only gains the marker that starts an epoch.`,
    }),
    commit: phase(['commit'], {
      subject,
      isResult: true,
      sentence: ({ data, node, server }) =>
        say`${{ node }} commits ${{ writes: formatWrites(data) }}, because ${{ backups: formatAcknowledgers(data) }} acknowledged ${data.entries.some(({ command, epoch }) => command && epoch < server.epoch) ? 'the log up to an entry of its own epoch' : 'it'}. Only now may it reply to a waiting client.`,
    }),
    'pre-vote': phase(['start-pre-vote'], {
      election: 'start',
      failure: (nodes) => ['Pre-vote failed', `${formatServers(nodes)} got too few pre-votes`],
      sentence: ({ nodes }) =>
        say`${withVerb({ nodes }, 'hears no heartbeat in time and sends', 'hear no heartbeat in time and send')} PRE-VOTE. This trial election starts no new epoch, so it cannot depose a healthy primary.`,
    }),
    'refuse-pre-vote': phase(['refuse-pre-vote'], {
      election: 'refusal',
      reason: ({ data }) => data.hasPrimary,
      failure: (nodes, { data }) => [
        'Pre-vote failed',
        `${formatServers(nodes, 'was', 'were')} refused ${data.hasPrimary ? 'while a primary is active' : 'for an older log'}`,
      ],
      maxStops: 1,
      sentence: ({ data: { from, hasPrimary }, node, server: { role } }) =>
        say`${{ node }} refuses a pre-vote to ${{ from }}, ${hasPrimary ? `because it ${role === 'primary' ? 'is the primary itself' : 'has recently heard from a primary'}` : 'whose log is less up to date'}.`,
    }),
    'start-election': phase(['start-election'], {
      election: 'start',
      failure: (nodes) => ['Election failed', `${formatServers(nodes)} got too few votes`],
      sentence: ({ data, nodes }) =>
        data.hasPreVotes
          ? say`${withVerb({ nodes }, 'wins the pre-vote and sends', 'win the pre-vote and send')} REQUEST-VOTE for a new epoch, because a majority has lost contact with the primary.`
          : say`${withVerb({ nodes }, 'times out and sends', 'time out and send')} REQUEST-VOTE. Missing heartbeats cannot tell a crashed primary from an unreachable one.`,
    }),
    'grant-vote': phase(['grant-vote'], {
      election: 'step',
      subject: byEpoch,
      maxStops: 1,
      sentence: (step) =>
        say`${withVerb({ nodes: step.nodes }, 'votes', 'vote')} for ${{ from: step.data.from }}${explainVote(step.server, explainChoice(step, step.cluster))}.`,
    }),
    'refuse-vote': phase(['refuse-vote'], {
      election: 'refusal',
      failure: (nodes) => [
        'Election failed',
        formatServers(nodes, 'was refused for its older log', 'were refused for their older logs'),
      ],
      sentence: ({ data: { from }, node }) =>
        say`${{ node }} refuses to vote for ${{ from }}, whose log is less up to date and may lack committed writes.`,
    }),
    'refuse-old-epoch': phase(['refuse-old-epoch'], {
      election: 'refusal',
      failure: () => ['Election failed', 'a voter had already reached a later epoch'],
      maxStops: 1,
      sentence: (step) =>
        say`${withVerb({ nodes: alike(step, ({ data }) => [data.from, data.newer]) }, 'refuses', 'refuse')} to vote for ${{ from: step.data.from }}, having reached epoch ${{ newer: step.data.newer }}. A server votes only for an epoch later than its own.`,
    }),
    'take-over': phase(['win-election', 'take-over', 'promoted', 'appointed'], {
      subject: byEpoch,
      sentence: ({ id, node, server: { epoch } }) =>
        say`Failover: ${{ node }} ${TAKE_OVER_CAUSES[id]} and becomes the primary of epoch ${{ epoch }}. It continues from its own log.${epoch > 2 && id === 'win-election' ? ' Epochs can jump, because each number belongs to one server.' : ''}`,
    }),
    fence: phase(['old-primary-refused'], {
      maxStops: 1,
      sentence(step) {
        const { epoch, from, newer } = step.data;
        const nodes = alike(step, ({ data }) => [data.epoch, data.newer]);
        return say`Fencing: ${withVerb({ nodes }, 'sends', 'send')} REJECT to ${{ from }}, because its epoch ${{ epoch }} has been superseded by epoch ${{ newer }}.`;
      },
    }),
    'step-down': phase(['step-down'], {
      sentence: ({ data: { newer }, node }) =>
        say`${{ node }} learns of epoch ${{ newer }} and steps down, so that it accepts no more writes in an outdated epoch.`,
    }),
    'lose-quorum': phase(['lose-quorum'], {
      subject: byEpoch,
      sentence: ({ node }) =>
        say`${{ node }} steps down, because it has not heard from a majority in time. The others may have elected a new primary.`,
    }),
    'resume-empty': phase(['resume-empty'], {
      subject: byEpoch,
      sentence: ({ data: { epoch }, node }) =>
        say`${{ node }} resumes as the primary of epoch ${{ epoch }}, because it knows of no failover. Its data was only in memory, so it is now empty.`,
    }),
    resynchronise: phase(['resynchronise'], {
      subject: ({ data }) => data.from,
      sentence: ({ data: { from }, nodes }) =>
        say`${withVerb({ nodes }, 'discards', 'discard')} all data to copy ${{ from }}, whose log has another history since a restart. A backup mirrors its primary, even an empty one.`,
    }),
    discard: phase(['discard'], {
      subject,
      when: hasWrites,
      sentence(step) {
        const takenBy = ({ before, data, server: { log } }: EmittedNote<Server, Entries>): string =>
          formatWrites({
            entries: log.after(Math.max(log.base, before.log.length - data.entries.length)),
          });
        const [nodes, taken] = [
          alike(step, (each) => [each.data.from, takenBy(each)]),
          takenBy(step),
        ];
        return say`${withVerb({ nodes }, 'discards', 'discard')} ${{ writes: formatWrites(step.data) }}, because a backup must match the log of the new primary ${{ from: step.data.from }}${taken && say`, which has ${{ taken }} instead`}.`;
      },
    }),
    'install-snapshot': phase(['install-snapshot'], {
      sentence: ({ data: { from }, node }) =>
        say`${{ node }} installs a SNAPSHOT from ${{ from }}, because a log has been compacted beyond the last entry on which they agree.`,
    }),
    'change-isr': phase(['change-isr', 'shrink-isr'], {
      subject: ({ data }) => data.version,
      sentence: ({ data: { isr }, node }) =>
        say`The controller ${{ node }} changes the in-sync replica set (ISR) to ${{ isr }}. A clean election chooses only from this set.`,
    }),
  },
};
