import { expect, it } from 'vitest';
import { ANNOTATION_GROUPS, omitFields } from './fields.ts';
import type { Scenario } from './scenario.ts';

const run: Scenario = {
  protocol: 'raft',
  seed: 1,
  nodes: 3,
  clients: [],
  script: [{ atMicros: 5, intervention: { kind: 'heal' } }],
  rulesOff: ['raft/majority'],
  untilMicros: 9,
};

it('drops the time at which rules go off together with the script', () => {
  expect(omitFields({ ...run, rulesOffFromMicros: 5 }, 'actions')).toStrictEqual({
    ...run,
    script: [],
  });
});

it('keeps the order of the remaining fields', () => {
  const story = { title: 'A story', ...run, captions: [], positions: {} };
  expect(JSON.stringify(omitFields(story, ...ANNOTATION_GROUPS))).toBe(JSON.stringify(run));
});
