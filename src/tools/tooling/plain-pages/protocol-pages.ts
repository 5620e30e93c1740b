import { escapeHtml } from '../../../course/export/escape-html.ts';
import type { CatalogueScenario } from '../../../protocols/catalogue-entry.ts';
import { plainPaths } from '../../../scenario/links/plain-paths.ts';
import type { Rule } from '../../../sim/protocol/paper.ts';
import { slugOf } from '../../../text/slug.ts';
import { termLink } from './glossary-pages.ts';
import { link, listSection, liveLink, type PlainPage } from './plain-page.ts';
import { sheetSection } from './sheet-section.ts';
import type { PlainPageSources, ProtocolSource } from './sources.ts';

const storyLink = (protocol: string, { id, title }: CatalogueScenario): string =>
  link(plainPaths.story(protocol, id), title);

const ruleLink = (protocol: string, { id, title }: Rule): string =>
  link(`${plainPaths.rules(protocol)}#${slugOf(id)}`, title);

const chapterSection = (
  { chapters }: PlainPageSources,
  isWanted: (story: string) => boolean,
): string =>
  listSection(
    'In the course',
    chapters
      .filter(({ stories }) => stories.some(isWanted))
      .map(({ id, title }) => link(plainPaths.chapter(id), title)),
  );

const storyNavigation = ({ id, scenarios, title }: ProtocolSource): string =>
  `Stories of ${link(plainPaths.protocol(id), title)}: ${scenarios.map((story) => storyLink(id, story)).join(' · ')}`;

const overviewPage = (protocol: ProtocolSource, sources: PlainPageSources): PlainPage => {
  const { figure, id, listing, rules, scenarios, sheet, summary, title } = protocol;
  const captions = scenarios.find((story) => story.id === 'first-visit')?.captions ?? [];
  const links = sources.protocols.map((each) => link(plainPaths.protocol(each.id), each.title));
  return {
    path: plainPaths.protocol(id),
    title,
    summary,
    main: [
      `<h1>${escapeHtml(title)}</h1><p>${escapeHtml(summary)}</p>`,
      liveLink(`#/${id}/free-play`, 'Break it yourself in free play'),
      sheet ? sheetSection(id, sheet) : '',
      listSection(
        'The idea, in one run',
        captions.map(({ text }) => escapeHtml(text)),
        'ol',
      ),
      `<figure>${figure}<figcaption>The end of ${link(`#/${id}/first-visit`, 'that run')}.</figcaption></figure>`,
      `<h2>Algorithm</h2>${listing}<p>${link(`#/help/${id}`, 'Sources and departures from the paper')}</p>`,
      listSection(
        'Why each rule is needed',
        rules.map((rule) => ruleLink(id, rule)),
      ),
      listSection(
        'Stories',
        scenarios.map((story) => `${storyLink(id, story)}<br>${escapeHtml(story.summary)}`),
      ),
      listSection('Terms', sources.terms.filter((term) => term.protocol?.id === id).map(termLink)),
      chapterSection(sources, (story) => story.startsWith(`${id}/`)),
    ].join('\n'),
    navigation: `Protocols: ${links.join(' · ')}`,
  };
};

const storyPage = (
  protocol: ProtocolSource,
  story: CatalogueScenario,
  sources: PlainPageSources,
): PlainPage => {
  const { breaks, captions, id, rulesOff, summary } = story;
  const hash = `#/${protocol.id}/${id}`;
  const title = story.title.includes(protocol.title)
    ? story.title
    : `${protocol.title}: ${story.title}`;
  const rules = protocol.rules.filter((rule) => rulesOff.includes(rule.title));
  const terms = sources.terms.filter(({ example }) => example.storyHref === hash);
  const steps = captions.map(({ atMicros, text }) => {
    const seconds = atMicros / 1e6;
    return `${escapeHtml(text)} <small>${link(`${hash}?t=${seconds}`, `At\u00a0${seconds.toFixed(3)}\u00a0s`)}</small>`;
  });
  return {
    path: plainPaths.story(protocol.id, id),
    title,
    summary,
    main: [
      `<h1>${escapeHtml(title)}</h1><p>${escapeHtml(summary)}</p>`,
      liveLink(hash, 'Play this story'),
      // A still of every story would add megabytes to the site, so the picture is its embed.
      `<iframe src="/?embed${escapeHtml(hash)}" title="${escapeHtml(title)}" loading="lazy"></iframe>`,
      listSection(
        'Rules that are switched off',
        rules.map((rule) => `${ruleLink(protocol.id, rule)}. ${escapeHtml(rule.claim)}`),
      ),
      listSection('What happens', steps, 'ol'),
      listSection('Violated properties', breaks.map(escapeHtml)),
      listSection(
        'Terms',
        terms.map((term) => `${termLink(term)}. ${escapeHtml(term.definition)}`),
      ),
      chapterSection(sources, (each) => `#/${each}` === hash),
    ].join('\n'),
    navigation: storyNavigation(protocol),
  };
};

const renderRule = ({ id, scenarios }: ProtocolSource, rule: Rule): string => {
  const { citation, claim, title } = rule;
  const stories = scenarios.filter(({ rulesOff }) => rulesOff.includes(title));
  const links = [
    link(
      `#/${id}/free-play?line=${encodeURIComponent(rule.id)}`,
      'Open this rule in a running cluster',
    ),
    ...stories.map((story) => `Without it: ${storyLink(id, story)}`),
  ];
  return `<h2 id="${slugOf(rule.id)}">${escapeHtml(title)}</h2><p>${escapeHtml(claim)}</p>
<p><small>${links.join(' · ')}<br>${escapeHtml(`${citation.paper}, ${citation.section}`)}</small></p>`;
};

const rulesPage = (protocol: ProtocolSource): PlainPage => {
  const title = `${protocol.title}: why each rule is needed`;
  return {
    path: plainPaths.rules(protocol.id),
    title,
    summary: `The rules of ${protocol.title}, each with its reason and a run in which you can switch it off.`,
    main: `<h1>${escapeHtml(title)}</h1><p>${escapeHtml(protocol.summary)} ${link(plainPaths.protocol(protocol.id), 'Read the algorithm')}.</p>
${protocol.rules.map((rule) => renderRule(protocol, rule)).join('\n')}`,
    navigation: storyNavigation(protocol),
  };
};

/** Returns the pages of every protocol: its overview, its rules and each of its stories. */
export const protocolPages = (sources: PlainPageSources): readonly PlainPage[] =>
  sources.protocols.flatMap((protocol) => [
    overviewPage(protocol, sources),
    ...(protocol.rules.length > 0 ? [rulesPage(protocol)] : []),
    ...protocol.scenarios.map((story) => storyPage(protocol, story, sources)),
  ]);
