import { expect, it } from 'vitest';
import { crdt } from '../../protocols/crdt/index.ts';
import { dynamo } from '../../protocols/dynamo/index.ts';
import { performExperimentTurn } from '../../session/free-play/actions.ts';
import { openFreePlay } from '../../session/testing/open-free-play.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';

/** Opens free play, and returns functions that take an action and advance to its ending, or by a time. */
const open = async (protocol: Protocol) => {
  const { follow, look, run, session } = await openFreePlay(protocol);
  const act = (action: string): void => performExperimentTurn(session, { prompt: '', action });
  return {
    endingOf(action: string): string {
      act(action);
      follow();
      return look();
    },
    actAndWait(action: string, micros: number): void {
      act(action);
      run().advanceTo(run().nowMicros + micros);
    },
  };
};

it('says that Dynamo’s fallback nodes missed an acknowledged write, until its replicas return', async () => {
  const { endingOf } = await open(dynamo);
  endingOf('c1 put x=1 to n1');
  endingOf('crash n1 n2 n3');
  const ending = endingOf('c1 get x to n4');
  expect(ending).toContain('returned no value and missed the acknowledged write x=1');
  expect(ending).toContain('Only fallback nodes replied (n4 and n5)');
  endingOf('restart n1 n2 n3');
  expect(endingOf('c1 get x to n1')).toContain('returned 1. ');
});

it('reads a counter as 0 where its increments have not arrived, and counts them', async () => {
  const { actAndWait, endingOf } = await open(crdt);
  actAndWait('c1 add likes 1 to n1, c2 add likes 1 to n1', 40_000);
  endingOf('crash n1');
  expect(endingOf('c1 get likes to n2')).toContain(
    'returned 0 and missed 2 acknowledged updates, which had not reached n2',
  );
  endingOf('restart n1');
  expect(endingOf('c1 get likes to n2')).toContain('returned 2. ');
});
