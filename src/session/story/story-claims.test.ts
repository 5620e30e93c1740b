import { describe, expect, it } from 'vitest';
import { raft } from '../../protocols/raft/index.ts';
import { pageSession } from '../store.ts';
import { checkClaimsInText } from '../testing/story-claims.ts';

describe('checking claims', () => {
  const claims = (text: string): readonly (string | null)[] => {
    const { scenario } = raft.scenarios.find((entry) => entry.id === 'wrong-side')!;
    pageSession.open(raft, scenario, 1_284_000, { isPausePressed: true });
    return checkClaimsInText(pageSession.playback.theRun(), text).map(({ untrue }) => untrue);
  };
  const isTrue = (text: string): boolean => {
    const found = claims(text);
    expect(found.length).toBeGreaterThan(0);
    return found.every((each) => each === null);
  };

  it.each([
    'n1 leads term 3.',
    'n4 and n5 are cut off.',
    'x=9 is on n4 and n5.',
    'n1 leads term 3 with the votes of n2 and n3.',
    'n1 has committed x=5 and y=4.',
    'n2 follows n1.',
    'n2 will lead term 9.',
  ])('accepts: %s', (text) => {
    expect(isTrue(text)).toBe(true);
  });

  it.each([
    'n5 leads term 3.',
    'n4 leads.',
    'n4 and n3 are cut off.',
    'x=9 is on n1.',
    'n1 leads term 3 with the votes of n2 and n4.',
    'n5 has committed x=9.',
    'n4 follows n1.',
    'n9 is slow.',
    'In term 7 all is well.',
    'Now x=8 is on its way.',
    'n1 dies.',
    'The cut heals.',
  ])('rejects: %s', (text) => {
    expect(isTrue(text)).toBe(false);
  });
});
