import { memo, type ReactNode, useState } from 'react';
import { formatCount } from '../../../kit/presentation/words.ts';
import {
  FREE_PLAY,
  FREE_PLAY_SUMMARY,
  FREE_PLAY_TITLE,
  isFreePlay,
} from '../../../protocols/free-play.ts';
import { listedStories } from '../../../protocols/superseded-stories.ts';
import { rolePlayAddress } from '../../../scenario/links/role-play-address.ts';
import { pairAddress, preparedPairsOf } from '../../../scenario/prepared-pairs.ts';
import { byHandUnavailableReason } from '../../../session/by-hand/mode.ts';
import { withByHandCommands } from '../../../session/by-hand/toggle.ts';
import { restartWithNextSeed } from '../../../session/free-play/actions.ts';
import { hasRolePlayLink } from '../../../session/role-play/offer.ts';
import { storyAddress } from '../../../session/routing/page-links.ts';
import { pageSession, useContextSession, useSession } from '../../../session/store.ts';
import type { Run } from '../../../sim/run/run.ts';
import { findStory } from '../../../sim/scenario/origin.ts';
import { isPlaced } from '../../../sim/scenario/regions.ts';
import { standalone } from '../../../standalone/page.ts';
import { Button } from '../../../ui/Button.tsx';
import { orderStories } from '../../common/story-order.ts';
import styles from './FreePlay.module.css';
import { ShortStoryList } from './ShortStoryList.tsx';
import { StoryLink } from './StoryLink.tsx';

type TryThisMenuProps = Pick<Run, 'protocol' | 'scenario'>;

/**
 * The collapsible list of a protocol's stories. Its entries are rendered only while it is open, because reading a
 * story's title parses the story. It starts closed in free play without regions.
 */
const LongerStories = ({
  protocol,
  scenario,
  questions,
}: TryThisMenuProps & { readonly questions: readonly ReactNode[] }) => {
  const [isOpen, setOpen] = useState(!isFreePlay(scenario) || isPlaced(scenario));
  const stories = orderStories(listedStories(protocol.id, protocol.scenarios));
  if (stories.length === 0) return null;
  return (
    <details
      className={styles['stories']}
      open={isOpen}
      onToggle={({ currentTarget }) => setOpen(currentTarget.open)}
    >
      <summary>{`${questions.length > 0 ? `${formatCount(questions.length, 'more question')}, and ` : ''}${formatCount(stories.length, 'longer story', 'longer stories')}`}</summary>
      {isOpen && questions}
      {isOpen &&
        stories.map(({ id, summary, scenario: { title = id } }) => (
          <StoryLink
            key={id}
            href={storyAddress(protocol.id, id)}
            title={title}
            summary={summary}
            isCurrent={id === findStory(stories, scenario)?.id}
          />
        ))}
    </details>
  );
};

const ByHandEntry = () => {
  const session = useContextSession();
  const isOn = useSession(({ run }) => run?.world.isByHand === true);
  const reason = useSession((state) => byHandUnavailableReason(session.limits, state));
  return (
    <button
      type="button"
      className={styles['experiment']}
      aria-current={isOn}
      disabled={reason !== null}
      onClick={() => withByHandCommands(session, ({ enterByHandMode }) => enterByHandMode(session))}
    >
      <b>By hand</b>{' '}
      <span>
        {reason ? `Not here, because ${reason}.` : 'Stop time, and deliver one message at a time.'}
      </span>
    </button>
  );
};

/** The Try this tab, which lists a protocol's experiments and then its stories. */
export const TryThisMenu = memo(
  ({ courseEntry, protocol, scenario }: TryThisMenuProps & { readonly courseEntry: ReactNode }) => {
    const session = useContextSession();
    // Only the simulator's own page gets links. In a lab, a chapter or a pair, following one would leave that page.
    const hasLinks = useSession(({ route }) => route.kind === 'run') && session === pageSession;
    const pairs = (hasLinks && !standalone ? preparedPairsOf(protocol.id) : []).map((pair) => (
      <StoryLink key={pair.id} href={pairAddress(pair)} title={pair.title} summary={pair.summary} />
    ));
    // True for the home page's protocol, which lists "Design a system" and "Write your own". Its prepared pairs move to
    // the collapsed section, which keeps the list short; the home page's tour ends on a pair anyway.
    const offersDesign = hasLinks && !standalone && protocol.freePlay?.hasTour === true;
    return (
      <section className={styles['panel']} aria-label="Try this">
        {offersDesign && isFreePlay(scenario) && courseEntry}
        {standalone?.run && hasLinks && (
          <StoryLink
            href="#/"
            title={standalone.title}
            summary="The run that this file opens with."
          />
        )}
        {!isFreePlay(scenario) && (
          <StoryLink
            href={storyAddress(protocol.id, FREE_PLAY)}
            title={FREE_PLAY_TITLE}
            summary={FREE_PLAY_SUMMARY}
          />
        )}
        <ShortStoryList
          protocol={protocol}
          scenario={scenario}
          ownWays={
            <>
              <ByHandEntry />
              {hasLinks && hasRolePlayLink(protocol.id) && (
                <StoryLink
                  href={rolePlayAddress(protocol.id)}
                  title="Be a server"
                  summary="Can you decide with only what it knows?"
                />
              )}
            </>
          }
          fold={
            hasLinks
              ? (questions) => (
                  <>
                    {offersDesign ? (
                      <>
                        <StoryLink
                          href="#/design/blog"
                          title="Design a system"
                          summary="Can your design survive the failures that Quorate tries?"
                        />
                        <StoryLink
                          href="#/write"
                          title="Write your own"
                          summary="Type a state machine, break it and send the link."
                        />
                      </>
                    ) : (
                      pairs
                    )}
                    <LongerStories
                      protocol={protocol}
                      scenario={scenario}
                      questions={offersDesign ? [...pairs, ...questions] : questions}
                    />
                  </>
                )
              : undefined
          }
        />
        <p className={styles['hint']}>
          Or break it yourself: click a server, or drag across the links.
        </p>
        {isFreePlay(scenario) && protocol.freePlay?.decidesOnce && (
          <div className={styles['controls']}>
            <Button onClick={() => restartWithNextSeed(session)}>New decision</Button>
          </div>
        )}
      </section>
    );
  },
);
