import { type Ref, useEffect } from 'react';
import { layOutSheet } from '../../../course/sheets/sheet.ts';
import { formatList } from '../../../kit/presentation/words.ts';
import type { CatalogueProtocol } from '../../../protocols/catalogue-entry.ts';
import { Button } from '../../../ui/Button.tsx';
import { lazyComponent } from '../../../ui/lazy-component.tsx';
import { ErrorMessage } from '../../common/ErrorMessage.tsx';
import { usePrinting } from '../../common/use-printing.ts';
import { ComparisonTableLinks } from '../sheet/ComparisonTableLinks.tsx';
import { RevisionSheetTable } from '../sheet/RevisionSheetTable.tsx';
import { revisionSheetOf } from '../sheet/sheet-of.ts';
import { useOpenRuleCounterexample } from '../sheet/use-open-rule-counterexample.ts';
import styles from './Protocol.module.css';

const Algorithm = lazyComponent(
  async () => (await import('./ProtocolAlgorithmSection.tsx')).ProtocolAlgorithmSection,
);

const isLoaded = (): boolean => document.documentElement.dataset['pending'] === '0';

interface ProtocolSummaryProps {
  readonly protocol: CatalogueProtocol;
  readonly heading: Ref<HTMLHeadingElement>;
  /**
   * The rule whose counterexample the page's address asks to open, or null. It is the rule's ID without the prefix
   * `PROTOCOL/`.
   */
  readonly why: string | null;
}

/** The part of a protocol's page that is printed: its sheet, pseudocode and rules. */
export const ProtocolSummary = ({ heading, protocol, why }: ProtocolSummaryProps) => {
  const { id, title, uncheckedSources = [] } = protocol;
  const sheet = revisionSheetOf(protocol);
  const [, startPrinting] = usePrinting(isLoaded);
  const [showWhy, error] = useOpenRuleCounterexample();
  useEffect(() => {
    if (why !== null) showWhy(`${id}/${why}`);
  }, [id, showWhy, why]);
  return (
    <section className={styles['summary']} aria-label="Summary" data-document>
      <div className={styles['heading']}>
        <h3 ref={heading} tabIndex={-1}>
          {`Summary: ${title}`}
        </h3>
        {sheet && <ComparisonTableLinks ids={[id]} />}
        <Button large tip="Print this summary as a revision sheet" onClick={startPrinting}>
          Print
        </Button>
      </div>
      {why !== null && error !== undefined && <ErrorMessage role="alert" text={error} />}
      {sheet && <RevisionSheetTable title="Revision sheet" grid={layOutSheet(sheet)} />}
      {uncheckedSources.length > 0 && (
        <p className={styles['unchecked']}>
          This model has not been checked against the text of {formatList(uncheckedSources)}.
        </p>
      )}
      <Algorithm id={id} listsProperties={sheet === undefined} />
    </section>
  );
};
