/** The sections that run in Node: each table's title, and the turns that a case takes without a comparison. */
export const nodeSections = {
  engine: { title: 'Raft, messages per CPU second', turns: 8 },
  protocols: { title: 'With all monitors, per CPU second', turns: 1 },
  growth: { title: 'CPU time', turns: 1 },
  seek: { title: 'Seek in 100,000 events', turns: 1 },
  history: { title: 'History', turns: 1 },
  hour: { title: 'One hour in Node', turns: 1 },
  checks: { title: 'Linearizability, operations per CPU second', turns: 1 },
  hunt: { title: 'Random search in Raft, per CPU second', turns: 1 },
  actions: { title: 'A write in free play, CPU time', turns: 1 },
  failures: { title: 'The table of failures, CPU time', turns: 1 },
  sandbox: { title: 'A protocol from a link, CPU time', turns: 1 },
  play: { title: 'Play to the ending, counted in frames', turns: 1 },
} as const;

/** The name of a section that runs in Node. */
export type NodeSection = keyof typeof nodeSections;

/** The sections that run in a browser. `hour` has a part of each kind. */
export const pageSections = [
  'hour',
  'size',
  'drawing',
  'presented',
  'code',
  'diagram',
  'response',
  'drag',
  'rendering',
  'student',
] as const;

/** Whether a section runs in Node. */
export const isNodeSection = (name: string): name is NodeSection =>
  Object.hasOwn(nodeSections, name);
