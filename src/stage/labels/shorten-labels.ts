import type { NodeId } from '../../sim/data/identifiers.ts';

/** A message's label. `chip` is the text of the value that is drawn travelling in its place, if any. */
interface Labelled {
  readonly from: NodeId;
  readonly text: string;
  readonly chip: string | undefined;
}

/** Shortens `PREPARE b=1` to `PREPARE` if a chip shows b=1 for each server that sends it. */
export const shortenLabels = <Label extends Labelled>(labels: readonly Label[]): readonly Label[] =>
  labels.map((label) => {
    const [name = ''] = label.text.split(' ', 1);
    const alike = labels.filter(({ text }) => text === label.text);
    const shown = alike.filter(({ chip, text }) => text === `${name} ${chip}`);
    return alike.every(({ from }) => shown.some((each) => each.from === from))
      ? { ...label, text: name }
      : label;
  });
