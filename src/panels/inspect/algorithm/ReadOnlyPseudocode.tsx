import { isSwitchedOff } from '../../../kit/algorithm/format.ts';
import type { Listing } from '../../../kit/algorithm/listing.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import styles from './PseudocodeLineText.module.css';
import { indentStyle, PseudocodeComment, PseudocodeLineText } from './PseudocodeLineText.tsx';

interface ReadOnlyPseudocodeProps extends Pick<Scenario, 'changes' | 'rulesOff'> {
  readonly blocks: Listing;
}

/** Blocks of pseudocode that can only be read, with any changed formulas marked. */
export const ReadOnlyPseudocode = ({
  blocks,
  changes = {},
  rulesOff = [],
}: ReadOnlyPseudocodeProps) =>
  blocks.map(({ heading, lines }) => (
    <div key={heading.id} className={styles['block']} data-block>
      {[heading, ...lines].map((line) => {
        const Text = isSwitchedOff(line, rulesOff) ? 'del' : 'span';
        return (
          <div
            key={line.id}
            className={styles['line']}
            style={indentStyle(line.depth)}
            data-line={line.id}
          >
            <Text>
              <PseudocodeLineText
                line={line}
                renderBlank={(id) => changes[id] && <mark>{changes[id]}</mark>}
              />
            </Text>
            <PseudocodeComment line={line} />
          </div>
        );
      })}
    </div>
  ));
