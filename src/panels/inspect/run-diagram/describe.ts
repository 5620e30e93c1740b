import { endsOfMessage } from '../../../sim/data/identifiers.ts';
import type { LifelineMark, RunDiagram } from './model.ts';

/** Returns the footer, which explains the symbols in use and says what is not drawn. */
export const diagramFooterOf = ({ columns, cutOff, folds, omissions }: RunDiagram): string => {
  const marks = columns.flatMap((column) => column.marks);
  const has = (kind: LifelineMark['kind']): boolean => marks.some((mark) => mark.kind === kind);
  const isAllowed = marks.some((mark) => mark.kind === 'harm' && mark.colour !== 'bad');
  return [
    has('send') && 'A heading names the arrows that start below it.',
    marks.some((mark) => mark.kind === 'delivered' && mark.isRefusal) && 'Hollow head: a refusal.',
    has('lost') && 'Small cross: lost.',
    has('in flight') && 'Ring: still on its way.',
    [{ cutOff }, ...columns].some((each) => each.cutOff?.length) && 'Shaded: cut off.',
    folds.some(({ isLater }) => isLater) && 'Later: repeats on one link, during later columns.',
    has('harm') &&
      `Solid box: ${isAllowed ? 'an anomaly that this setup does not rule out' : 'a violation'}.`,
    omissions.length > 0 && `Not drawn: ${omissions.join('; ')}.`,
  ]
    .filter(Boolean)
    .join(' ');
};

/** Returns a diagram as text: a line for each column, and then the footer. */
export const describeRunDiagram = (diagram: RunDiagram): readonly string[] => {
  const fates = new Map(
    diagram.columns
      .flatMap(({ marks }) => marks)
      .flatMap((mark) => ('message' in mark ? [[mark.message, mark.kind] as const] : [])),
  );
  const describeMark = (mark: LifelineMark): readonly string[] => {
    if ('text' in mark) return [`${mark.node}: ${mark.text}`];
    if (mark.kind !== 'send') return [];
    const fate = fates.get(mark.message);
    return [
      `${endsOfMessage(mark.message)?.join(' to ')}${fate === 'delivered' ? '' : ` (${fate})`}`,
    ];
  };
  return [
    ...diagram.columns.map(
      ({ heading, marks }) =>
        `${[...heading.map(({ text }) => text), ...marks.flatMap(describeMark)].join('; ')}.`,
    ),
    diagramFooterOf(diagram),
  ];
};
