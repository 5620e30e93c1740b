import type { CatalogueProtocol } from '../../../protocols/catalogue-entry.ts';
import { findPairAddress } from '../../../scenario/pairable.ts';
import { REAL_SYSTEMS } from '../../../scenario/real-systems.ts';
import { comparisonStoryLink, libraryAddress } from '../../../session/routing/page-links.ts';
import { contentWords, phraseKey, stem } from './query-words.ts';
import type { QueryTermMatches, TextIndex } from './ranking.ts';
import type { SearchDocument } from './search-documents.ts';
import { PROTOCOL_ALIASES, SYSTEM_ALIASES } from './synonyms.ts';

/** One of the names by which a query can mean a protocol. */
interface ProtocolName {
  readonly name: string;
  readonly protocol: CatalogueProtocol;
  readonly isSystem: boolean;
}

/** The score for belonging to a protocol that the query names, which is about that of a rare word in the title. */
const PROTOCOL_SCORE = 4;

/** The factor for a document that only mentions the protocol, without being about it. */
const MENTION_WEIGHT = 0.7;

/**
 * The factor for one of the protocol's documents if the query names a real system, such as MySQL, and the document's
 * title or summary names it too.
 */
const SYSTEM_WEIGHT = 1.3;

const MOST_COMPARED = 4;

const ownNamesOf = ({ id, title }: CatalogueProtocol): readonly string[] => [
  title,
  ...(id.includes('-') ? [id] : []),
  ...(PROTOCOL_ALIASES[id] ?? []),
];

/** Returns the names of the protocols and of the real systems that they model, keyed by `phraseKey`. */
export const indexProtocolNames = (
  catalogue: readonly CatalogueProtocol[],
): ReadonlyMap<string, ProtocolName> =>
  new Map(
    catalogue.flatMap((protocol) => {
      const systems = [
        ...(SYSTEM_ALIASES[protocol.id] ?? []),
        ...REAL_SYSTEMS.filter((each) => each.protocol === protocol.id).map(({ name }) => name),
      ];
      return [...ownNamesOf(protocol), ...systems].map(
        (name) => [phraseKey(name), { name, protocol, isSystem: systems.includes(name) }] as const,
      );
    }),
  );

/**
 * A query that has one of these words next to a protocol's name, such as "raft algorithm", finds that protocol's page.
 */
const PAGE_WORDS = ['protocol', 'algorithm', 'overview'];

/** Lists the queries that have one of a protocol's names before or after one of these words. */
export const queriesWithProtocolName = (
  protocol: CatalogueProtocol,
  words: readonly string[],
): readonly string[] =>
  [...new Set([protocol.id, ...ownNamesOf(protocol)])].flatMap((name) =>
    words.flatMap((word) => [`${name} ${word}`, `${word} ${name}`]),
  );

/** Returns the search document for a protocol's page, which is the first result for that protocol's name. */
export const protocolPageDocumentOf = (protocol: CatalogueProtocol): SearchDocument => ({
  href: libraryAddress(protocol.id),
  title: protocol.title,
  summary: protocol.summary,
  category: 'Protocol',
  topics: [],
  weight: 0.5,
  names: [protocol.id, ...ownNamesOf(protocol), ...queriesWithProtocolName(protocol, PAGE_WORDS)],
  body: [],
});

/** Returns whether a document runs or explains a protocol. */
export const isDocumentAboutProtocol = (
  { protocol, subjects = [] }: SearchDocument,
  id: string,
): boolean => protocol === id || subjects.includes(id);

/** Returns the indices of the index entries that contain a name as a phrase. */
const findMentions = ({ entries, match, stemsOf }: TextIndex, name: string): readonly number[] => {
  const parts = contentWords(name).map((word) => match(word, false).scores);
  return [...(parts[0]?.keys() ?? [])].filter((index) => {
    const entry = entries[index];
    if (entry === undefined || !parts.every((scores) => scores.has(index))) return false;
    const { category, summary, title, topics } = entry.document;
    const text = entry.passage?.text ?? [title, category, summary, ...topics].join(' ');
    return stemsOf(text).join(' ').includes(stemsOf(name).join(' '));
  });
};

/** Scores a protocol's own documents, and anything else that mentions it. */
export const scoreDocumentsForProtocol = (
  index: TextIndex,
  { isSystem, name, protocol }: ProtocolName,
): QueryTermMatches => {
  const mentions = (isSystem ? [name] : ownNamesOf(protocol))
    .flatMap((each) => findMentions(index, each))
    .map((id) => [id, PROTOCOL_SCORE * MENTION_WEIGHT] as const);
  const own = index.entries
    .filter(
      ({ document, passage }) =>
        passage === undefined && isDocumentAboutProtocol(document, protocol.id),
    )
    .map(
      ({ id }) =>
        [
          id,
          PROTOCOL_SCORE * (isSystem && mentions.some(([each]) => each === id) ? SYSTEM_WEIGHT : 1),
        ] as const,
    );
  return {
    scores: new Map([...mentions, ...own].sort((a, b) => a[1] - b[1])),
    rarity: PROTOCOL_SCORE,
    terms: contentWords(name).length === 1 ? [stem(name)] : [],
  };
};

/**
 * Returns a search result that compares the protocols that a query names, or none unless at least two can be compared.
 * Two protocols open as a live pair of clusters if they support that.
 */
export const comparisonResultForQuery = (
  named: readonly ProtocolName[],
): readonly SearchDocument[] => {
  const protocols = [...new Set(named.map(({ protocol }) => protocol))]
    .filter(({ isComparable }) => isComparable)
    .slice(0, MOST_COMPARED);
  if (protocols.length < 2) return [];
  const ids = protocols.map(({ id }) => id);
  const pair = findPairAddress(ids);
  return [
    {
      href: pair ?? comparisonStoryLink('leader-dies', ids.join(',')),
      title: protocols.map(({ title }) => title).join(' versus '),
      summary: protocols.map(({ summary, title }) => `${title}: ${summary}`).join(' '),
      category: pair ? 'Two clusters' : 'Comparison',
      topics: [],
      body: [],
    },
  ];
};

/** Returns the tables of rivals that have all the protocols that a query names, if it names several. */
export const findProtocolComparisonTables = (
  documents: readonly SearchDocument[],
  named: readonly ProtocolName[],
): readonly SearchDocument[] => {
  const ids = [...new Set(named.map(({ protocol }) => protocol.id))];
  if (ids.length < 2) return [];
  return documents.filter(({ rivals }) => ids.every((id) => rivals?.includes(id)));
};
