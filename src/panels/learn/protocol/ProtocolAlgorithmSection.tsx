import { useCallback, useState } from 'react';
import { coreOf, linesOf, partsOf } from '../../../kit/algorithm/listing.ts';
import type { Rule } from '../../../sim/protocol/paper.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import { Button } from '../../../ui/Button.tsx';
import { ErrorMessage } from '../../common/ErrorMessage.tsx';
import { useAsync } from '../../common/use-async.ts';
import { ReadOnlyPseudocode } from '../../inspect/algorithm/ReadOnlyPseudocode.tsx';
import { ShowWhyRuleMattersButton } from '../../run/rules/ShowWhyRuleMattersButton.tsx';
import { loadAlgorithm } from './load-algorithm.ts';
import styles from './Protocol.module.css';

interface RulesProps {
  readonly title: string;
  readonly protocol: Protocol;
  readonly rules: readonly Rule[];
}

const Rules = ({ protocol, rules, title }: RulesProps) => {
  if (rules.length === 0) return null;
  return (
    <>
      <h4>{title}</h4>
      <ul className={styles['rules']} aria-label={title}>
        {rules.map((rule) => (
          <li key={rule.id}>
            <b>{rule.title}</b>
            <ShowWhyRuleMattersButton protocol={protocol} rule={rule} />
            <p>{rule.claim}</p>
          </li>
        ))}
      </ul>
    </>
  );
};

const Properties = ({ protocol }: Pick<RulesProps, 'protocol'>) => {
  const properties = protocol.monitors.filter(({ kind }) => kind === 'always');
  if (properties.length === 0) return null;
  return (
    <>
      <h4>Checked in every run</h4>
      <ul className={styles['rules']} aria-label="Checked in every run">
        {properties.map(({ claim, id, title }) => (
          <li key={id}>
            <b>{title}</b>
            <p>{claim}</p>
          </li>
        ))}
      </ul>
    </>
  );
};

interface ProtocolAlgorithmSectionProps {
  readonly id: string;
  /**
   * Whether to list the properties that every run checks. It is set for a protocol that has no summary sheet to state
   * its guarantees.
   */
  readonly listsProperties: boolean;
}

/** A protocol's pseudocode beside its rules. Each rule has a "Show why" button for the run that fails without it. */
export const ProtocolAlgorithmSection = ({
  id,
  listsProperties,
}: ProtocolAlgorithmSectionProps) => {
  const { value, error } = useAsync(useCallback(() => loadAlgorithm(id), [id]));
  const [isWhole, setIsWhole] = useState(false);
  if (error !== undefined) return <ErrorMessage text={error} />;
  if (value === undefined) return null;
  const { blocks, otherRules, protocol, rules, variant } = value;
  const parts = partsOf(linesOf(blocks));
  return (
    <div className={styles['columns']}>
      {blocks.length > 0 && (
        <section aria-label="Pseudocode">
          <h4>Pseudocode{variant && ` for ${variant}`}</h4>
          <ReadOnlyPseudocode blocks={isWhole ? blocks : coreOf(blocks)} />
          {parts.length > 0 && (
            <p className={styles['row']}>
              {!isWhole && 'This is the core of the algorithm.'}
              <Button onClick={() => setIsWhole(!isWhole)}>
                {isWhole ? 'Show only the core' : 'Show every line'}
              </Button>
            </p>
          )}
        </section>
      )}
      <div>
        {listsProperties && <Properties protocol={protocol} />}
        <Rules title="Rules" protocol={protocol} rules={rules} />
        <div className={styles['unprinted']}>
          <Rules title="Rules of other modes" protocol={protocol} rules={otherRules} />
        </div>
      </div>
    </div>
  );
};
