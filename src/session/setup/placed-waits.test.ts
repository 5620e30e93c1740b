import { describe, expect, it } from 'vitest';
import { changeSetup, regionPlacementOf } from '../../narration/setup.ts';
import { DESIGNS_WITH_WAIT_FORMULA } from '../../narration/waits/testing/arithmetic.ts';
import { compareWaitWithFormula } from '../../narration/waits/testing/measure-write.ts';
import { traceRequestWait } from '../../narration/waits/trace-wait.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { roundTripMicros } from '../../sim/scenario/world-regions.ts';
import { serverIds } from '../../sim/world/nodes.ts';
import { clientCardOperations, sendFromClient } from '../actions/client-requests.ts';
import { sendOperation } from '../actions/commands.ts';
import { generateRandomPlacement } from '../testing/draw-placement.ts';
import { openFreePlay } from '../testing/open-free-play.ts';

describe.each(DESIGNS_WITH_WAIT_FORMULA)('$protocol $parameters', (design) => {
  it.each([1, 2, 3, 4])('waits as long as arithmetic says in placement %i', async (seed) => {
    const protocol = await loadProtocol(design.protocol);
    const changes = { diskMicros: [0, 0], nodes: 3 + seed, parameters: design.parameters ?? {} };
    const setup = generateRandomPlacement(
      protocol,
      seed,
      changeSetup(protocol, freePlayOf(protocol).scenario, changes),
    );
    const placement = regionPlacementOf(setup);
    const latency = (from, to) => roundTripMicros(placement[from], placement[to]) / 2;
    const { run, session, settle } = await openFreePlay(protocol, undefined, setup);
    const { named } = clientCardOperations(run())[0];
    // The arithmetic is for a transaction with a key at every server.
    const writes = [...'abcdefg'.slice(0, setup.nodes)].map((key) => ({ key, value: '1' }));
    for (const [index, client] of ['c1', 'c2', 'c2'].entries()) {
      if (named.kind === 'put') sendFromClient(session, client, named);
      else
        sendOperation(
          run(),
          { kind: 'transaction', writes },
          { client, server: null },
          'stage',
          session,
        );
      session.seekTo(run().nowMicros + 3_013_000);
      settle();
      const wait = traceRequestWait(run(), run().operations.at(-1).id);
      const { expected, traced } = compareWaitWithFormula(run(), wait, design, latency);
      expect(traced).toEqual(expected);
      if (index > 1) continue;
      const able = protocol.replicasOfKey?.(run().world.node('n1').state, 'x') ?? serverIds(setup);
      const [{ to }] = run().records.at(wait.request.invokedByEvent).sent;
      expect(latency(client, to)).toBe(Math.min(...able.map((id) => latency(client, id))));
    }
  });
});
