import { describe, expect, it } from 'vitest';
import {
  announcementFor,
  EMPTY_SPOKEN_PAGE,
  type SpokenElement,
  type SpokenPageText,
  withEarlierHints,
} from './speech.ts';

const part = (text: string, element: object = {}, waitsForChange = false): SpokenElement => ({
  element,
  text,
  waitsForChange,
});
const page = (changes: Partial<SpokenPageText>): SpokenPageText => ({
  ...EMPTY_SPOKEN_PAGE,
  ...changes,
});

describe('speech', () => {
  it('has the parts that are new, in the order of the page', () => {
    const before = page({ parts: [part('n1 leads.'), part('Who wins?')] });
    const now = page({ parts: [part('n2 leads.'), part('Not quite.'), part('Who wins?')] });
    expect(announcementFor(before, now)).toBe('n2 leads. Not quite.');
    expect(announcementFor(now, now)).toBe('');
  });

  it('has a hint only the first time that it appears', () => {
    const hinted = page({ parts: [part('n1 crashes.'), { ...part('Press Next.'), isHint: true }] });
    expect(announcementFor(EMPTY_SPOKEN_PAGE, hinted)).toBe('n1 crashes. Press Next.');
    const later = withEarlierHints(hinted, page({ parts: [part('n2 leads.')] }));
    expect(announcementFor(later, hinted)).toBe('n1 crashes.');
  });

  it('has the whole caption instead of the announcement of the action', () => {
    const caption = 'n3 restarts with 8 entries on its disk.';
    const now = page({ announcement: 'n3 restarts.', parts: [part(caption)] });
    expect(announcementFor(EMPTY_SPOKEN_PAGE, now)).toBe(caption);
  });

  it('confirms an action that changes no caption, but not an event of a playing run', () => {
    const now = page({ announcement: 'The message is dropped.' });
    expect(announcementFor(EMPTY_SPOKEN_PAGE, now)).toBe('The message is dropped.');
    expect(announcementFor(EMPTY_SPOKEN_PAGE, { ...now, mode: 'playing' })).toBe('');
  });

  it('repeats a note that is given again, and says one that the caption has only once', () => {
    const noted = () => page({ note: { text: 'No node has crashed.', isShown: true } });
    expect(announcementFor(noted(), noted())).toBe('No node has crashed.');
    const caption = part('No node has crashed. 2 of 5.');
    expect(announcementFor(EMPTY_SPOKEN_PAGE, { ...noted(), parts: [caption] })).toBe(caption.text);
  });

  it('leaves a figure silent until it changes, even to what another figure shows', () => {
    const [one, other] = [{}, {}];
    const figures = (text: string) =>
      page({ parts: [part(text, one, true), part('2 of 4', other, true)] });
    expect(announcementFor(EMPTY_SPOKEN_PAGE, figures('1 of 4'))).toBe('');
    expect(announcementFor(figures('1 of 4'), figures('2 of 4'))).toBe('2 of 4');
  });

  it('speaks a figure that the user changed before it was first read, but only once', () => {
    const changed = page({ parts: [{ ...part('2 of 4', {}, true), isInUse: true }] });
    expect(announcementFor(EMPTY_SPOKEN_PAGE, changed)).toBe('2 of 4');
    expect(announcementFor(changed, changed)).toBe('');
  });

  it('says when playback reaches the end of a run', () => {
    expect(announcementFor(page({ mode: 'playing' }), page({ ended: true }))).toBe(
      'The run has ended.',
    );
  });
});
