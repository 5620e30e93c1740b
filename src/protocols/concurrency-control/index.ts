import { defineProtocol, type Protocol, seconds } from '../../kit/internal.ts';
import { databaseNode } from './algorithm/node.ts';
import { cite, parameters, rules } from './paper.ts';
import { guarantees } from './properties/guarantees.ts';
import { coverage, properties } from './properties/properties.ts';
import {
  describeMessage,
  describeNode,
  describePart,
  narrate,
  whyNot,
} from './teaching/explain.ts';
import { diskForm, readDisk } from './teaching/initial-disk.ts';
import { copyPresentation } from './teaching/replicas.ts';
import { stories, storyWords } from './teaching/scenarios.ts';

export { homeOf } from './algorithm/keys.ts';
export { METHOD_NAMES, type Method } from './paper.ts';

/** Interactive transactions under locking, timestamp ordering, validation and weaker isolation levels. */
export const concurrencyControl: Protocol = defineProtocol({
  id: 'concurrency-control',
  revision: 2,
  formerParameters: { 1: { lockQueue: false } },
  title: 'Concurrency control',
  summary:
    'Interleave transactions step by step, and see what locks, timestamps, validation and snapshots each prevent.',
  family: 'Transaction isolation',
  paper: cite('§3'),
  uncheckedSources: ['Bernstein, Hadzilacos and Goodman (1987), chapter 3'],
  node: databaseNode,
  parameters,
  rules,
  monitors: [...properties, ...coverage],
  guarantees,
  stories,
  storyWords,
  algorithm: async () => (await import('./teaching/pseudocode.ts')).algorithm,
  phases: async () => (await import('./teaching/phases.ts')).phases,
  freePlay: {
    race: ['write(key+value)', 'write(key+value)'],
    loadExperiments: async () => (await import('./teaching/free-play.ts')).experiments,
  },
  loadGlossary: async () => (await import('./teaching/glossary.ts')).glossary,
  clients: {
    namedOperations: [
      { label: 'Read', kind: 'read(key)', isStep: true },
      { label: 'Write', kind: 'write(key+value)', isStep: true },
      { label: 'Commit', kind: 'commit()', isStep: true },
      { label: 'Abort', kind: 'abort()', isStep: true },
      { label: 'Begin', kind: 'begin()', isStep: true },
      { label: 'Range read', kind: 'scan(key)', key: 'x..z', isStep: true },
    ],
    // A step may wait for a lock for as long as the user leaves its holder open.
    settings: () => ({ timeoutMicros: seconds(1), attempts: 1_000 }),
  },
  cluster: {
    sizes: {
      choices: [2, 3, 4],
      minimum: 2,
      maximum: 9,
      because: 'One server is the transaction manager, and the others store the keys.',
    },
    needsLeader: false,
    readDisk,
    diskForm,
  },
  replicas: { data: () => [], fields: ['versions'] },
  presentation: {
    ...copyPresentation,
    roles: { names: { manager: 'Manager', 'data server': 'Data server' } },
    logs: 'own',
    describeNode,
    describeMessage,
    describePart,
    narrate,
    whyNot,
    loadFigure: () => import('./teaching/figure.ts'),
  },
});
