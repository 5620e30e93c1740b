import { namedOperationsOf, nextDefaultRead, operationForButton } from '../../narration/cluster.ts';
import type { Session } from '../store.ts';
import { objectOperation } from './chosen-object.ts';
import { openRun, selected, sendNamed, sendOperation } from './commands.ts';
import { defaultWrite } from './default-request.ts';
import { nextSends } from './process-events.ts';
import type { RequestEndpoints } from './request-routing.ts';

/** Writes the typed or next value, by default to the selected node or the leader. */
export const writeNow = (asked: RequestEndpoints | undefined, session: Session): void => {
  const run = openRun(session);
  if (run === null) return;
  const endpoints = asked ?? selected(run, session);
  const named = session.store.getState().typedRequest?.named ?? objectOperation(session, false);
  const operation = defaultWrite(run);
  const [send] = nextSends(run, endpoints.server);
  if (named !== undefined) sendNamed(run, named, endpoints, session);
  else if (operation !== null) sendOperation(run, operation, endpoints, 'stage', session);
  else if (send !== undefined) session.intervene(send);
  else session.announce(`${run.protocol.title} does not support writes.`);
};

/** Reads the key that the Read button shows, by default from the selected node or the leader. */
export const readNow = (asked: RequestEndpoints | undefined, session: Session): void => {
  const run = openRun(session);
  if (run === null) return;
  const named =
    objectOperation(session, true) ??
    namedOperationsOf(run.protocol).find(({ kind }) => kind === 'get');
  const operation =
    named === undefined ? nextDefaultRead(run) : operationForButton(run, named, null);
  if (operation === null) session.announce(`${run.protocol.title} does not support reads.`);
  else sendOperation(run, operation, asked ?? selected(run, session), 'stage', session);
};
