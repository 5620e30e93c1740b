import { Fragment } from 'react';
import type { CatalogueProtocol } from '../../../protocols/catalogue-entry.ts';
import styles from '../library/Cards.module.css';
import { ScenarioCard } from '../library/ScenarioCard.tsx';
import { groupStories } from './story-groups.ts';

export interface ProtocolProps {
  readonly protocol: CatalogueProtocol;
  /** The address of the story that is open. */
  readonly currentHref?: string | undefined;
  /** Called before a link opens in this tab. */
  readonly onFollow?: (() => void) | undefined;
}

/** A protocol's further stories, in groups. */
export const ProtocolStoryGroups = ({ currentHref, onFollow, protocol }: ProtocolProps) => (
  <section className={styles['entry']} aria-label={`Stories of ${protocol.title}`}>
    {groupStories(protocol).map(({ cards, title }) => (
      <Fragment key={title}>
        <h3 className={styles['group']}>{title}</h3>
        <ul className={styles['scenarios']}>
          {cards.map((card) => (
            <li key={card.href} className={styles['scenario']}>
              <ScenarioCard {...card} isCurrent={card.href === currentHref} onFollow={onFollow} />
            </li>
          ))}
        </ul>
      </Fragment>
    ))}
  </section>
);
