import { type ReactNode, useMemo, useRef, useState } from 'react';
import type { IndexedTerm } from '../../../protocols/catalogue-entry.ts';
import { useSession } from '../../../session/store.ts';
import { canOpen } from '../../../standalone/page.ts';
import { lazyComponent } from '../../../ui/lazy-component.tsx';
import { onPlainClick } from '../../../ui/plain-click.ts';
import { renderSpans, type WrappedTextSpan } from '../../common/spans.tsx';
import { usePauseWhileOpen } from '../../common/use-pause-while-open.ts';
import { indexGlossaryTerms, splitAtGlossaryTerms } from './find-terms.ts';
import styles from './Glossary.module.css';
import { listTermsFor, termIndexOf } from './protocol-terms.ts';

const TermPopover = lazyComponent(async () => (await import('./TermPopover.tsx')).TermPopover);

/**
 * An underlined glossary term that opens its definition. It is a link rather than a button, because a button cannot
 * wrap across lines.
 */
const Term = ({
  entry,
  children,
}: {
  readonly entry: IndexedTerm;
  readonly children: ReactNode;
}) => {
  const link = useRef<HTMLAnchorElement>(null);
  const [isOpen, setOpen] = useState(false);
  // Suspends playback while the definition is open. Otherwise the next caption would remove it while it is being read.
  usePauseWhileOpen(isOpen);
  const open = onPlainClick((event) => {
    event.preventDefault();
    setOpen(true);
  });
  return (
    <>
      <a
        ref={link}
        className={styles['term']}
        href={canOpen(entry.href) ? entry.href : '#/'}
        aria-haspopup="dialog"
        aria-expanded={isOpen}
        onClick={open}
      >
        {children}
      </a>
      {isOpen && <TermPopover id={entry.id} anchor={link} onClose={() => setOpen(false)} />}
    </>
  );
};

/** A text, and optional spans to mark in it besides the glossary terms. */
export interface TextWithSpans {
  readonly text: string;
  readonly spans?: readonly WrappedTextSpan[];
}

/** Text in which the current protocol's glossary terms are underlined and open their definitions. */
export const TextWithTerms = ({ text, spans = [] }: TextWithSpans) => {
  const protocol = useSession((state) => state.run?.protocol);
  const terms = useMemo(
    () => (protocol ? termIndexOf(protocol) : indexGlossaryTerms(listTermsFor(''))),
    [protocol],
  );
  const segments = useMemo(() => splitAtGlossaryTerms(text, terms), [text, terms]);
  const termSpans = segments.flatMap(({ entry, start, text: part }): WrappedTextSpan[] =>
    entry === null
      ? []
      : [
          {
            start,
            end: start + part.length,
            wrap: (content) => (
              <Term key={entry.id} entry={entry}>
                {content}
              </Term>
            ),
          },
        ],
  );
  return renderSpans(text, [...spans, ...termSpans]);
};
