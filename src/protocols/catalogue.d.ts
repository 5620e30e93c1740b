/** The library's metadata, generated from the protocols at build time by src/tools/catalogue. */
declare module 'virtual:catalogue' {
  export const catalogue: readonly import('./catalogue-entry.ts').CatalogueProtocol[];
}
