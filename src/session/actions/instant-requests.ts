import { namedOperationsOf, nextDefaultRead, operationForButton } from '../../narration/cluster.ts';
import type { Session } from '../store.ts';
import { operationOnChosenObject } from './chosen-object.ts';
import {
  currentRunOf,
  selectedEndpointsOf,
  sendNamedOperation,
  sendOperation,
} from './commands.ts';
import { defaultWrite } from './default-request.ts';
import { possibleSendsOfProcess } from './process-events.ts';
import type { RequestEndpoints } from './request-routing.ts';

/** Writes the typed or next value, by default to the selected node or the leader. */
export const sendDefaultWrite = (asked: RequestEndpoints | undefined, session: Session): void => {
  const run = currentRunOf(session);
  if (run === null) return;
  const endpoints = asked ?? selectedEndpointsOf(run, session);
  const named =
    session.store.getState().typedRequest?.named ?? operationOnChosenObject(session, false);
  const operation = defaultWrite(run);
  const [send] = possibleSendsOfProcess(run, endpoints.server);
  if (named !== undefined) sendNamedOperation(run, named, endpoints, session);
  else if (operation !== null) sendOperation(run, operation, endpoints, 'stage', session);
  else if (send !== undefined) session.intervene(send);
  else session.announce(`${run.protocol.title} does not support writes.`);
};

/** Reads the key that the Read button shows, by default from the selected node or the leader. */
export const sendDefaultRead = (asked: RequestEndpoints | undefined, session: Session): void => {
  const run = currentRunOf(session);
  if (run === null) return;
  const named =
    operationOnChosenObject(session, true) ??
    namedOperationsOf(run.protocol).find(({ kind }) => kind === 'get');
  const operation =
    named === undefined ? nextDefaultRead(run) : operationForButton(run, named, null);
  if (operation === null) session.announce(`${run.protocol.title} does not support reads.`);
  else sendOperation(run, operation, asked ?? selectedEndpointsOf(run, session), 'stage', session);
};
