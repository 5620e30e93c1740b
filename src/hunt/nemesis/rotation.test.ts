import { expect, it } from 'vitest';
import { replay } from '../replay.ts';
import { firstFind, plainRaft, planFor } from '../testing/plans.ts';

it.each(['raft/one-vote-a-term', 'raft/up-to-date-check', 'raft/duplicate-detection'])(
  'shows clients the damage done with %s off, in a run that replays',
  (rule) => {
    const plan = planFor({ ...plainRaft([rule]), nodes: 3 }, 'linearizable');
    const { scenario, sighting } = firstFind(plan, 100);
    expect(replay(plan.protocol, scenario, plan.target)).toMatchObject({ kind: 'shown', sighting });
  },
);
