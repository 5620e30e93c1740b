// A thread does not inherit its parent's TypeScript loader.
import { workerData } from 'node:worker_threads';
import { register } from 'tsx/esm/api';

register();
const { exposeHandlers } = await import('../../workers/connection.ts');
const { updateFiles } = await import('./update.ts');
exposeHandlers({ updateFiles }, workerData.port);
