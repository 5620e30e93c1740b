import { expect, it } from 'vitest';
import { libraryRun } from '../../protocols/testing/scenario-runs.ts';
import { failureDetector } from './index.ts';

it('suspects a crashed server, and trusts it again after it restarts', () => {
  const results = libraryRun(failureDetector, 'crash').operations.map(({ result }) => result);
  expect(results).toMatchObject([{ value: 'suspected' }, { value: 'trusted' }]);
});
