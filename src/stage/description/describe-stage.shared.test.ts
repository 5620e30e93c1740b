import { expect, it } from 'vitest';
import { compareReplicas } from '../../check/replicas/comparison.ts';
import { compareReplicasForTags } from '../../narration/cluster.ts';
import { isRegistered } from '../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import type { Run } from '../../sim/run/run.ts';
import { laggingReplicas, markedConflictsOf } from '../nodes/marked-replicas.ts';
import { StageViewModelBuilder } from '../stage-view.ts';
import { describeStage } from './describe-stage.ts';

/** The description names every node of a cluster up to this size. */
const MOST_NAMED = 7;
const MOST_CHARACTERS = 2_000;

const namesAfter = (label: string, text: string): readonly string[] =>
  new RegExp(`(?:^|\\. )${label}: ([^.]*)\\.`, 'm').exec(text)?.[1]?.match(/n\d+/g) ?? [];

const checkMoment = (run: Run): void => {
  const { protocol, world } = run;
  const view = new StageViewModelBuilder().build(run);
  const lines = describeStage(run, view, false);
  const text = lines.join('\n');
  const about = `at ${run.nowMicros} µs:\n${text}`;
  expect(text, about).not.toMatch(/undefined|NaN|\[object|: \.| {2}/);
  expect(text.length, about).toBeLessThan(MOST_CHARACTERS);
  expect(describeStage(run, view, true).join(), about).not.toMatch(/in conflict|Behind:/i);
  if (view.members.servers.length > MOST_NAMED) return;

  const servers = view.members.servers.map((id) => world.node(id));
  const ids = (test: (server: (typeof servers)[number]) => boolean): readonly string[] =>
    servers.filter(test).map(({ id }) => id);
  const behind = laggingReplicas(run, view, false);
  const standings = compareReplicasForTags(run, servers)?.statuses;
  const conflicting = ids(({ id }) => standings?.get(id) === 'conflict');
  expect(markedConflictsOf(run, view).length > 0, about).toBe(conflicting.length > 0);
  expect(namesAfter('In conflict', text).toSorted(), about).toEqual(conflicting.toSorted());
  expect(namesAfter('Behind', text).toSorted(), about).toEqual(behind.toSorted());
  expect(text.includes('No running replica is behind'), about).toBe(
    compareReplicas(protocol, servers)?.claim.kind === 'equal',
  );
  expect(namesAfter('Down', text), about).toEqual(ids(({ status }) => status === 'down'));
  for (const id of ids(({ status }) => status !== 'down'))
    expect(lines[0], about).toMatch(new RegExp(`\\b${id}\\b`));
  expect(text.includes('No link is cut'), about).toBe(view.cuts.size === 0);
  expect(/partitioned|Cut links|Cut off/.test(text), about).toBe(view.cuts.size > 0);
  for (const { id, waitingSinceMicros } of [...view.clients.values()].slice(0, 6))
    expect(text.includes(`${id} is waiting`), about).toBe(waitingSinceMicros !== null);
};

export const appliesTo = isRegistered;

export const tests: SharedTests = (protocol, runs) => {
  it.each(protocol.scenarios)('describes the stage at every stop of $id', ({ scenario }) => {
    const run = runs.of(scenario);
    checkMoment(run);
    for (const { atMicros } of scenario.captions ?? []) {
      run.seekTo(atMicros);
      checkMoment(run);
    }
  });
};
