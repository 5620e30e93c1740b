import { expect, it } from 'vitest';
import { loadProtocol } from '../protocols/index.ts';
import { isRegistered } from '../protocols/testing/every-folder/selected.ts';
import { formatWithRevision } from './files/file.ts';
import { readScenarioFile } from './files/read-file.ts';
import { encodeLink } from './links/encode-link.ts';
import { decodeLink } from './links/link.ts';
import { resolveLink } from './links/resolve-link.ts';

export const appliesTo = isRegistered;

export const tests = (protocol) => {
  it('reopens every story that a program writes as a link or a file', async () => {
    for (const { id, scenario } of protocol.scenarios) {
      const link = decodeLink(encodeLink({ scenario, atMicros: 0, eventCount: null }, []).hash);
      expect(link.revision ?? 1).toBe(protocol.revision ?? 1);
      expect((await resolveLink(link, loadProtocol)).scenario, id).toEqual(scenario);
      const file = await readScenarioFile(formatWithRevision(scenario), loadProtocol);
      expect(file.scenario, id).toEqual(scenario);
    }
  });
};
