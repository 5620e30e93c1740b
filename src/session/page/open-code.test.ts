import { expect, it } from 'vitest';
import { opensWithCodePane } from './open-code.ts';

const LAPTOP = {
  wasOpen: false,
  isSameProtocol: false,
  isSlide: false,
  hasWholeRun: false,
  isSheet: false,
  widthPixels: 1_366,
};

it.each([
  ['opens on a laptop', 'auto', {}, true],
  ['opens at 1,000 px', 'auto', { widthPixels: 1_000 }, true],
  ['stays closed at 999 px', 'auto', { widthPixels: 999 }, false],
  ['closes on a slide', 'auto', { isSlide: true, isSameProtocol: true, wasOpen: true }, false],
  ['gives way to Whole run', 'auto', { hasWholeRun: true }, false],
  ['stays closed for another story of the same code', 'auto', { isSameProtocol: true }, false],
  ['opens in a narrow embed that was saved so', 'open', { isSlide: true, widthPixels: 600 }, true],
  ['does not cover a phone’s page', 'open', { isSheet: true }, false],
  ['closes for a link that was saved so', 'closed', { wasOpen: true }, false],
  ['stays open after Run', undefined, { wasOpen: true, widthPixels: 800 }, true],
] as const)('the code %s', (_, linked, page, expected) => {
  expect(opensWithCodePane(linked, { ...LAPTOP, ...page })).toBe(expected);
});
