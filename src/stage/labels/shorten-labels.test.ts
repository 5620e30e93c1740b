import { expect, it } from 'vitest';
import { shortenLabels } from './shorten-labels.ts';

const shorten = (...labels: readonly (readonly [from: string, text: string, chip?: string])[]) =>
  shortenLabels(labels.map(([from, text, chip]) => ({ from, text, chip }))).map(({ text }) => text);

it('leaves out of a fan’s label the values that its chips show', () => {
  expect(
    shorten(['n1', 'PREPARE b=1', 'b=1'], ['n1', 'PREPARE c=1', 'c=1'], ['n1', 'PREPARE c=1']),
  ).toEqual(['PREPARE', 'PREPARE', 'PREPARE']);
});

it('keeps a label that says more than the chip, or whose sender has no chip', () => {
  expect(shorten(['n1', 'ack index 1', '1'])).toEqual(['ack index 1']);
  expect(shorten(['n1', 'ECHO A', 'A'], ['n2', 'ECHO A'])).toEqual(['ECHO A', 'ECHO A']);
});
