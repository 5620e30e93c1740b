import { glossaryIndex } from 'virtual:glossary-index';
import { readCustomSite } from '../../../custom/site.ts';
import type { IndexedTerm } from '../../../protocols/catalogue-entry.ts';
import { indexGlossary } from '../../../scenario/glossary-entries.ts';
import { memoizeLast } from '../../../sim/data/memoize.ts';
import { indexTerms } from './find-terms.ts';

const custom = indexGlossary(readCustomSite()?.catalogue ?? []);

/** A custom protocol replaces a built-in one with its ID. */
const indexOf = (id: string | null) =>
  id !== null && Object.hasOwn(custom.buildsOn, id) ? custom : glossaryIndex;

/** Lists the terms that apply to a protocol, by precedence: its own, inherited, then general. */
export const listTermsFor = (protocolId: string): readonly IndexedTerm[] =>
  [protocolId, ...(indexOf(protocolId).buildsOn[protocolId] ?? []), null].flatMap((id) =>
    indexOf(id).terms.filter(({ protocol }) => protocol === id),
  );

/** Returns the index of a protocol's terms, which its captions and rows share. */
export const termIndexOf = memoizeLast(({ id }: { readonly id: string }) =>
  indexTerms(listTermsFor(id)),
);
