import {
  commandText,
  defineNotes,
  formatList,
  formatTally,
  inNodeOrder,
  type NodeId,
  type Signature,
} from '../../../kit/internal.ts';
import { type NewViewPlan, type Request, requestText } from '../algorithm/certificates.ts';

interface Numbered {
  readonly number: number;
}
/** A request and its sequence number. */
export interface Slot extends Numbered {
  readonly request: Request;
}
interface InView {
  readonly view: number;
}
interface Count {
  readonly have: number;
  readonly needed: number;
}
/** A request that is executed, and the COMMITs for it. */
export interface Execution extends Slot, InView {
  readonly commits: readonly NodeId[];
  readonly quorum: number;
}
interface Replica {
  readonly id: NodeId;
}
interface Suspicion extends InView {
  readonly primary: NodeId;
}
interface WaterMarks extends Numbered {
  readonly low: number;
  readonly high: number;
}
interface Certificate extends Slot {
  readonly prepares: readonly Signature[];
  readonly needed: number;
}

const slotText = ({ number, request }: Slot): string =>
  `${requestText(request)} at sequence number ${number}`;

const execution = {
  rule: 'pbft/commit-phase',
  section: '§4.2, commit',
  important: true,
  text: (data: Execution) =>
    `executes ${slotText(data)} ${data.commits.length < data.quorum ? 'without waiting for COMMITs' : `after COMMITs from ${formatList(inNodeOrder(data.commits))}`}`,
  values: ({ commits, number, quorum }: Execution) =>
    `n = ${number}: ${formatTally({ have: commits.length, needed: quorum })}`,
} as const;

const suspicion = {
  section: '§4.4',
  outcome: 'suspected',
  label: ({ primary }: Suspicion) => `${primary} suspected`,
} as const;

const recovery = {
  section: '§4.4',
  outcome: 'recovered',
  label: ({ id }: Replica) => `${id} catches up`,
} as const;

/**
 * Emits one of the protocol's notes. A Byzantine replica's random choices depend on the indexes of a
 * step's effects, so a note added before a send or a reply changes runs.
 */
export const note = defineNotes({
  'resend-reply': {
    rule: 'pbft/once',
    text: ({ client }: { readonly client: NodeId }) =>
      `has already executed ${client}’s request and resends the cached reply`,
  },
  'relay-request': {},
  'answer-read': {
    section: '§5.1, read-only operations',
    text: ({ number, request }: Numbered & { readonly request: NonNullable<Request> }) =>
      `executes the read-only request ${commandText(request.operation)} on its state at sequence number ${number}`,
  },
  'pre-prepare': {
    section: '§4.2, pre-prepare',
    text: ({ number, request, view }: Slot & InView) =>
      `assigns sequence number ${number} to ${requestText(request)} in view ${view} and broadcasts PRE-PREPARE`,
    values: ({ number, view }: Slot & InView) => `v = ${view}, n = ${number}`,
  },
  'ignore-other-view': {},
  'ignore-second-order': { values: ({ number }: Numbered) => `n = ${number}` },
  'outside-water-marks': {
    rule: 'pbft/watermarks',
    text: ({ high, low, number }: WaterMarks) =>
      `rejects sequence number ${number}, which is outside the water marks ${low} and ${high}`,
    values: ({ high, low, number }: WaterMarks) => `${number} ∉ (${low}, ${high}]`,
    callout: 'Outside the water marks',
  },
  prepare: {
    section: '§4.2, prepare',
    text: (data: Slot) => `accepts ${slotText(data)} and broadcasts PREPARE`,
  },
  'lie-noticed': {
    section: '§4.2, prepare',
    important: true,
    text: ({ from, number }: Numbered & { readonly from: NodeId }) =>
      `receives a conflicting PREPARE for sequence number ${number}: either ${from} or the primary is faulty`,
    values: ({ digest, own }: { readonly digest: string; readonly own: string }) =>
      `${digest} ≠ ${own}`,
    callout: 'The digests differ',
  },
  'count-prepare': { values: ({ have }: Pick<Count, 'have'>) => `${have} matching` },
  prepared: {
    quorum: ['prepare'],
    section: '§4.2, prepare',
    text: (data: Certificate) =>
      `has prepared ${slotText(data)} with PREPAREs from ${formatList(inNodeOrder(data.prepares.map(({ signer }) => signer)))}, and broadcasts COMMIT`,
    values: ({ needed, prepares }: Certificate) => formatTally({ have: prepares.length, needed }),
  },
  'count-commit': { values: ({ have }: Pick<Count, 'have'>) => `${have} matching` },
  'execute-write': {
    ...execution,
    quorum: ['commit'],
    outcome: 'committed',
    label: ({ request }: Slot) => `${requestText(request)} committed`,
  },
  'execute-without-write': { ...execution, quorum: ['commit'] },
  'execute-tentatively': {
    section: '§5.1, tentative execution',
    important: true,
    text: (data: Slot) => `tentatively executes ${slotText(data)} and replies`,
  },
  'stable-checkpoint': {
    section: '§4.3',
    text: ({ number }: Numbered) =>
      `has a stable checkpoint at sequence number ${number} and truncates its log`,
    values: formatTally,
  },
  'request-overdue': {
    ...suspicion,
    text: ({ primary, request, view }: Suspicion & Pick<Slot, 'request'>) =>
      `times out waiting for ${requestText(request)}, suspects the primary ${primary} and broadcasts VIEW-CHANGE for view ${view}`,
    callout: 'Request timed out',
  },
  'view-overdue': {
    ...suspicion,
    text: ({ primary, view }: Suspicion) =>
      `times out waiting for ${primary} to start view ${view - 1} and broadcasts VIEW-CHANGE for view ${view}`,
    callout: 'No NEW-VIEW arrived',
  },
  'join-view-change': {
    section: '§4.5.2',
    important: true,
    text: ({ have, view }: Count & InView) =>
      `joins the view change of ${have} other replicas and broadcasts VIEW-CHANGE for view ${view}`,
    values: formatTally,
  },
  'resume-view-change': {
    section: '§4.4',
    important: true,
    text: ({ view }: InView) =>
      `restarted during a view change and broadcasts VIEW-CHANGE for view ${view} again`,
  },
  'await-view': { values: formatTally },
  'view-change-blocked': {
    section: '§4.4',
    outcome: 'blocked',
    label: ({ view }: InView) => `view ${view} blocked`,
    text: ({ have, needed, view }: Count & InView) =>
      `cannot enter view ${view}, because it has only ${have} of the ${needed} VIEW-CHANGEs that a new view needs`,
    values: formatTally,
  },
  'new-view': {
    quorum: ['viewChange'],
    section: '§4.4',
    outcome: 'elected',
    label: ({ id }: Replica) => `${id} is primary`,
    text: ({ requests, view }: InView & Pick<NewViewPlan, 'requests'>) =>
      `becomes the primary of view ${view} and broadcasts NEW-VIEW${requests.length === 0 ? '' : `, carrying over ${formatList(requests.map(slotText))}`}`,
    values: formatTally,
  },
  'reject-new-view': {
    rule: 'pbft/check-new-view',
    outcome: 'refused',
    label: ({ view }: InView) => `view ${view} rejected`,
    text: ({ view }: InView) =>
      `rejects NEW-VIEW for view ${view} because it does not follow from the enclosed VIEW-CHANGEs`,
    callout: 'Invalid NEW-VIEW',
  },
  'enter-view': { section: '§4.4', text: ({ view }: InView) => `enters view ${view}` },
  'answer-taken-back': {
    section: '§5.1, tentative execution',
    outcome: 'aborted',
    label: ({ id }: Replica) => `${id} rolls back`,
    text: ({ view }: InView) =>
      `rolls back its tentative execution because view ${view} did not carry the request over`,
  },
  'rebuild-checkpoint': {
    section: '§4.4',
    text: ({ number }: Numbered) => `rebuilds checkpoint ${number} from its log`,
  },
  'state-taken-over': {
    ...recovery,
    text: ({ number }: Numbered) => `installs checkpoint ${number} by state transfer`,
  },
  'execute-reported': {
    ...recovery,
    text: (data: Slot & Count) =>
      `executes ${slotText(data)}, because ${data.have} replicas report that they executed it`,
    values: formatTally,
  },
  'byzantine-equivocate': {
    important: true,
    text: ({ number }: Numbered) =>
      `equivocates by assigning sequence number ${number} to two different requests`,
  },
  'byzantine-echo-view-change': {
    text: ({ from, view }: InView & { readonly from: NodeId }) =>
      `echoes ${from}’s VIEW-CHANGE for view ${view}`,
  },
});
