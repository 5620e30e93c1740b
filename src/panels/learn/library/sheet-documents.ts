import { rivalsAddress, summaryAddress } from '../../../course/sheets/address.ts';
import { RIVALS } from '../../../course/sheets/rivals.ts';
import { type SheetStatement, textOf } from '../../../course/sheets/sheet.ts';
import type { CatalogueProtocol } from '../../../protocols/catalogue-entry.ts';
import { revisionSheetOf } from '../sheet/sheet-of.ts';
import { queriesWithProtocolName } from './protocol-names.ts';
import type { SearchDocument } from './search-documents.ts';

/**
 * A query that has one of these words next to a protocol's name, such as "raft cheat sheet", finds that protocol's
 * Summary.
 */
const SUMMARY_WORDS = [
  'pseudocode',
  'cheat sheet',
  'revision sheet',
  'revision',
  'summary',
  'rules',
  'exam',
];

/**
 * The score factor for a revision sheet. It mentions most of its protocol's terms, but a run or a chapter explains them
 * and should rank higher.
 */
const SHEET_WEIGHT = 0.85;

/**
 * The score factor for a table of rival protocols. It is low, because such a table should be found by its protocols'
 * names rather than by the words of its title.
 */
const RIVALS_WEIGHT = 0.6;

const formatStatement = (statement: SheetStatement): string => {
  const { algorithm, label } = statement;
  return `${label}${algorithm === undefined ? '' : ` (${algorithm})`}: ${textOf(statement)}`;
};

/** Returns a protocol's Summary, with a passage for each line of its sheet. */
export const protocolSummaryDocumentOf = (protocol: CatalogueProtocol): SearchDocument => {
  const href = summaryAddress(protocol.id);
  const sheet = revisionSheetOf(protocol);
  return {
    href,
    title: 'Summary',
    summary: sheet ? '' : protocol.summary,
    category: `Revision sheet · ${protocol.title}`,
    protocol: protocol.id,
    topics: [],
    names: queriesWithProtocolName(protocol, SUMMARY_WORDS),
    body: [],
    passages: sheet?.statements.map((each) => ({ text: formatStatement(each), href })) ?? [],
    weight: SHEET_WEIGHT,
    isExplanation: true,
  };
};

/** Lists the tables of rivals. */
export const listComparisonTableDocuments = (
  catalogue: readonly CatalogueProtocol[],
): readonly SearchDocument[] =>
  RIVALS.map(({ id, protocols, title }) => ({
    href: rivalsAddress(id),
    title: `${title} compared`,
    summary: protocols
      .flatMap((member) => catalogue.find((each) => each.id === member)?.title ?? [])
      .join(' · '),
    category: 'Table of rivals',
    topics: [],
    body: ['comparison differences side by side'],
    rivals: protocols,
    weight: RIVALS_WEIGHT,
  }));
