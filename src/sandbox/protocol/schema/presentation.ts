/* How a protocol is drawn and explained: `presentation`, `replicas` and `phases`. */
import * as v from 'valibot';
import { DESCRIPTION_MEMBERS } from '../../../kit/protocol/description-members.ts';
import { MACHINE_LIMITS } from '../limits.ts';
import { chart, stateValue } from './chart.ts';
import {
  callable,
  citation,
  colour,
  count,
  data,
  flag,
  label,
  list,
  micros,
  name,
  nodeIds,
  number,
  oneOf,
  optional,
  options,
  primitive,
  RemoteFunction,
  record,
  sentence,
  shape,
  title,
  truth,
} from './parts.ts';
import { place } from './replies.ts';

const servers = count(4 * MACHINE_LIMITS.servers);
const epoch = v.nullable(number);
const mapOf = (value: v.GenericSchema) => v.map(label, value, 'a Map');

const nodeDescription = shape({
  epoch,
  role: label,
  leads: flag,
  belief: sentence,
  value: label,
  replica: v.optional(data),
  log: list(
    shape({ index: count(), epoch: number, label, committed: flag, ...optional({ value: label }) }),
  ),
  logLength: count(),
  committedLength: count(),
  fields: list(shape({ name: label, value: sentence })),
  quorums: list(
    shape({
      label,
      have: nodeIds,
      needed: servers,
      total: servers,
      ...optional({
        noun: label,
        quorum: label,
        of: nodeIds,
        note: sentence,
        implied: name,
        isChecklist: flag,
        messageType: name,
      }),
    }),
  ),
  ...optional({
    leader: v.nullable(name),
    standing: oneOf('voter', 'learner', 'joining', 'removed', 'auxiliary'),
    members: nodeIds,
    servesReads: flag,
    isReadOnly: flag,
    tone: v.union([oneOf('active', 'done'), count()], '"active", "done" or a number'),
    shade: number,
    followers: list(shape({ follower: name, next: v.nullable(count()), match: count() })),
    canPromote: flag,
    items: list(sentence),
    detail: label,
    isValueName: flag,
    groups: list(shape({ name: label, epoch: number, leads: flag })),
    suspects: nodeIds,
    declaredFailed: nodeIds,
    stores: record(v.string('text')),
    elements: mapOf(list(sentence)),
    pendingWrites: list(shape({ key: label, value: sentence })),
    columns: record(sentence),
  }),
});

/** The form of `describeNode` that has a function for each member to set. */
const descriptionMembers = options(
  Object.fromEntries(
    DESCRIPTION_MEMBERS.map((member) => [
      member,
      callable(
        `describeNode.${member}`,
        v.optional(member === 'fields' ? record(primitive) : nodeDescription.entries[member]),
      ),
    ]),
  ),
);

const messageDescription = shape({
  family: oneOf('data', 'heartbeat', 'vote', 'acknowledgement', 'commit', 'refusal', 'client'),
  label,
  epoch,
  cells: list(number),
  ...optional({ longLabel: sentence, isRoutine: flag, value: label }),
});

const copy = shape({
  id: sentence,
  place,
  value: v.nullable(sentence),
  label,
  state: oneOf('held', 'locked', 'applied'),
  colour,
  ...optional({
    key: label,
    elements: list(sentence),
    shortLabel: label,
    longLabel: sentence,
    epoch: number,
    version: label,
    note: label,
    request: name,
    contains: list(sentence),
    isVariable: flag,
    isNoOp: flag,
  }),
});

const holdings = shape({
  copies: list(copy),
  places: list(place),
  ...optional({
    ownsKey: callable('ownsKey', truth),
    ownsEverySlot: flag,
    logs: list(
      shape({
        length: count(),
        copyAt: callable('copyAt', v.optional(copy)),
        ...optional({ name: label, holes: count(), queued: count() }),
      }),
    ),
    replacesLog: flag,
    role: label,
    instrument: v.variant('kind', [
      shape({
        kind: v.literal('clock'),
        read: callable('read', number),
        uncertaintyMicros: micros,
        ...optional({ originMicros: number }),
      }),
      shape({ kind: v.literal('lock'), isHeld: flag }),
    ]),
  }),
});

const edges = list(v.tuple([name, name]), MACHINE_LIMITS.servers ** 2);

const topology = v.variant('kind', [
  shape({
    kind: v.literal('ring'),
    tokens: list(name),
    arc: v.nullable(shape({ label, from: number, to: number })),
  }),
  shape({
    kind: v.literal('graph'),
    isDirected: flag,
    edges,
    ...optional({ backupEdges: edges, columns: servers, roles: record(label) }),
  }),
]);

const wait = shape({
  question: sentence,
  answer: sentence,
  ...optional({
    statement: sentence,
    peers: nodeIds,
    index: count(),
    client: name,
    listsHolders: flag,
    towards: name,
  }),
});

const availability = shape({
  text: sentence,
  brief: label,
  able: v.union([flag, v.literal('partly')], 'true, false or "partly"'),
  ...optional({ unableTo: label, servedKeys: list(label), isUnknown: flag, needsPartition: flag }),
});

const structure = shape({
  groups: list(shape({ title: label, lines: list(label, 10), members: nodeIds }), 10),
  ...optional({ roleOf: callable('roleOf', label), intersects: flag }),
});

export const presentation = options({
  fields: options({ term: name, log: name, commitIndex: name, accepted: name, decided: name }),
  roles: options({ names: record(name), ordinary: list(name) }),
  contactRole: name,
  colours: oneOf('value', 'epoch'),
  epochName: name,
  ringTimer: v.nullable(name),
  logs: oneOf('copies', 'own'),
  describeNode: v.lazy((value) =>
    value instanceof RemoteFunction
      ? callable('describeNode', nodeDescription)
      : descriptionMembers,
  ),
  describeMessage: callable('describeMessage', messageDescription),
  describePart: callable('describePart', availability),
  holdings: callable('holdings', holdings),
  carriedCopies: callable('carriedCopies', list(copy)),
  requestCopies: callable('requestCopies', list(copy)),
  structure: callable('structure', structure),
  topology: callable('topology', v.nullable(topology)),
  narrate: callable(
    'narrate',
    v.nullable(shape({ text: sentence, ...optional({ rule: name, citation }) })),
  ),
  whyNot: callable('whyNot', list(wait, 100)),
  settledBy: callable('settledBy', nodeIds),
  isLossFinal: callable('isLossFinal', truth),
});

const item = { id: v.string('text'), label, ...optional({ detail: sentence }) };
const queued = callable(
  'queued',
  list(shape({ key: label, value: v.nullable(sentence), ...optional({ request: name }) })),
);

const entry = shape({
  ...item,
  ...optional({
    shortLabel: label,
    longLabel: sentence,
    version: label,
    epoch: number,
    isColouredByLabel: flag,
    isNoOp: flag,
    isCommitted: flag,
    commands: list(
      shape({
        request: shape({ client: name, sequence: number }),
        operation: v.pipe(data, v.looseObject({ kind: name })),
      }),
    ),
  }),
});

const version = shape({
  ...item,
  ...optional({ value: v.nullable(sentence), isDeletion: flag, isMerged: flag, operation: name }),
});

const replicaData = v.variant('kind', [
  shape({
    kind: oneOf('log', 'chain'),
    length: count(),
    committedLength: count(),
    entryAt: callable('entryAt', data),
    describe: callable('describe', entry),
    ...optional({ name: label, axis: label, compactedLength: count(), queued }),
  }),
  shape({
    kind: v.literal('versions'),
    versions: mapOf(list(data)),
    hasSeen: callable('hasSeen', truth),
    describe: callable('describe', version),
    ...optional({ isReplicaOf: callable('isReplicaOf', truth), queued }),
  }),
  shape({
    kind: v.literal('decisions'),
    subject: label,
    decisions: mapOf(v.nullable(sentence)),
    ...optional({ verb: label, isPartial: flag, round: number, queued }),
  }),
]);

export const replicas = options({
  fields: list(name),
  content: callable('replicas.content', data),
  data: callable('replicas.data', list(replicaData, 100)),
  members: callable('replicas.members', nodeIds),
  ofKey: callable('replicas.ofKey', nodeIds),
  convergesWithin: callable('convergesWithin', micros),
});

const facts = record(v.union([sentence, number, nodeIds]));

const conclusion = v.nullable(
  shape({
    kind: label,
    text: sentence,
    ...optional({
      label,
      nodes: nodeIds,
      value: primitive,
      facts,
      isImplied: flag,
      advice: v.variant('kind', [
        shape({ kind: oneOf('request', 'promote', 'scale'), ...optional({ node: name }) }),
        shape({ kind: v.literal('restart'), node: name }),
        shape({ kind: v.literal('fireTimer'), node: name, timer: name }),
      ]),
      harm: v.nullable(oneOf('damage', 'blocked', 'at-risk', 'divergence')),
      effect: oneOf(
        'pending',
        'done',
        'superseded',
        'refused',
        'discarded',
        'lost',
        'inconsistent',
      ),
      holders: v.nullable(nodeIds),
      missing: nodeIds,
      decided: label,
      mentionsReply: flag,
      cause: sentence,
      keepsCopies: flag,
      overridesFate: flag,
      isBeyondRepair: flag,
    }),
  }),
);

const phase = v.strictObject(
  {
    text: callable('a phase’s text', v.nullable(sentence)),
    ...optional({
      notes: list(name),
      when: callable('when', truth),
      subject: callable('subject', primitive),
      sentence: callable('sentence', v.nullable(shape({ text: sentence, facts }))),
      isResult: flag,
      election: oneOf('prelude', 'start', 'step', 'refusal'),
      isForRival: flag,
      reason: callable('reason', primitive),
      failure: callable('failure', v.nullable(v.tuple([label, sentence]))),
      formatRepeats: callable('formatRepeats', sentence),
      isNotedLate: flag,
      gapMicros: micros,
      maxStops: count(100),
    }),
  },
  'an object',
);

const stateChart = v.strictObject(
  {
    title,
    machine: chart,
    read: callable(
      'a chart’s read',
      v.nullable(v.lazy((value) => (Array.isArray(value) ? list(stateValue) : stateValue))),
    ),
    ...optional({
      subject: callable('subject', v.nullable(label)),
      initialSubject: name,
      concerns: callable('concerns', truth),
      formatSubject: callable('formatSubject', label),
      labelSubject: callable('labelSubject', label),
      isRole: flag,
    }),
  },
  'an object',
);

const MAX_HORIZON_MICROS = 120_000_000;

export const phases = options({
  charts: list(stateChart, 10),
  machineIndex: count(10),
  stops: record(phase, 100),
  play: record(oneOf('brief', 'whole', 'rounds', 'skip')),
  decisions: list(name),
  skippedNotes: list(name),
  commonStops: list(oneOf('waiting', 'lost', 'behind', 'diverged', 'discarded', 'converged')),
  fate: callable('fate', conclusion),
  condition: callable('condition', conclusion),
  horizonMicros: count(MAX_HORIZON_MICROS),
});
