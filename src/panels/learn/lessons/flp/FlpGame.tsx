import { useRef } from 'react';
import {
  adversaryMove,
  explainMark,
  type FlpDelivery,
  type FlpGamePosition,
  GOAL_ROUNDS,
  MAX_SEARCH_STATES,
  type ServerView,
  type ValencyVerdict,
} from '../../../../course/lessons/flp/position.ts';
import { Button } from '../../../../ui/Button.tsx';
import { Status } from '../../../../ui/Status.tsx';
import layout from '../Layout.module.css';
import { WatchStoryButton } from '../WatchStoryButton.tsx';
import styles from './FlpGame.module.css';
import { useFlpGame } from './use-flp-game.ts';

type Game = ReturnType<typeof useFlpGame>;

const MarkLabel = ({ mark }: { readonly mark: ValencyVerdict }) => (
  <b className={styles['mark']} data-mark={mark}>
    {mark}
  </b>
);

const Inbox = ({ server, game }: { readonly server: ServerView; readonly game: Game }) => {
  const inbox = useRef<HTMLFieldSetElement>(null);
  const deliveries = game.position?.deliveries.filter(({ to }) => to === server.id) ?? [];
  const deliver = (id: string): void => {
    // Moves the focus to the inbox, because the clicked message's button is about to be removed.
    inbox.current?.focus({ preventScroll: true });
    game.deliver(id);
  };
  return (
    <fieldset
      ref={inbox}
      className={styles['inbox']}
      tabIndex={-1}
      aria-label={`Messages to ${server.id}`}
    >
      <p className={styles['node']}>
        <b>{server.id}</b> {server.value}
      </p>
      <p>
        <b>{server.activity}</b>
        {server.votes.length > 0 && (
          <span className={styles['votes']}>Has {server.votes.join(', ')}</span>
        )}
      </p>
      {deliveries.map(({ id, from, label, round, isEarly, mark }) => (
        <button
          key={id}
          type="button"
          className={styles['message']}
          data-early={isEarly}
          aria-disabled={game.isSearching}
          aria-busy={game.isSearching}
          onClick={() => deliver(id)}
        >
          <span>
            <b>{label}</b>{' '}
            <small>
              from {from}, round&nbsp;{round}
              {isEarly && ', early'}
            </small>
          </span>{' '}
          {game.showsMarks && <MarkLabel mark={mark} />}
        </button>
      ))}
    </fieldset>
  );
};

const Controls = ({
  game,
  position,
}: {
  readonly game: Game;
  readonly position: FlpGamePosition;
}) => {
  const delivering = (move: FlpDelivery | undefined) => ({
    disabled: move === undefined,
    'aria-disabled': game.isSearching,
    'aria-busy': game.isSearching,
    onClick: () => move && game.deliver(move.id),
  });
  return (
    <div className={layout['row']}>
      <Button large disabled={!game.canUndo} onClick={game.undo}>
        Undo
      </Button>
      <Button large disabled={!game.canUndo} onClick={game.restart}>
        Restart
      </Button>
      <Button large {...delivering(position.deliveries[0])}>
        Deliver oldest
      </Button>
      <Button large {...delivering(adversaryMove(position))}>
        Move for me
      </Button>
      <label>
        <input
          type="checkbox"
          checked={game.showsMarks}
          onChange={({ target }) => game.showMarks(target.checked)}
        />{' '}
        Mark moves
      </label>
    </div>
  );
};

/**
 * The FLP game. The student chooses the order in which a deterministic consensus protocol's messages are delivered, and
 * the model checker labels each move as bivalent, 0-valent, 1-valent or unknown.
 */
export const FlpGame = () => {
  const game = useFlpGame();
  const { position, error } = game;
  if (error) return <p role="alert">{error}</p>;
  if (!position) return <p className={styles['board']}>Starting the model checker…</p>;
  return (
    <>
      <Controls game={game} position={position} />
      <Status className={styles['status']}>
        <MarkLabel mark={position.mark} /> {explainMark(position)}
        <span className={layout['note']}>{position.narration}</span>
      </Status>
      <div className={styles['board']} aria-busy={game.isSearching}>
        {position.servers.map((server) => (
          <Inbox key={server.id} server={server} game={game} />
        ))}
      </div>
      <progress aria-label="Rounds completed" value={position.rounds} max={GOAL_ROUNDS} />
      <p className={layout['note']}>
        Rounds completed: {position.rounds} (goal: {GOAL_ROUNDS}). Messages delivered:{' '}
        {position.delivered}.
      </p>
      <div className={layout['row']}>
        <WatchStoryButton story={position.story} label="Watch your run" />
        {position.witnesses.map(({ decision, story }) => (
          <WatchStoryButton
            key={decision}
            story={story}
            atMicros={position.atMicros}
            label={`Watch it decide ${decision}`}
          />
        ))}
      </div>
      <p className={layout['note']}>
        A bivalent mark needs a run to each decision. A 0-valent or 1-valent mark needs a complete
        search of all delivery orders up to the first decision. A search that reaches{' '}
        {MAX_SEARCH_STATES.toLocaleString('en-GB')} configurations is marked unknown.
      </p>
    </>
  );
};
