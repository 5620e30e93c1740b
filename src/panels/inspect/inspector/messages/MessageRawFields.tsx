import { useState } from 'react';
import { fieldsOfMessage } from '../../../../session/messages/explain-message.ts';
import { useContextSession } from '../../../../session/store.ts';
import { formatTime, wordsOf } from '../../../../session/text/format.ts';
import { operationText } from '../../../../sim/clients/operation.ts';
import type { MessageId, OperationId } from '../../../../sim/data/identifiers.ts';
import { milliseconds } from '../../../../sim/data/time.ts';
import { type MessageInFlight, messageIdOf } from '../../../../sim/run/record.ts';
import type { Run } from '../../../../sim/run/run.ts';
import { Button } from '../../../../ui/Button.tsx';
import { NumberField } from '../../../../ui/NumberField.tsx';
import { InspectorSection } from '../InspectorSection.tsx';
import type { InspectorPanelProps } from '../panel-props.ts';
import { FieldTree } from '../server/FieldTree.tsx';
import { toDataField } from '../server/fields.ts';
import { NameValueList } from '../server/NameValueList.tsx';
import { EventLink } from './EventLink.tsx';
import styles from './MessageRawFields.module.css';

/**
 * The "All fields" page of a message's panel. It shows the ID by which scripts refer to the message, its delivery
 * details and its whole payload.
 */
export const MessageRawFields = ({
  run,
  listing,
  message,
}: InspectorPanelProps & { readonly message: MessageInFlight }) => {
  const id = messageIdOf(message);
  const { sentAtMicros, operation, copy } = message;
  const { epoch } = run.protocol.describeMessage(message.message);
  const fields = fieldsOfMessage(run, listing, message);
  return (
    <>
      <InspectorSection title="Delivery">
        <NameValueList
          facts={[
            { name: 'name', value: `${id}${copy > 0 ? ' (a duplicate)' : ''}` },
            { name: 'kind', value: wordsOf(message.message.type) },
            ...(epoch === null ? [] : [{ name: run.protocol.epochWord, value: `${epoch}` }]),
            {
              name: 'sent',
              value: <EventLink run={run} index={message.cause} text={formatTime(sentAtMicros)} />,
            },
            ...(operation === null
              ? []
              : [{ name: 'operation', value: servedText(run, operation) }]),
          ]}
        />
      </InspectorSection>
      <InspectorSection title="Payload">
        <FieldTree
          fields={fields.map(({ name, source, value }) => ({
            ...toDataField(source, value),
            name,
          }))}
        />
      </InspectorSection>
    </>
  );
};

/** Describes the client operation that caused a message: `put x=6 (c2#3)`. */
const servedText = ({ operations }: Run, id: OperationId): string => {
  const served = operations.findLast((each) => each.id === id);
  return served === undefined ? id : `${operationText(served.operation)} (${id})`;
};

/** A form that delays a message in flight by a number of milliseconds that the user enters. */
export const DelayForm = ({ id }: { readonly id: MessageId }) => {
  const session = useContextSession();
  const [delay, setDelay] = useState(50);
  return (
    <span className={styles['delay']}>
      <NumberField
        label="Delay"
        unit="ms"
        minimum={1}
        maximum={60_000}
        step={10}
        value={delay}
        onChange={setDelay}
      />
      <Button
        onClick={() =>
          session.intervene({ kind: 'delay', message: id, byMicros: milliseconds(delay) })
        }
      >
        Delay
      </Button>
    </span>
  );
};
