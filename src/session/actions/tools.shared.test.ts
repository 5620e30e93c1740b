import { expect, it } from 'vitest';
import { operationForButton } from '../../narration/cluster.ts';
import { isLocalQuery } from '../../narration/text.ts';
import { freePlayOf } from '../../protocols/free-play.ts';
import { isRegistered } from '../../protocols/testing/every-folder/selected.ts';
import type { SharedTests } from '../../protocols/testing/every-folder/shared-runs.ts';
import { keysOf } from '../../sim/clients/operation.ts';
import { draw, pick } from '../../sim/data/random.ts';
import { sidesWithRunningServer } from '../network/sides.ts';
import { createSession } from '../store.ts';
import { arrangeToolbar } from './arrange-tools.ts';
import { sendNamedOperation, sendOperation } from './commands.ts';
import { killTarget } from './kill-target.ts';
import { formatRequest } from './parse-request.ts';
import { storeTypedRequest } from './typed-request.ts';

export const appliesTo = isRegistered;

const ANYONE = { client: null, server: null };

export const tests: SharedTests = (protocol) => {
  const { scenario, opensAtMicros = 0 } = freePlayOf(protocol);
  const { buttons, field, startsWithFaults } = arrangeToolbar({ protocol, scenario });
  const [first] = buttons;
  const open = () => {
    const session = createSession();
    session.open(protocol, scenario, Math.max(opensAtMicros, 1_000), { isPausePressed: true });
    while (session.store.getState().pendingSeek !== null) session.frame(100);
    return { session, run: session.playback.theRun };
  };

  it('starts with a tool that is not a query', () => {
    expect(first !== undefined && isLocalQuery(first)).toBe(startsWithFaults);
  });

  if (field !== undefined)
    it.each(['drink=tea', 'constructor=<b>green tea</b>', '__proto__=茶'])(
      'sends “%s” whole, and offers its key next',
      (text) => {
        const { session, run } = open();
        storeTypedRequest(session, field, text);
        sendNamedOperation(run(), field, ANYONE, session);
        run().advanceTo(run().nowMicros + 300_000);
        const { operation } = run().operations.at(-1);
        expect(formatRequest(operation)).toBe(text);
        expect(session.store.getState().typedRequest).toBeNull();
        for (const named of buttons.filter((each) => each === field || each.kind === 'get'))
          expect(keysOf(operationForButton(run(), named, null))[0]).toBe(keysOf(operation)[0]);
      },
    );

  if (first !== undefined)
    it.each(['crash', 'partition'])(
      'queues quick requests after a %s, at two clients a side',
      (fault) => {
        const { session, run } = open();
        const { node } = killTarget(run(), null);
        session.intervene(
          fault === 'crash' ? { kind: 'kill', node } : { kind: 'partition', groups: [[node]] },
        );
        const sides = sidesWithRunningServer(run()).slice(0, 2);
        const clients = new Map(sides.map((side) => [side, new Set()]));
        for (let count = 0; count < 10; count++) {
          const side = pick(draw(scenario.seed, count), sides);
          const server = pick(count, [side.target, sides.length > 1 ? side.target : null]);
          const operation = operationForButton(run(), first, side.target);
          const isSent = sendOperation(
            run(),
            operation,
            { client: null, server },
            'stage',
            session,
          );
          expect(isSent, session.store.getState().actionError?.text).toBe(true);
          clients.get(side).add(run().scenario.script.at(-1).intervention.client);
        }
        for (const used of clients.values()) expect(used.size).toBeLessThanOrEqual(2);
      },
    );
};
