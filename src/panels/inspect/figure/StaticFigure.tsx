import { layoutFigure } from '../../../figures/layout.ts';
import { Sections } from '../../../figures/Sections.tsx';
import type { Figure } from '../../../sim/protocol/figure.ts';
import { FigureTextAlternative } from './FigureTextAlternative.tsx';
import styles from './StaticFigure.module.css';

const SPACE = { width: 400, height: 300 } as const;
/** Below this scale the text is illegible, so the figure scrolls instead. */
const MIN_SCALE = 0.8;

/** Shows a figure that belongs to no run, at the width of its container. */
export const StaticFigure = ({ figure }: { readonly figure: Figure }) => {
  const layout = layoutFigure(figure, SPACE);
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must be reachable by keyboard
    <div className={styles['still']} tabIndex={0}>
      <svg
        role="img"
        aria-label={figure.title || 'Figure'}
        viewBox={`0 0 ${layout.width} ${layout.height}`}
        style={{ minWidth: MIN_SCALE * layout.width }}
      >
        <Sections layout={layout} />
      </svg>
      <FigureTextAlternative figure={figure} />
    </div>
  );
};
