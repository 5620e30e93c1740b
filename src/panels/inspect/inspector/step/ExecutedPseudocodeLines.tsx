import type { StepPseudocode } from '../../../../session/inspector/step-code.ts';
import { showPseudocodeLine } from '../../../../session/page/side-view.ts';
import type { Scenario } from '../../../../sim/scenario/scenario.ts';
import { indentStyle, PseudocodeLineText } from '../../algorithm/PseudocodeLineText.tsx';
import styles from './NodeStepView.module.css';

interface Props {
  readonly code: StepPseudocode;
  readonly changes: Scenario['changes'];
  /**
   * The highest rank of line to show. A line's rank is its priority for space, and lines with higher ranks are hidden.
   */
  readonly lastRank: number;
  readonly opensAlgorithm: boolean;
}

/** A step's pseudocode, with its values and the user's formulas. */
export const ExecutedPseudocodeLines = ({
  changes,
  code: { deciding, lines },
  lastRank,
  opensAlgorithm,
}: Props) => (
  <div
    className={styles['code']}
    translate="no"
    data-rank={0}
    data-tip={`The step reached the marked lines, and may have run others.${opensAlgorithm ? ' Show in Algorithm.' : ''}`}
  >
    {lines.map(({ isOff, isReached, line, rank, values }) => {
      const Text = isOff ? 'del' : 'span';
      return (
        <span
          key={line.id}
          hidden={rank > lastRank}
          data-rank={rank}
          data-depth={line.depth}
          data-reached={isReached}
          style={indentStyle(line.depth)}
        >
          <span className={styles['line']}>
            {isReached && <span className="unseen">Reached: </span>}
            <Text>
              <PseudocodeLineText
                line={line}
                renderBlank={(id) => changes?.[id] && <mark>{changes[id]}</mark>}
              />
            </Text>{' '}
            {(isOff || values) && <samp data-off={isOff}>{isOff ? 'rule off' : values}</samp>}
          </span>
        </span>
      );
    })}
    {opensAlgorithm && (
      <button
        type="button"
        aria-label="Show in Algorithm"
        onClick={() => showPseudocodeLine(deciding.id)}
      />
    )}
  </div>
);
