import { useEffect, useMemo, useState } from 'react';
import type { Listing } from '../../kit/algorithm/listing.ts';
import { loadListing } from '../../kit/algorithm/parse.ts';
import { formatCount, formatTime } from '../../kit/presentation/words.ts';
import { explainMessage, type MessageCardField } from '../../session/messages/explain-message.ts';
import { messageActions } from '../../session/messages/message-actions.ts';
import { showPseudocodeLine } from '../../session/page/side-view.ts';
import { pageSession, useContextSession, useSession } from '../../session/store.ts';
import { useIsQuestionOpen } from '../../session/story/use-is-question-open.ts';
import type { Protocol } from '../../sim/protocol/protocol.ts';
import type { MessageInFlight } from '../../sim/run/record.ts';
import { Button } from '../../ui/Button.tsx';
import { StageSentence } from '../description/StageSentence.tsx';
import { useVoteRefusalText } from '../votes/use-vote-refusal-text.ts';
import styles from './MessageCard.module.css';

/**
 * Returns the protocol's pseudocode listing, or undefined while it loads. If loading fails, the listing is empty: the
 * message's card works without one, and the Algorithm view reports the failure.
 */
const useListing = (protocol: Protocol): Listing | undefined => {
  const [loaded, setLoaded] = useState<readonly [Protocol, Listing]>();
  useEffect(() => {
    void loadListing(protocol)
      .catch(() => null)
      .then((listing) => setLoaded([protocol, listing ?? []]));
  }, [protocol]);
  return loaded?.[0] === protocol ? loaded[1] : undefined;
};

const Fields = ({ fields }: { readonly fields: readonly MessageCardField[] }) => (
  <dl className={styles['fields']} translate="no">
    {fields.map(({ gloss, name, text }) => (
      <div key={name}>
        <dt>{gloss ? `${name} (${gloss})` : name}</dt>
        <dd>{text}</dd>
      </div>
    ))}
  </dl>
);

interface MessageDetailsProps {
  readonly protocol: Protocol;
  readonly message: MessageInFlight;
}

/**
 * Shows a message's fields, what its receiver will do, the pseudocode that handles it, and buttons for the actions on
 * it.
 */
export const MessageDetails = ({ message, protocol }: MessageDetailsProps) => {
  const session = useContextSession();
  const run = useSession((state) => state.run);
  const scenario = useSession((state) => state.run?.scenario);
  const isAsking = useIsQuestionOpen();
  const listing = useListing(protocol);
  const refusal = useVoteRefusalText(message);
  // biome-ignore lint/correctness/useExhaustiveDependencies: the run changes in place, with every action and question
  const explanation = useMemo(
    () => run && listing && explainMessage(run, listing, message),
    [run, scenario, isAsking, listing, message],
  );
  const { fields = [], handler, reaction } = explanation ?? {};
  const folded = fields.filter(({ isFolded }) => isFolded);
  return (
    <>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a part that scrolls must be reachable by keyboard */}
      <div className={styles['body']} tabIndex={0}>
        {refusal && (
          <p data-refusal>
            <StageSentence text={refusal} />
          </p>
        )}
        <Fields fields={fields.filter(({ isFolded }) => !isFolded)} />
        {folded.length > 0 && (
          <details className={styles['folded']}>
            <summary>{formatCount(folded.length, 'more field')}</summary>
            <Fields fields={folded} />
          </details>
        )}
        <p className={styles['when']}>When it arrives, at {formatTime(message.arrivesAtMicros)}</p>
        <p data-spoken>
          <StageSentence text={reaction ?? ''} />
        </p>
        {handler && (
          <p className={styles['handler']}>
            <code translate="no">{handler.text}</code>
            {session === pageSession && (
              <Button variant="link" onClick={() => showPseudocodeLine(handler.id)}>
                Show in Algorithm
              </Button>
            )}
          </p>
        )}
      </div>
      {explanation && (
        <div className={styles['actions']}>
          {messageActions(session, message).map(({ label, perform, shortcut }) => (
            <Button
              key={label}
              shortcut={shortcut}
              tip={shortcut && label}
              onClick={() => perform(session)}
            >
              {label}
            </Button>
          ))}
        </div>
      )}
    </>
  );
};
