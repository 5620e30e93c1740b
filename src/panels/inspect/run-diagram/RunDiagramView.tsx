import { Sections } from '../../../figures/Sections.tsx';
import { UNTRANSLATED } from '../../../ui/translation/untranslated.ts';
import type { RunDiagramDrawing } from './drawing.ts';

/** Leaves room for strokes at the edges. */
const MARGIN = 4;

interface RunDiagramViewProps {
  readonly drawing: RunDiagramDrawing;
  readonly className?: string | undefined;
}

/** Renders a run's message diagram as SVG, at its natural size unless `className` sets another. */
export const RunDiagramView = ({ className, drawing }: RunDiagramViewProps) => {
  const { description, layout } = drawing;
  const [width, height] = [layout.width + 2 * MARGIN, layout.height + 2 * MARGIN];
  return (
    <svg
      className={className}
      {...UNTRANSLATED}
      role="img"
      aria-label="Message diagram"
      width={width}
      height={height}
      viewBox={`${-MARGIN} ${-MARGIN} ${width} ${height}`}
    >
      <desc>{description.join('\n')}</desc>
      <Sections layout={layout} />
    </svg>
  );
};
