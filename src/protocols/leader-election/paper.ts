import {
  booleanParameter,
  choiceParameter,
  citing,
  defineParameters,
  defineRules,
  durationParameter,
  expectOrder,
  type ParameterValues,
} from '../../kit/internal.ts';

export const cite = citing(
  'Hector Garcia-Molina, Elections in a Distributed Computing System, 1982',
  {
    CR: 'Ernest Chang and Rosemary Roberts, An Improved Algorithm for Decentralized Extrema-Finding in Circular Configurations of Processes, 1979',
  },
);

export const parameters = defineParameters({
  algorithm: choiceParameter({
    label: 'Algorithm',
    explanation:
      'A bully candidate contacts all higher servers. In a ring, each server passes the higher ID to its successor.',
    choices: { bully: 'Bully', ring: 'Ring (Chang–Roberts)' },
  }),
  ringOrder: choiceParameter({
    label: 'Ring order',
    explanation:
      'The order of IDs in the direction of travel. If all servers start at once, ascending is the best case and descending the worst.',
    choices: { ascending: 'Ascending', descending: 'Descending' },
    needs: { algorithm: ['ring'] },
  }),
  coldStart: booleanParameter({
    label: 'Start without a leader',
    explanation:
      'All servers start an election at time 0. Otherwise the highest server is already the leader.',
    default: false,
  }),
  answerTimeout: durationParameter({
    label: 'Answer timeout',
    explanation:
      'A server that has not replied within this time is taken to have crashed. It must exceed a round trip.',
    defaultMillis: 50,
    timing: 'short-timeout',
  }),
  heartbeatInterval: durationParameter({
    label: 'Heartbeat interval',
    explanation: 'How often the leader tells the other servers that it is running.',
    defaultMillis: 200,
    timing: 'interval',
  }),
  leaderTimeout: durationParameter({
    label: 'Leader timeout',
    explanation:
      'How long a server waits for a heartbeat, or for the result of an election, before it starts an election.',
    defaultMillis: 500,
    timing: 'timeout',
  }),
});
export type Parameters = ParameterValues<typeof parameters>;

export const checkTimeouts = expectOrder(parameters, [
  {
    smaller: 'heartbeatInterval',
    larger: 'leaderTimeout',
    consequence: 'so followers would suspect a healthy leader',
    affectsSafety: true,
  },
]);

/** The rules that a scenario can switch off. */
export const rules = defineRules('leader-election', cite, {
  'defer-to-higher': {
    title: 'Bully: defer to a higher server',
    modes: { algorithm: ['bully'] },
    section: 'the bully algorithm',
    claim:
      'A candidate that receives an ANSWER withdraws. Otherwise it would declare itself leader although a higher server is running.',
  },
  'retry-election': {
    title: 'Bully: retry if no winner appears',
    section: 'the bully algorithm',
    claim:
      'A server that has withdrawn starts again if no COORDINATOR message follows, because the server that answered may have crashed.',
  },
  'keep-higher-id': {
    title: 'Ring: forward only higher IDs',
    modes: { algorithm: ['ring'] },
    section: 'CR the ring algorithm',
    claim:
      'A server never forwards an ID lower than its own. Otherwise every candidate’s ID would return and win.',
  },
  'drop-crashed-id': {
    title: 'Ring: discard a crashed candidate’s ID',
    modes: { algorithm: ['ring'] },
    section: 'CR the ring algorithm',
    claim:
      'A server that cannot return an ID to its owner starts a new election. Otherwise the ID would circulate forever.',
  },
});
export type RuleId = (typeof rules)[number]['id'];
