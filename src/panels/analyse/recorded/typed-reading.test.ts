import { expect, it } from 'vitest';
import { CRITERIA } from '../../../check/judge.ts';
import { checkTypedHistory, checkWeakerCriteria } from './judge-recorded.ts';
import { parseUserText } from './typed-reading.ts';
import { verdictText } from './verdict-text.ts';

const STALE = 'History 1\nP1:         R(x)0\nP2: [W(x)1]';

it('says how a typed history was read, and what was ignored', () => {
  const { ignored, sentences } = parseUserText(`${STALE} // slow`);
  expect(sentences.join(' ')).toMatch(/from the bars.* start at 0\./);
  expect(ignored.join(' ')).toMatch(/^Line 1 is not read: "History 1".*"\/\/ slow" on line 3/);
});

it('judges it by every criterion, and gives the order that explains it', () => {
  const [read] = parseUserText(STALE).reads;
  const verdicts = checkTypedHistory(read);
  expect(Object.keys(verdicts)).toEqual(CRITERIA);
  expect(verdictText('linearizable', verdicts.linearizable, read)).toMatch(
    /^Not linearizable: P1 read x = 0/,
  );
  expect(verdictText('sequential', verdicts.sequential, read)).toBe(
    'The history is sequentially consistent. This order explains every read: P1 R(x)0, P2 W(x)1.',
  );
  expect({ ...checkWeakerCriteria(STALE), linearizable: verdicts.linearizable }).toEqual(verdicts);
});

it('names the line of a mistake, and refuses a text that is too long to judge between keystrokes', () => {
  expect(parseUserText('P1: W(x)1\nP2: R(x)').sentence).toMatch(/^Line 2: cannot read "R\(x\)"/);
  expect(parseUserText('P1: W(x)1\n'.repeat(1_001)).sentence).toContain('10,000 characters');
});
