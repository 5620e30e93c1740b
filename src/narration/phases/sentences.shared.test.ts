import { expect, it } from 'vitest';
import { conformanceOf } from '../../protocols/testing/every-folder/conformance-of.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { mentionsExactly, withChangedNumbers } from '../../protocols/testing/note-checks.ts';
import { storyRun } from '../../protocols/testing/scenario-runs.ts';
import { stepEventOf } from '../../protocols/testing/step-event.ts';
import { checkStepFacts } from '../../session/testing/check-facts.ts';
import { claimForProtocolChecks } from '../../session/testing/check-stop.ts';
import { seconds } from '../../sim/data/time.ts';
import { Run } from '../../sim/run/run.ts';
import { loadNarrator } from '../episodes/load-narrator.ts';
import { clusterViewOfLookahead } from '../lookahead/lookahead.ts';
import { notesOfEvent } from '../lookahead/notes.ts';

const checkFiles = import.meta.glob('../../protocols/*/testing/{claims,notes}.testing.ts');

/** Each story contributes this many of the first and of the last steps of each phase. */
const STEPS_AT_EACH_END = 2;

export const appliesTo = ({ id }) =>
  [
    'raft',
    'two-phase-commit',
    'three-phase-commit',
    'dynamo',
    'paxos',
    'multi-paxos',
    'primary-backup',
    'pbft',
    'gossip',
    'crdt',
  ].includes(id);

/** Plays the playground while the first server is down, and then all the others. */
const playOutages = (protocol) => {
  const { scenario } = protocol.scenarios.find(({ id }) => id === 'playground');
  const run = Run.start(protocol, scenario, { mostRecords: Infinity });
  const servers = run.world.nodeIds.filter((id) => run.world.node(id).kind === 'server');
  for (const group of [servers.slice(0, 1), servers.slice(1)])
    for (const kind of ['kill', 'restart']) {
      run.advanceTo(run.nowMicros + seconds(1.5));
      for (const node of group) run.intervene({ kind, node });
    }
  run.advanceTo(run.nowMicros + seconds(1));
  return run;
};

export const tests: SharedTests = async (protocol, runs) => {
  const stops = Object.entries((await loadNarrator(protocol)).phases.stops);
  const { checks } = await checkFiles[`../../protocols/${protocol.id}/testing/claims.testing.ts`]();

  const phaseOf = (note) =>
    stops.find(([, { notes, when }]) => notes.includes(note.id) && (when?.(note) ?? true))?.[1];

  /** Checks a sample of a run's steps, and returns the IDs of their phases. */
  const checkSteps = (run) => {
    const notes = [...run.records.between(0, run.eventCount)].flatMap(notesOfEvent);
    const taken = notes.map(phaseOf);
    const sample = stops.flatMap(([id, phase]) =>
      notes
        .filter((_, index) => taken[index] === phase)
        .filter((_, index, { length }) => Math.min(index, length - 1 - index) < STEPS_AT_EACH_END)
        .map((note) => ({ id, note, phase })),
    );
    return sample
      .sort((a, b) => a.note.record.index - b.note.record.index)
      .flatMap(({ id, note, phase }) => {
        run.seekToEvent(note.record.index + 1);
        const cluster = clusterViewOfLookahead(
          { firstActionEvent: 0, notes, requests: [], world: run.world },
          [],
        );
        const sentence = phase.sentence({ ...note, cluster, nodes: [note.node], notes: [note] });
        if (sentence === null) return [];
        const claim = claimForProtocolChecks(run, { ...sentence, value: phase.subject?.(note) });
        try {
          checkStepFacts(checks, { id, sentence }, [note.record], claim);
        } catch (error) {
          expect.soft(false, `${run.scenario.title}: ${error.message}`).toBe(true);
        }
        return id;
      });
  };

  it('words the notes of its stories truly, and fails if a server or value is changed', async () => {
    const { noteChecks } =
      await checkFiles[`../../protocols/${protocol.id}/testing/notes.testing.ts`]();
    const unreached = new Set(Object.keys(noteChecks));
    const problems = new Map<string, string>();
    for (const { scenario } of [...protocol.scenarios, ...(protocol.ruleScenarios?.() ?? [])]) {
      const run = runs.of(scenario);
      for (const { effect, id, node, record } of [...run.records].flatMap(notesOfEvent)) {
        // A Byzantine server's messages need not match its ordinary notes.
        if (run.world.node(node).behaviour !== null && !id.startsWith('byzantine-')) continue;
        unreached.delete(id);
        const expected = noteChecks[id]?.(stepEventOf(run, record)) ?? [];
        const accepts = (text: string) => mentionsExactly(text, expected);
        if (!accepts(effect.text) || withChangedNumbers(effect.text).some(accepts))
          problems.set(
            id,
            `${id} in ${scenario.title}: “${effect.text}” ${JSON.stringify(expected)}`,
          );
      }
    }
    expect([...problems.values(), ...[...unreached].map((id) => `${id} is not reached`)]).toEqual(
      [],
    );
  });

  it('words every phase truly in the stories, also with rules off, and fails if a server or value is changed', () => {
    const checked = [...protocol.scenarios, ...(protocol.ruleScenarios?.() ?? [])].flatMap(
      ({ scenario }) => checkSteps(runs.of(scenario)),
    );
    checked.push(...checkSteps(playOutages(protocol)));
    for (const story of conformanceOf(protocol).rareLines ?? [])
      if (stops.some(([id]) => !checked.includes(id)))
        checked.push(...checkSteps(storyRun(protocol, story)));
    expect(
      stops.map(([id]) => id).filter((id) => !checked.includes(id)),
      'phases that no story reaches',
    ).toEqual([]);
  });
};
