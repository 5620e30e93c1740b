import { expect, it } from 'vitest';
import { freePlayOf } from '../../protocols/free-play.ts';
import { loadProtocol } from '../../protocols/index.ts';
import { prepareFailureTrials, startTrialRun } from './trial-setup.ts';

it('tries keys that cover every server of a ring', async () => {
  const protocol = await loadProtocol('dynamo');
  const trialSetup = prepareFailureTrials(protocol, {}, freePlayOf(protocol).scenario);
  const { state } = startTrialRun(trialSetup).world.node('n1');
  const replicas = trialSetup.keys.flatMap((key) => protocol.replicasOfKey(state, key));
  expect(new Set(replicas)).toEqual(new Set(trialSetup.servers));
});
