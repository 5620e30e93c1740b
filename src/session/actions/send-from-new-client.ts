import { runOptions } from '../../scenario/run-options.ts';
import { describeClient } from '../../sim/clients/client.ts';
import { Run } from '../../sim/run/run.ts';
import { currentBranch } from '../branches/branches.ts';
import type { Session } from '../store.ts';
import { MAX_REPLAYED_EVENTS, withAddedClient } from './add-client.ts';
import { routeNewClient } from './request-routing.ts';

/** Takes the last action's queued request from its client, and has a new client send it now, as an undoable edit. */
export const resendQueuedRequestFromNewClient = (session: Session): void => {
  const shown = session.playback.theRun();
  const { nowMicros, protocol, scenario, world } = shown;
  const request = scenario.script.at(-1)?.intervention;
  if (request?.kind !== 'operation') return;
  if (shown.eventCount > MAX_REPLAYED_EVENTS) {
    session.showError('This run is too long to add a client. Rewind to an earlier time.');
    return;
  }
  const to = request.to ?? describeClient(world.node(request.client).state).believes;
  const { before, client } = routeNewClient(shown, to);
  const { authored, off } = currentBranch(session.treeNow());
  try {
    const joined = withAddedClient({ ...scenario, script: scenario.script.slice(0, -1) }, to);
    const run = Run.start(protocol, joined, { ...runOptions, authored });
    run.advanceTo(nowMicros);
    for (const action of [...before, { ...request, client }]) run.intervene(action);
    session.replaceRun(run, { atMicros: nowMicros, eventCount: null }, { authored, off });
    session.store.setState({ greeting: 'none' });
  } catch (error) {
    session.playback.showError(error, 'stage');
  }
};
