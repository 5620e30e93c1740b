import { distinctSynonyms, type GlossaryEntry } from '../../../scenario/glossary-entries.ts';
import { usePageLayout, wholePageAddress } from '../../../session/page/layout.ts';
import { canOpen } from '../../../standalone/page.ts';
import { onPlainClick } from '../../../ui/plain-click.ts';
import styles from './Glossary.module.css';

interface TermDefinitionProps {
  readonly entry: GlossaryEntry;
  readonly onFollow: () => void;
}

/** A term's definition, synonyms and example. An embed keeps its story and opens the example in a new tab. */
export const TermDefinition = ({ entry, onFollow }: TermDefinitionProps) => {
  const { definition, example } = entry;
  const synonyms = distinctSynonyms(entry);
  const isEmbedded = usePageLayout((state) => state.isEmbedded);
  const href = isEmbedded
    ? wholePageAddress(new URL(example.momentHref, location.href).href)
    : example.momentHref;
  return (
    <div className={styles['definition']}>
      <p>{definition}</p>
      {synonyms.length > 0 && <p className={styles['note']}>Also: {synonyms.join(', ')}</p>}
      {canOpen(example.momentHref) && (
        <a
          href={href}
          target={isEmbedded ? '_blank' : undefined}
          rel="noopener"
          className={styles['example']}
          onClick={onPlainClick(onFollow)}
        >
          Example: {example.title}
        </a>
      )}
    </div>
  );
};
