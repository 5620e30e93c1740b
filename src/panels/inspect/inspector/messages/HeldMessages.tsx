import { formatCount } from '../../../../kit/presentation/words.ts';
import { useContextSession } from '../../../../session/store.ts';
import { messageIdOf } from '../../../../sim/run/record.ts';
import type { Run } from '../../../../sim/run/run.ts';
import { Button } from '../../../../ui/Button.tsx';
import { SentenceWithValues } from '../../../common/SentenceWithValues.tsx';
import { InspectorSection } from '../InspectorSection.tsx';
import styles from './HeldMessages.module.css';

/** The most held messages that are listed. Further messages appear as these are delivered. */
const MAX_SHOWN = 40;

/** The held messages, each with a button that delivers it. */
export const HeldMessages = ({ run: { protocol, world } }: { readonly run: Run }) => {
  const session = useContextSession();
  if (!world.isHolding) return null;
  const held = world.messages().filter(({ diesAtMicros }) => diesAtMicros === null);
  return (
    <InspectorSection
      title="Held messages: select one to deliver it"
      aside={formatCount(held.length, 'message')}
    >
      {held.length === 0 && (
        <p className={styles['none']}>No messages are in flight. Step forward to continue.</p>
      )}
      <ul className={styles['messages']}>
        {held.slice(0, MAX_SHOWN).map((message) => {
          const id = messageIdOf(message);
          return (
            <li key={id}>
              <Button
                className={styles['message'] ?? ''}
                onClick={() => session.intervene({ kind: 'deliverNow', message: id })}
                onPointerEnter={() => session.setHover({ kind: 'message', id })}
                onPointerLeave={() => session.setHover(null)}
              >
                <b>
                  {message.from} → {message.to}
                </b>
                <span>
                  <SentenceWithValues text={protocol.describeMessage(message.message).label} />
                </span>
              </Button>
            </li>
          );
        })}
      </ul>
    </InspectorSection>
  );
};
