import { describe, expect, it } from 'vitest';
import { loadProtocol } from '../../../protocols/index.ts';
import { readScenarioFile } from '../../../scenario/files/read-file.ts';
import { unreachableReason } from '../../../sim/protocol/unreachable.ts';
import { parametersOf, serverIds } from '../../../sim/world/nodes.ts';
import { initialStateFormValuesOf, parseInitialStateForm } from './state-form.ts';

const pages = import.meta.glob<string>(
  ['../../../docs/stories.md', '../../../protocols/*/README.md'],
  { query: '?raw', import: 'default', eager: true },
);
const examples = Object.entries(pages).flatMap(([path, page]) =>
  [...page.matchAll(/In the form, write `(\w+)` as `(.+?)`/g)].map(([, field, text]) => [
    path.split('/').at(-2),
    field,
    text,
  ]),
);

const fillIn = async (id: string, edits: Record<string, string>, disks?: object) => {
  const protocol = await loadProtocol(id);
  const scenario = {
    protocol: id,
    seed: 1,
    nodes: 3,
    clients: [],
    script: [],
    untilMicros: 1,
    disks,
  };
  const parsed = parseInitialStateForm(protocol, scenario, edits);
  return {
    ...parsed,
    shown: () => initialStateFormValuesOf(protocol, { ...scenario, disks: parsed.disks }),
  };
};

it('finds examples in the protocols’ pages', () => {
  expect(examples.length).toBeGreaterThanOrEqual(11);
});

it.each(examples)(
  'reads the manual’s example for %s, and shows it again',
  async (id, field, text) => {
    const { disks, errors, shown } = await fillIn(id, { [`n1.${field}`]: text });
    expect(errors).toEqual({});
    expect(shown()[`n1.${field}`].replaceAll(',', '')).toBe(text.replaceAll(',', ''));
    expect((await fillIn(id, shown())).disks).toEqual(disks);
  },
);

it.each(
  [
    ...Object.values(pages)
      .join('\n')
      .matchAll(/```story\n(# (.*?) \(.*?)```/gs),
  ]
    // A message diagram has its own editor instead of the form.
    .filter(([text]) => /\bdisk n\d/.test(text) && !/^on messages$/m.test(text))
    .map(([, text, title]) => [title, text]),
)('gives the same state when the fields of “%s” are typed again', async (_, text) => {
  const { protocol, scenario } = await readScenarioFile(text, loadProtocol);
  const blank = { ...scenario, disks: {} };
  const { disks, errors } = parseInitialStateForm(
    protocol,
    blank,
    initialStateFormValuesOf(protocol, scenario),
  );
  const setting = { servers: serverIds(scenario), parameters: parametersOf(protocol, scenario) };
  const read = (all = {}) =>
    JSON.stringify(
      Object.keys(all)
        .toSorted()
        .map((id) => protocol.readDisk(all[id], { ...setting, id, disks: all })),
      (_key, value) => (value instanceof Map ? [...value] : value),
    );
  expect(errors).toEqual({});
  expect(read(disks)).toBe(read(scenario.disks));
});

it.each(['raft', 'paxos', 'multi-paxos', 'primary-backup', 'gossip'])(
  'shows the states in the stories of %s, and labels none as unreachable',
  async (id) => {
    const protocol = await loadProtocol(id);
    for (const { scenario } of [...protocol.scenarios, ...(protocol.ruleScenarios?.() ?? [])]) {
      expect(
        parseInitialStateForm(protocol, scenario, initialStateFormValuesOf(protocol, scenario))
          .errors,
      ).toEqual({});
      expect(unreachableReason(protocol, scenario)).toBeNull();
    }
  },
);

describe('Raft’s form', () => {
  it.each(['1 1 2 x=7', '[1, 1, 2 x = 7]', ' 1\u00a01\t2 put x=7 ', '“1 1 2 x=7”', '1;1;2 x=7;'])(
    'reads the log %s',
    async (text) => {
      const { disks } = await fillIn('raft', { 'n2.log': text });
      const { readDisk } = await loadProtocol('raft');
      expect(readDisk(disks.n2)).toEqual(readDisk({ log: [1, 1, '2 x=7'] }));
    },
  );

  it('keeps the JSON of fields and servers that were not edited', async () => {
    const log = [{ term: 1, operation: { kind: 'get', key: 'x' } }];
    const before = { n1: { term: 2, log }, n2: { term: 1 }, n3: { term: 1 } };
    const { disks } = await fillIn('raft', { 'n1.votedFor': 'n2', 'n3.currentTerm': ' ' }, before);
    expect(disks).toEqual({ n1: { currentTerm: 2, votedFor: 'n2', log }, n2: { term: 1 } });
  });

  it('labels an unreachable state without refusing it', async () => {
    expect(await fillIn('raft', { 'n1.log': '2 1' })).toMatchObject({
      disks: { n1: { log: '2 1' } },
      unreachable: expect.stringContaining('decrease'),
    });
  });
});

it.each([
  ['raft', { log: '1 0', currentTerm: '2' }, 'log', 'In log, "0" has the term 0'],
  ['raft', { log: '1', currentTerm: 'two' }, 'currentTerm', 'must be a whole number'],
  ['raft', { log: '1 '.repeat(1_001) }, 'log', 'at most 2,000 characters'],
  ['paxos', { acceptedValue: 'X' }, 'acceptedProposal', 'the ballot of acceptedValue'],
  ['two-phase-commit', { writes: 'a=1' }, 'state', 'one of initial, prepared'],
  ['dynamo', { versions: 'x=1' }, 'versions', 'Write a version such as'],
  ['dynamo', { versions: 'x=1 [1 1 0] by n3' }, 'versions', 'x.by must be one of n1, n2'],
  ['snapshot', { channels: 'n2: 5; n2: 7' }, 'channels', 'n2 is named twice'],
  ['crdt', { counter: '1 n2:1' }, 'counter', 'a count for every server'],
])('%s places the error in row %#', async (id, row, field, message) => {
  const edits = Object.entries(row).map(([name, text]) => [`n1.${name}`, text]);
  const { errors } = await fillIn(id, Object.fromEntries(edits));
  expect(errors).toEqual({ [`n1.${field}`]: expect.stringContaining(message) });
});
