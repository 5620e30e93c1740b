import type { CatalogueProtocol, CatalogueScenario } from '../../../protocols/catalogue-entry.ts';
import { listedStories } from '../../../protocols/superseded-stories.ts';
import { pairAddress, preparedPairsOf } from '../../../scenario/prepared-pairs.ts';
import { systemNotesOf } from '../../../scenario/real-system-notes.ts';
import { REAL_SYSTEMS } from '../../../scenario/real-systems.ts';
import { realSystemAddress } from '../../../session/free-play/preset-address.ts';
import { INTRODUCTION_STORY_ID, storyAddress } from '../../../session/routing/page-links.ts';
import { orderStories } from '../../common/story-order.ts';

interface StoryGroup {
  readonly title: string;
  readonly cards: readonly {
    readonly href: string;
    readonly title: string;
    readonly summary: string;
    readonly scenario?: CatalogueScenario;
  }[];
}

const TITLES = {
  normal: 'How it works',
  faults: 'Under faults',
  violation: 'Where a property is violated',
  ruleOff: 'With a rule switched off',
} as const;

const groupOf = ({ breaks, rulesOff, thumbnail }: CatalogueScenario): keyof typeof TITLES => {
  if (rulesOff.length > 0) return 'ruleOff';
  if (breaks.length > 0) return 'violation';
  const { cutColumns = [], lifelines = [] } = thumbnail ?? {};
  const hasFaultyServer = lifelines
    .flat()
    .some(({ kind }) => kind === 'down' || kind === 'byzantine');
  return hasFaultyServer || cutColumns.length > 0 ? 'faults' : 'normal';
};

/** Groups a protocol's stories other than its introduction, and adds its pairs and the systems that it models. */
export const groupStories = ({ id, scenarios }: CatalogueProtocol): readonly StoryGroup[] =>
  [
    ...Object.entries(TITLES).map(([group, title]) => ({
      title,
      cards: orderStories(listedStories(id, scenarios))
        .filter((scenario) => scenario.id !== INTRODUCTION_STORY_ID && groupOf(scenario) === group)
        .map((scenario) => ({
          href: storyAddress(id, scenario.id),
          title: scenario.title,
          summary: scenario.summary,
          scenario,
        })),
    })),
    {
      title: 'Pairs',
      cards: preparedPairsOf(id).map((pair) => ({
        href: pairAddress(pair),
        title: pair.title,
        summary: pair.summary,
      })),
    },
    {
      title: 'Models of real systems',
      cards: REAL_SYSTEMS.filter(
        (system) => system.protocol === id && systemNotesOf(system).withdrawn === undefined,
      ).map((system) => ({
        href: realSystemAddress(system),
        title: system.name,
        summary: systemNotesOf(system).summary,
      })),
    },
  ].filter(({ cards }) => cards.length > 0);
