import {
  alike,
  type EmittedNote,
  type NodeId,
  phaseBuilder,
  type Sentence,
  say,
  type TypedPhases,
  withVerb,
} from '../../../kit/internal.ts';
import { ifSound, ofCorrect } from '../../families/agreement/narration.ts';
import { digestOf, primaryOf, type Request, requestText } from '../algorithm/certificates.ts';
import type { PbftNode } from '../algorithm/replica.ts';
import { charts } from './charts.ts';
import { condition, fate } from './endings.ts';
import type { note } from './notes.ts';

interface Ordered {
  readonly number: number;
  readonly request: Request;
}
type Note = EmittedNote<PbftNode, Ordered>;

const phase = phaseBuilder<PbftNode, typeof note>();

const byView = ({ data }: { readonly data: { readonly view: number } }): number => data.view;
const named = ({ request }: Ordered): Sentence => say`${{ request: requestText(request) }}`;
const at = (data: Ordered): Sentence =>
  say`${named(data)} at sequence number ${{ number: data.number }}`;

/** A new view repeats the votes on requests that are long executed, which needs no stops. */
const ofRequest = {
  when: ({ before, data }: Note): boolean => data.number > before.executed,
  subject: ({ data, server }: Note): string =>
    `${data.number} ${server.view} ${digestOf(data.request)}`,
};

/** The three phases of a request, the view change and state transfer. */
export const phases: TypedPhases<PbftNode> = {
  decisions: ['new-view'],
  charts,
  fate,
  condition,
  commonStops: ['lost'],
  play: { prepare: 'brief', prepared: 'whole', equivocate: 'whole' },
  stops: {
    'relay-request': phase(['relay-request'], {
      election: 'prelude',
      maxStops: 1,
      sentence: ofCorrect((step) => {
        const primaryAt = ({ server }: Pick<Note, 'server'>): NodeId =>
          primaryOf(server.group, server.view);
        return say`${withVerb({ nodes: alike(step, primaryAt) }, 'relays', 'relay')} the request to ${{ primary: primaryAt(step) }}, with a timer running. The timer stops when the request is executed.`;
      }),
    }),
    'pre-prepare': phase(['pre-prepare'], {
      ...ofRequest,
      sentence: ofCorrect(
        ({ data, node }) =>
          say`The primary ${{ node }} proposes ${at(data)} in PRE-PREPARE. The backups cannot simply trust it, because a primary may lie.`,
      ),
    }),
    equivocate: phase(['byzantine-equivocate'], {
      sentence: ({ data: { number }, node }) =>
        say`The Byzantine primary ${{ node }} equivocates: its PRE-PREPAREs give sequence number ${{ number }} to different requests at different backups.`,
    }),
    prepare: phase(['prepare'], {
      ...ofRequest,
      sentence: ofCorrect(
        ({ data, nodes }) =>
          say`${withVerb({ nodes }, 'broadcasts', 'broadcast')} PREPARE for ${at(data)}, to check that the primary told the others the same.`,
      ),
    }),
    prepared: phase(['prepared'], {
      ...ofRequest,
      sentence: ofCorrect(
        ({ data, nodes, server }) =>
          say`With ${{ count: data.needed }} matching ${data.needed === 1 ? 'PREPARE' : 'PREPAREs'}, ${withVerb({ nodes }, 'is prepared and sends', 'are prepared and send')} COMMIT for ${named(data)}.${ifSound(server, 'This round makes the order survive a view change.')}`,
      ),
    }),
    execute: phase(['execute-write', 'execute-without-write'], {
      ...ofRequest,
      sentence: ofCorrect(
        ({
          data,
          nodes,
          server: {
            self: { rules },
          },
        }) => {
          const wait =
            rules['pbft/commit-phase'] === false
              ? 'without waiting for COMMITs'
              : say`after ${{ count: data.quorum }} matching COMMITs, counting any from the primary`;
          const client =
            rules['pbft/equal-answers'] === false
              ? 'The client trusts the first reply, although it could be a lie'
              : 'A client waits for matching replies, because one could be a lie';
          return say`${withVerb({ nodes }, 'executes', 'execute')} ${named(data)} ${wait}. ${client}.`;
        },
      ),
    }),
    'early-reply': phase(['answer-read', 'execute-tentatively'], {
      subject: ofRequest.subject,
      sentence: ofCorrect(
        ({
          data,
          nodes,
          server: {
            group,
            self: { rules },
          },
        }) => {
          const waits =
            rules['pbft/answers-of-a-quorum'] !== false && rules['pbft/equal-answers'] !== false;
          return say`${withVerb({ nodes }, 'answers', 'answer')} ${named(data)} without waiting for COMMITs, ${waits ? 'so the client needs' : 'although the client does not wait for'} ${{ count: group.quorum }} matching replies.`;
        },
      ),
    }),
    suspect: phase(['request-overdue', 'view-overdue'], {
      election: 'start',
      failure: () => ['View change failed', 'the next primary sent no valid NEW-VIEW in time'],
      subject: byView,
      sentence: ofCorrect((step) => {
        const { primary, view } = step.data;
        const nodes = alike(step, ({ id }) => id);
        return say`${withVerb({ nodes }, 'times', 'time')} out on ${{ primary }} and ${nodes.length > 1 ? 'broadcast' : 'broadcasts'} VIEW-CHANGE for view ${{ view }}, which is ${{ successor: primaryOf(step.server.group, view) }}’s turn. ${step.id === 'view-overdue' ? say`View ${{ oldView: view - 1 }} has not started` : 'A request has not been executed'} in time.`;
      }),
    }),
    'join-view-change': phase(['join-view-change'], {
      election: 'step',
      subject: byView,
      sentence: ofCorrect(
        ({ data: { needed: count, view }, nodes }) =>
          say`${withVerb({ nodes }, 'joins', 'join')} the change to view ${{ view }} after f + 1 = ${{ count }} VIEW-CHANGEs, which f faulty replicas could not send on their own.`,
      ),
    }),
    'new-view': phase(['new-view'], {
      subject: byView,
      sentence: ofCorrect(({ data: { have: count, requests, view }, node }) => {
        const { length: carried } = requests.filter(({ request }) => request !== null);
        return say`${{ node }} has ${{ count }} VIEW-CHANGEs, and starts view ${{ view }} as primary. Its NEW-VIEW encloses them as proof${carried > 0 ? say`, and carries over ${{ carried }} prepared ${carried > 1 ? 'requests' : 'request'}` : ''}.`;
      }),
    }),
    'learn-view': phase(['enter-view'], {
      when: ({ before, data }) => before.view < data.view,
      subject: byView,
      sentence: ofCorrect(
        ({ data: { view }, nodes, server }) =>
          say`${withVerb({ nodes }, 'learns', 'learn')} from a NEW-VIEW that ${{ primary: primaryOf(server.group, view) }} is the primary of view ${{ view }}. The signed VIEW-CHANGEs in it convince a replica that missed the change.`,
      ),
    }),
    'state-transfer': phase(['state-taken-over'], {
      subject: ({ data }) => data.number,
      sentence: ofCorrect(
        ({ data: { number }, nodes }) =>
          say`State transfer: ${withVerb({ nodes }, 'installs', 'install')} the checkpoint at sequence number ${{ number }}, in place of the log up to there. One sender is enough, because a quorum has signed its digest.`,
      ),
    }),
    'execute-reported': phase(['execute-reported'], {
      ...ofRequest,
      maxStops: 2,
      sentence: ofCorrect(
        ({ data, nodes }) =>
          say`${withVerb({ nodes }, 'catches', 'catch')} up on ${at(data)}, because f + 1 = ${{ count: data.needed }} replicas report in STATE that they executed it.`,
      ),
    }),
  },
  skippedNotes: ['view-change-blocked'],
};
