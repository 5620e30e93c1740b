import { escapeHtml } from '../../../course/export/escape-html.ts';
import { distinctSynonyms, type GlossaryEntry } from '../../../scenario/glossary-entries.ts';
import { plainPaths } from '../../../scenario/links/plain-paths.ts';
import { slugOf } from '../../../text/slug.ts';
import { link, type PlainPage } from './plain-page.ts';
import type { PlainPageSources } from './sources.ts';

const TERMS_IN_SUMMARY = 8;

/** Returns a link to a term's definition. */
export const termLink = ({ protocol, term }: GlossaryEntry): string =>
  link(`${plainPaths.glossary(protocol?.id)}#${slugOf(term)}`, term);

const renderTerm = (entry: GlossaryEntry): string => {
  const { definition, example, term } = entry;
  const [, protocol = '', story = ''] = example.storyHref.split('/');
  const synonyms = distinctSynonyms(entry).join(', ');
  return `<h2 id="${slugOf(term)}">${escapeHtml(term)}</h2><p>${escapeHtml(definition)}</p>
<p><small>${synonyms && `Also: ${escapeHtml(synonyms)}. `}${link(example.momentHref, 'See it in a run')}, or read ${link(plainPaths.story(protocol, story), example.title)}.</small></p>`;
};

/** Returns a page of the general terms, and one for each protocol that has terms of its own. */
export const glossaryPages = ({ protocols, terms }: PlainPageSources): readonly PlainPage[] => {
  const termsOf = (id?: string): readonly GlossaryEntry[] =>
    terms.filter(({ protocol }) => protocol?.id === id);
  const owners = protocols.filter(({ id }) => termsOf(id).length > 0);
  const links = owners.map(({ id, title }) => link(plainPaths.glossary(id), title));
  return [undefined, ...owners].map((owner) => {
    const own = termsOf(owner?.id);
    const title = owner ? `${owner.title}: glossary` : 'Glossary of distributed systems';
    const names = own.slice(0, TERMS_IN_SUMMARY).map(({ term }) => term);
    const scope = owner
      ? `These terms belong to ${link(plainPaths.protocol(owner.id), owner.title)}.`
      : 'These terms apply to every protocol. The protocols’ own glossaries are listed at the end.';
    return {
      path: plainPaths.glossary(owner?.id),
      title,
      summary: `Definitions, each with a run that shows it: ${names.join(', ')}${own.length > names.length ? ' and more' : ''}.`,
      main: `<h1>${escapeHtml(title)}</h1><p>${scope}</p>${own.map(renderTerm).join('\n')}`,
      navigation: `Glossaries: ${links.join(' · ')}`,
    };
  });
};
