import type { CatalogueProtocol } from '../../../protocols/catalogue-entry.ts';
import { createSearch, type SearchResults } from './search.ts';
import type { SearchDocument, SearchPassage } from './search-documents.ts';

/** The results of one query, in a form that a worker can send. */
export interface SearchResultsWithExcerpts extends Omit<SearchResults, 'documents' | 'quote'> {
  /** The best matches, up to the limit that was asked for. */
  readonly documents: readonly (SearchDocument & { readonly quote: SearchPassage })[];
  /** The number of all matches. */
  readonly count: number;
}

/**
 * The worker's handlers for the site's search. The page builds the list of documents and sends it, because building it
 * needs the course's code.
 */
export type SiteSearchApi = {
  readonly indexSite: (site: {
    readonly catalogue: readonly CatalogueProtocol[];
    readonly documents: readonly SearchDocument[];
  }) => Promise<void>;
  readonly searchSite: (request: {
    readonly query: string;
    readonly limit: number;
  }) => Promise<SearchResultsWithExcerpts>;
};

/** Creates the handlers, which share one index. */
export const createSearchHandlers = (): SiteSearchApi => {
  let search: ReturnType<typeof createSearch> | undefined;
  return {
    indexSite: async ({ catalogue, documents }) => {
      search ??= createSearch(catalogue, () => documents);
    },
    searchSite: async ({ query, limit }) => {
      if (search === undefined) throw new Error('The site has not been indexed.');
      const { documents, quote, ...rest } = search(query);
      return {
        ...rest,
        count: documents.length,
        documents: documents
          .slice(0, limit)
          .map((document) => ({ ...document, passages: [], body: [], quote: quote(document) })),
      };
    },
  };
};
