/** The library's metadata: every `catalogue.json` that `npm run measure` wrote, in library order. */
declare module 'virtual:catalogue' {
  export const catalogue: readonly import('./catalogue-entry.ts').CatalogueProtocol[];
}
