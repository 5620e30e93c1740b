import { listings } from 'virtual:listings';
import type { PseudocodeBlock, PseudocodeLine } from '../../../kit/algorithm/listing.ts';
import { parseListing } from '../../../kit/algorithm/parse.ts';
import type { CatalogueProtocol } from '../../../protocols/catalogue-entry.ts';
import { pseudocodeLineAddress } from '../../../session/free-play/preset-address.ts';
import type { SearchDocument } from './search-documents.ts';

/** Titles for the search results of these pseudocode blocks, whose own headings mean little outside the listing. */
const BLOCK_TITLES: Readonly<Record<string, string>> = {
  assume: 'Assumptions',
  durable: 'Durable state',
  volatile: 'Volatile state',
  define: 'Definitions',
};

/** The score factor for pseudocode. It ranks below prose with the same words, because the prose also explains them. */
const CODE_WEIGHT = 0.85;

const formatLine = ({ comment, text }: PseudocodeLine): string =>
  comment === null ? text : `${text} // ${comment}`;

const blockDocument = (
  { id, title }: CatalogueProtocol,
  { heading, lines }: PseudocodeBlock,
): SearchDocument => ({
  href: pseudocodeLineAddress(id, heading.id),
  title: BLOCK_TITLES[heading.text] ?? heading.text,
  summary: '',
  category: `Algorithm · ${title}`,
  protocol: id,
  topics: [],
  body: ['pseudocode', heading.comment ?? ''],
  passages: lines.map((line) => ({
    text: formatLine(line),
    href: pseudocodeLineAddress(id, line.id),
    isCode: true,
  })),
  weight: CODE_WEIGHT,
  isExplanation: true,
});

/** Lists a protocol's rules and the blocks of its pseudocode, in all its modes. */
export const listAlgorithmDocuments = (protocol: CatalogueProtocol): readonly SearchDocument[] => {
  const { algorithm = '', rules = [] } =
    listings.find((each) => each.protocol === protocol.id) ?? {};
  return [
    ...rules.map(({ claim, id, title }) => {
      const href = pseudocodeLineAddress(protocol.id, id);
      return {
        href,
        title,
        summary: '',
        category: `Rule · ${protocol.title}`,
        protocol: protocol.id,
        topics: [],
        body: [],
        passages: [{ text: claim, href }],
        isExplanation: true,
      };
    }),
    ...parseListing(algorithm).map((block) => blockDocument(protocol, block)),
  ];
};
