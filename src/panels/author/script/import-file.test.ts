import { beforeEach, describe, expect, it } from 'vitest';
import { formatScenario } from '../../../scenario/files/file.ts';
import { beginPageNavigation } from '../../../session/routing/opening.ts';
import { pageSession } from '../../../session/store.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { importFile, importFiles } from './import-file.ts';

const scenario: Scenario = {
  protocol: 'raft',
  seed: 7,
  nodes: 3,
  clients: [],
  script: [
    { atMicros: 500_000, intervention: { kind: 'kill', node: 'n1' } },
    { atMicros: 900_000, intervention: { kind: 'kill', node: 'n2' } },
  ],
  untilMicros: 2_000_000,
};
const good = formatScenario(scenario);
const fileOf = (content: BlobPart, name = 'mine.json'): File => new File([content], name);
/** Returns the reason that a file is rejected. */
const refusal = async (content: BlobPart): Promise<string> => {
  expect(await importFile(fileOf(content), beginPageNavigation())).toBe(false);
  return pageSession.store.getState().fileError?.sentence ?? 'no reason';
};
/** Returns the number of the line that contains a text. */
const lineOf = (text: string, what: string): number =>
  text.slice(0, text.indexOf(what)).split('\n').length;

beforeEach(() => {
  pageSession.showFileError(null);
});

describe('a file that is opened', () => {
  it('shows its scenario from the start', async () => {
    expect(await importFile(fileOf(good), beginPageNavigation())).toBe(true);
    expect(pageSession.store.getState().run?.scenario).toEqual(scenario);
    expect(pageSession.store.getState().fileError).toBeNull();
  });
});

describe('a story that is opened', () => {
  const text =
    '# Two die (ends 2 s)\non raft\nwith seed 7, nodes 3\n500 ms kill n1\n900 ms kill n2\n';

  it('shows its scenario from the start', async () => {
    expect(await importFile(fileOf(text, 'mine.txt'), beginPageNavigation())).toBe(true);
    expect(pageSession.store.getState().run?.scenario).toEqual({ ...scenario, title: 'Two die' });
  });

  it('is reported with the line that refers to something missing', async () => {
    expect(await refusal(text.replace('n2', 'n9'))).toBe(
      'Line 5: There is no node n9. The nodes are n1, n2, n3.',
    );
    expect(await refusal(text.replace('kill n2', 'kil n2'))).toMatch(
      /^Line 5: Unknown action "kil"/,
    );
    expect(await refusal(text.replace('on raft', 'on morse'))).toContain(
      'Line 2: Unknown protocol "morse".',
    );
    expect(await refusal(text.replace('on raft', 'on mo\u0007rse'))).toContain('"mo\\u0007rse"');
  });
});

describe('a file that cannot be opened', () => {
  it('is reported with the script line that refers to something missing', async () => {
    const text = good.replace('"node": "n2"', '"node": "n9"');
    expect(await refusal(text)).toBe(
      `Line ${lineOf(text, '900000')}: There is no node n9. The nodes are n1, n2, n3.`,
    );
  });

  it('is reported with the line of its protocol if that is unknown', async () => {
    expect(await refusal(good.replace('"raft"', '"morse"'))).toContain(
      'Line 3: Unknown protocol "morse".',
    );
  });

  it('is reported with the line of its parameters when one is unknown', async () => {
    const text = good.replace('"script"', '"parameters": { "luck": 3 },\n  "script"');
    expect(await refusal(text)).toMatch(
      new RegExp(`^Line ${lineOf(text, '"parameters"')}: Unknown parameter "luck"\\.`),
    );
  });

  it('that is empty or binary is reported as such, not as an error on line 1', async () => {
    expect(await refusal(' \n')).toMatch(/empty/);
    expect(await refusal(Uint8Array.of(0x89, 0x50, 0x4e, 0x47, 0, 0, 0, 13))).toMatch(
      /not a plain text file/,
    );
  });

  it('can be one that the browser will not read, such as a folder', async () => {
    const folder = fileOf('');
    folder.arrayBuffer = () => Promise.reject(new DOMException('', 'NotFoundError'));
    expect(await importFile(folder, beginPageNavigation())).toBe(false);
    expect(pageSession.store.getState().fileError?.sentence).toMatch(/cannot be read/);
  });

  it('can be one of several dropped together: none of them is opened', async () => {
    const before = pageSession.store.getState().loadCount;
    expect(await importFiles([fileOf(good), fileOf(good)], beginPageNavigation())).toBe(false);
    expect(pageSession.store.getState().fileError?.name).toBe('2 files at once');
    expect(pageSession.store.getState().loadCount).toBe(before);
  });
});
