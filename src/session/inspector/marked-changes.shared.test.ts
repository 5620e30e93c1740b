import { expect } from 'vitest';
import { hasNonDefaultValue } from '../../narration/variables/values.ts';
import { serverVariablesViewModel, valueText } from '../../narration/variables.ts';
import { randomSearch } from '../../protocols/testing/every-folder/random-search.ts';
import { isRegistered } from '../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { tryEveryIntervention } from '../../protocols/testing/every-intervention.ts';
import { isServerId } from '../../sim/data/identifiers.ts';
import type { Run } from '../../sim/run/run.ts';
import { loadVariableReader } from '../variables/load-reader.ts';
import { narrateStep } from './describe-step.ts';
import { createLastStepTracker, findNextStep } from './find-step.ts';
import { notableStepPredicateFor, statesBeforeAndAfterStep } from './notable-steps.ts';

const EVENTS_BETWEEN_SEEKS = 40;

export const appliesTo = isRegistered;

const complete = (search) => {
  let step = search.next();
  while (!step.done) step = search.next();
  return step.value;
};

export const tests: SharedTests = (protocol) => {
  randomSearch(
    'marks exactly the difference that the shown step made',
    { count: 3, cost: 10 },
    async (seeds) => {
      const reader = await loadVariableReader(protocol);
      const textsOf = (state) =>
        new Map([...reader.read(state)].map(([name, { value }]) => [name, valueText(value)]));
      for (const seed of seeds) {
        const followers = new Map();
        // The values on screen are compared from event to event, without the records' own states.
        const lastSeen = new Map();
        const seenAround = new Map();
        const shown = [];
        let finished: Run;
        tryEveryIntervention(protocol, seed, (run) => {
          finished = run;
          const index = run.eventCount - 1;
          for (const id of run.world.nodeIds.filter(isServerId)) {
            const node = run.world.node(id);
            if (node.status === 'down' || node.status === 'removed' || node.state.context === null)
              continue;
            if (!followers.has(id))
              followers.set(id, createLastStepTracker(run, notableStepPredicateFor(reader, id)));
            const step = followers.get(id)();
            if (step === null || (step.index < index && lastSeen.get(id) === node.state)) continue;
            const now = textsOf(node.state);
            if (!seenAround.has(step.index))
              seenAround.set(step.index, [lastSeen.has(id) && textsOf(lastSeen.get(id)), now]);
            lastSeen.set(id, node.state);
            const [before, after] = seenAround.get(step.index);
            const where = `${id} after event ${index}, showing ${step.kind} ${step.index}`;
            const movedOn = [...now.keys()].filter(
              (name) => after.has(name) && now.get(name) !== after.get(name),
            );
            expect(
              movedOn.filter((name) => !reader.ticking.includes(name)),
              where,
            ).toEqual([]);
            const differing = [...reader.read(node.state).values()].filter(
              ({ name, value }) =>
                before &&
                after.get(name) === now.get(name) &&
                (before.has(name) ? before.get(name) !== now.get(name) : hasNonDefaultValue(value)),
            );
            const marked = serverVariablesViewModel(
              reader,
              node,
              statesBeforeAndAfterStep(run, step),
            ).boxes.flatMap(({ rows }) => rows.filter(({ isChanged }) => isChanged));
            expect(marked.map(({ name }) => name).sort(), where).toEqual(
              differing.map(({ name }) => name).sort(),
            );
            expect(narrateStep(reader, step), where).not.toMatch(/undefined|\[object|\.\.$|It n\d/);
            if (step.index === index) shown.push(step);
          }
        });
        // After a seek, the panel shows the same step, and its arrow leads to the one that followed.
        for (const { index, node } of shown
          .filter((each) => each.index % EVENTS_BETWEEN_SEEKS === 0)
          .reverse()) {
          finished.seekToEvent(index + 1);
          expect(followers.get(node)().index).toBe(index);
          const next = shown.find((each) => each.node === node && each.index > index);
          if (next === undefined || next.kind === 'start') continue;
          expect(
            complete(findNextStep(finished, notableStepPredicateFor(reader, node), next.atMicros))
              ?.index,
          ).toBe(next.index);
        }
      }
    },
  );
};
