import { useCallback, useState } from 'react';
import { loadListing } from '../../../../kit/algorithm/parse.ts';
import { lossText } from '../../../../narration/text.ts';
import { sentMessage } from '../../../../session/history/message-table.ts';
import { fieldsOfMessage } from '../../../../session/messages/explain-message.ts';
import { useOwnSession } from '../../../../session/store.ts';
import { momentText, spanText, wordsOf } from '../../../../session/text/format.ts';
import { operationText } from '../../../../sim/clients/operation.ts';
import type { MessageId, OperationId } from '../../../../sim/data/identifiers.ts';
import { milliseconds } from '../../../../sim/data/time.ts';
import { crossesCut } from '../../../../sim/run/record.ts';
import type { Run } from '../../../../sim/run/run.ts';
import { Button } from '../../../../ui/Button.tsx';
import { NumberField } from '../../../../ui/NumberField.tsx';
import { useAsync } from '../../../common/use-async.ts';
import { useVisibleHistory } from '../../../common/use-history.ts';
import { Actions, Panel } from '../Panel.tsx';
import { Section } from '../Section.tsx';
import { Facts } from '../server/Facts.tsx';
import { FieldTree } from '../server/FieldTree.tsx';
import { fieldOf } from '../server/fields.ts';
import { EventLink } from './EventLink.tsx';
import styles from './MessageInspector.module.css';

interface MessageInspectorProps {
  readonly run: Run;
  readonly id: MessageId;
}

/** A message's delivery status, payload and available faults. */
export const MessageInspector = ({ run, id }: MessageInspectorProps) => {
  const history = useVisibleHistory(run);
  const { protocol } = run;
  const { value: listing } = useAsync(useCallback(() => loadListing(protocol), [protocol]));
  const inFlight = run.world.message(id);
  const row = history.messages.row(history.messages.rowOfId(id));
  const message = inFlight ?? (row === null ? null : sentMessage(run.records, row));
  if (message === null) {
    return (
      <Panel title={id} about="has not been sent in this run">
        {null}
      </Panel>
    );
  }
  const { from, to, sentAtMicros, operation, copy } = message;
  const { label, epoch } = run.protocol.describeMessage(message.message);
  const fields = fieldsOfMessage(run, listing ?? [], message);
  return (
    <Panel title={label} about={`${from} → ${to}`}>
      {inFlight && (
        <MessageActions
          key={id}
          id={id}
          isCut={crossesCut(run.world, { kind: 'deliverNow', message: id }, inFlight)}
        />
      )}
      <Section title="Delivery">
        <Facts
          facts={[
            { name: 'name', value: `${id}${copy > 0 ? ' (a duplicate)' : ''}` },
            { name: 'kind', value: wordsOf(message.message.type) },
            ...(epoch === null ? [] : [{ name: run.protocol.epochWord, value: `${epoch}` }]),
            {
              name: 'sent',
              value: <EventLink run={run} index={message.cause} text={momentText(sentAtMicros)} />,
            },
            arrivalFact(run, inFlight, row),
            ...(operation === null
              ? []
              : [{ name: 'operation', value: servedText(run, operation) }]),
          ]}
        />
      </Section>
      <Section title="Payload">
        <FieldTree
          fields={fields.map(({ name, source, value }) => ({ ...fieldOf(source, value), name }))}
        />
      </Section>
    </Panel>
  );
};

/** Describes the client operation that caused a message: `put x=6 (c2#3)`. */
const servedText = ({ operations }: Run, id: OperationId): string => {
  const served = operations.findLast((each) => each.id === id);
  return served === undefined ? id : `${operationText(served.operation)} (${id})`;
};

type Row = ReturnType<ReturnType<typeof useVisibleHistory>['messages']['row']>;

const arrivalFact = (run: Run, inFlight: ReturnType<Run['world']['message']>, row: Row) => {
  if (inFlight !== null) {
    const left = inFlight.arrivesAtMicros - run.nowMicros;
    return {
      name: 'arrives',
      value: left > 0 ? `${momentText(inFlight.arrivesAtMicros)}, in ${spanText(left)}` : 'now',
    };
  }
  const name = row?.fate === 'lost' ? 'lost' : 'arrived';
  if (row?.endEvent == null) return { name: 'arrives', value: 'unknown' };
  const record = run.records.at(row.endEvent);
  const reason =
    record?.kind === 'lost'
      ? `: ${lossText(record.reason)}`
      : record?.kind === 'intervention'
        ? ': it was dropped'
        : '';
  const ahead = row.endEvent >= run.eventCount ? ' (ahead)' : '';
  return {
    name,
    value: (
      <EventLink
        run={run}
        index={row.endEvent}
        text={`${momentText(row.endMicros)}${reason}${ahead}`}
      />
    ),
  };
};

const MessageActions = ({ id, isCut }: { readonly id: MessageId; readonly isCut: boolean }) => {
  const session = useOwnSession();
  const [delay, setDelay] = useState(50);
  return (
    <Actions label={`Actions for ${id}`}>
      <Button onClick={() => session.intervene({ kind: 'drop', message: id })}>Drop</Button>
      {!isCut && (
        <>
          <Button onClick={() => session.intervene({ kind: 'duplicate', message: id })}>
            Duplicate
          </Button>
          <Button onClick={() => session.intervene({ kind: 'deliverNow', message: id })}>
            Deliver now
          </Button>
        </>
      )}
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
    </Actions>
  );
};
