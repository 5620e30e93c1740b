import { readCustomSite } from '../../sandbox/native/site.ts';
import type { Glossary, GlossaryTerm } from '../../sim/protocol/glossary.ts';
import { standalone } from '../../standalone/page.ts';

const files = import.meta.glob<Glossary>('../../protocols/*/teaching/glossary.ts', {
  import: 'glossary',
});

const loadGlossary = async (protocol: string): Promise<Glossary | undefined> => {
  const custom = readCustomSite()?.catalogue.find(({ id }) => id === protocol);
  return custom ? custom.glossary : files[`../../protocols/${protocol}/teaching/glossary.ts`]?.();
};

/** Loads a protocol's own and inherited terms, without the whole catalogue. An exported page holds only its own. */
export const loadGlossaryTerms = async (protocol: string): Promise<readonly GlossaryTerm[]> => {
  const own = await loadGlossary(protocol);
  const inherited = await Promise.all((standalone ? [] : (own?.buildsOn ?? [])).map(loadGlossary));
  return [own, ...inherited].flatMap((glossary) => glossary?.terms ?? []);
};
