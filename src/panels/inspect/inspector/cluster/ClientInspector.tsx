import { formatCount, outcomeText, resultText } from '../../../../kit/presentation/words.ts';
import { servesReads } from '../../../../session/actions/node-actions.ts';
import { isIsolated, isolate, rejoin } from '../../../../session/network/isolate.ts';
import { useOwnSession } from '../../../../session/store.ts';
import { momentText, spanText } from '../../../../session/text/format.ts';
import {
  describeClient,
  describeTarget,
  type OpenOperation,
} from '../../../../sim/clients/client.ts';
import { formatFailureReason } from '../../../../sim/clients/failure-reason.ts';
import { type OperationRecord, operationText } from '../../../../sim/clients/operation.ts';
import { operationsAfter } from '../../../../sim/clients/operations-log.ts';
import type { NodeView } from '../../../../sim/protocol/world-view.ts';
import type { Run } from '../../../../sim/run/run.ts';
import { Button } from '../../../../ui/Button.tsx';
import { Actions, Panel } from '../Panel.tsx';
import { Section } from '../Section.tsx';
import { Facts } from '../server/Facts.tsx';
import { formatData } from '../server/format-data.ts';
import { Timers } from '../server/Timers.tsx';
import { WhyNot } from '../server/WhyNot.tsx';
import styles from './ClientInspector.module.css';

interface ClientInspectorProps {
  readonly run: Run;
  readonly node: NodeView;
}

const MAX_OPERATIONS = 30;

/** A client's pending request and operation history. */
export const ClientInspector = ({ run, node }: ClientInspectorProps) => {
  const session = useOwnSession();
  const { world, eventCount, nowMicros } = run;
  const { answersNeeded, open, queue, believes, backingOff, tokens } = describeClient(node.state);
  const own = operationsAfter(run.operations, eventCount).filter(
    ({ client }) => client === node.id,
  );
  const waiting = own.find(({ outcome }) => outcome === 'open');
  const waited = waiting ? spanText(nowMicros - waiting.invokedAtMicros) : null;
  const about =
    open === null
      ? 'is idle'
      : `has waited ${waited === null ? '' : `${waited} `}for ${describeTarget(open)}`;
  const isAlone = isIsolated(world, node.id);
  return (
    <Panel title={node.id} about={about}>
      <Actions label={`Actions for ${node.id}`}>
        <Button
          shortcut="Shift+W"
          tip="Send a write from this client"
          onClick={() => session.draft('write', { client: node.id, server: null })}
        >
          Write…
        </Button>
        {servesReads(run.protocol) && (
          <Button
            shortcut="Shift+R"
            tip="Send a read from this client"
            onClick={() => session.draft('read', { client: node.id, server: null })}
          >
            Read…
          </Button>
        )}
        <Button
          shortcut="I"
          tip={isAlone ? 'Heal all its links' : 'Cut all its links'}
          onClick={() => (isAlone ? rejoin : isolate)(node.id, session)}
        >
          {isAlone ? 'Rejoin' : 'Isolate'}
        </Button>
      </Actions>
      <WhyNot run={run} id={node.id} />
      <Section title="Current request">
        <Facts
          facts={[
            { name: 'operation', value: open === null ? 'none' : operationText(open.operation) },
            ...(open === null
              ? []
              : [
                  {
                    name: 'sent to',
                    value: backingOff ? 'none (leader unknown)' : describeTarget(open),
                  },
                  { name: 'attempts', value: `${open.attempts}` },
                  ...(answersNeeded === 1 ? [] : [{ name: 'replies', value: answersText(open) }]),
                ]),
            ...(answersNeeded === 1
              ? []
              : [{ name: 'needs', value: `${answersNeeded} matching replies` }]),
            { name: 'preferred server', value: believes },
            ...Object.entries(tokens).map(([key, token]) => ({
              name: key === '' ? 'context' : `context for ${key}`,
              value: formatData(token),
            })),
            ...(queue.length === 0
              ? []
              : [
                  {
                    name: 'queued',
                    value: queue.map(({ operation }) => operationText(operation)).join(', '),
                  },
                ]),
          ]}
        />
      </Section>
      <Section title="History" aside={formatCount(own.length, 'operation')}>
        {own.length === 0 ? (
          <p className={styles['note']}>No operations yet.</p>
        ) : (
          <ol className={styles['operations']}>
            {own
              .slice(-MAX_OPERATIONS)
              .reverse()
              .map((operation) => (
                <OperationLine key={operation.id} operation={operation} />
              ))}
          </ol>
        )}
      </Section>
      <Timers node={node} epoch={null} />
    </Panel>
  );
};

/** `n2: done, n3: failed`. */
const answersText = ({ answers }: OpenOperation): string =>
  answers.map(({ from, outcome }) => `${from}: ${outcomeText(outcome)}`).join(', ') ||
  'nothing yet';

const OperationLine = ({ operation }: { readonly operation: OperationRecord }) => {
  const session = useOwnSession();
  const { invokedAtMicros, completedAtMicros, invokedByEvent, completedByEvent } = operation;
  const index = completedByEvent ?? invokedByEvent;
  const taken = completedAtMicros === null ? '' : spanText(completedAtMicros - invokedAtMicros);
  return (
    <li>
      <button
        type="button"
        className={styles['operation']}
        onClick={() => session.select({ kind: 'event', index })}
      >
        <time translate="no" className={styles['time']}>
          {momentText(invokedAtMicros)}
        </time>
        <span className={styles['what']} translate="no">
          {operationText(operation.operation)}
        </span>
        <span className={styles[operation.outcome]}>{outcomeWords(operation)}</span>
        <span className={styles['taken']}>{taken}</span>
      </button>
    </li>
  );
};

const outcomeWords = ({ outcome, result, reason }: OperationRecord): string => {
  switch (outcome) {
    case 'ok':
      return result === null ? 'done' : resultText(result);
    case 'fail':
      return `failed${reason === null ? '' : `: ${formatFailureReason(reason)}`}`;
    case 'unknown':
      return 'unknown';
    case 'open':
      return 'waits';
  }
};
