import { type FormEvent, type RefObject, useRef, useState } from 'react';
import { nextDefaultRead } from '../../../narration/cluster.ts';
import { sendOperation } from '../../../session/actions/commands.ts';
import { defaultWrite } from '../../../session/actions/default-request.ts';
import { defaultServerText, routeRequest } from '../../../session/actions/request-routing.ts';
import { type OperationDraft, useContextSession, useSession } from '../../../session/store.ts';
import type { Run } from '../../../sim/run/run.ts';
import { Button } from '../../../ui/Button.tsx';
import { Dialog } from '../../../ui/Dialog.tsx';
import { Field } from '../../../ui/Field.tsx';
import { Select } from '../../../ui/Select.tsx';
import {
  carriesKey,
  carriesValue,
  type FormOperationKind,
  keyLabel,
  type OperationForm,
  operationChoicesFor,
  operationFormOf,
  parseOperationForm,
  valueLabel,
  withOperationKind,
} from '../../run/interventions/operation-form.ts';
import styles from './OperationDialog.module.css';

/**
 * The value of the client and server fields that means "choose automatically": an idle client, and the leader or the
 * client's preferred server.
 */
const ANYONE = '';

const nodesOf = (run: Run, kind: 'server' | 'client'): readonly string[] =>
  run.world.nodeIds.filter((id) => run.world.node(id).kind === kind);

const choice = (value: string) => ({ value, label: value });

interface TextFieldProps {
  readonly label: string;
  readonly explanation?: string;
  readonly value: string;
  readonly field?: RefObject<HTMLInputElement | null>;
  readonly onChange: (value: string) => void;
}

const TextField = ({ label, explanation, value, field, onChange }: TextFieldProps) => (
  <Field label={label} {...(explanation === undefined ? {} : { explanation })}>
    <input
      className={styles['text']}
      aria-label={label}
      value={value}
      ref={field}
      onFocus={(event) => event.target.select()}
      onChange={(event) => onChange(event.target.value)}
    />
  </Field>
);

const DraftDialog = ({ run, draft }: { readonly run: Run; readonly draft: OperationDraft }) => {
  const session = useContextSession();
  const kinds = operationChoicesFor(draft.kind, run.protocol.operations);
  const [form, setForm] = useState<OperationForm>(() =>
    operationFormOf(
      draft.operation ?? (draft.kind === 'write' ? defaultWrite(run) : nextDefaultRead(run)),
    ),
  );
  const [client, setClient] = useState(draft.asked.client ?? ANYONE);
  const [to, setTo] = useState(draft.asked.server ?? ANYONE);
  const key = useRef<HTMLInputElement>(null);
  const [wrong, setWrong] = useState<string | null>(null);
  const refused = useSession((state) =>
    state.actionError?.place === 'operation' ? state.actionError.text : null,
  );
  const asked = {
    client: client === ANYONE ? null : client,
    server: to === ANYONE ? null : to,
  };
  // Why the request cannot be sent now, or null. It is recomputed on every update, because the run may continue while
  // the form is open and change which clients are idle and which links are cut.
  const obstacle = useSession(({ revision: _revision }) => {
    const asking = routeRequest(run, asked, form.kind);
    return asking.kind === 'nobody' ? asking.why : null;
  });
  const problem = wrong ?? obstacle ?? refused;
  const change = (changes: Partial<OperationForm>): void => {
    setWrong(null);
    setForm({ ...form, ...changes });
  };
  const submit = (event: FormEvent): void => {
    event.preventDefault();
    const operation = parseOperationForm(form);
    if ('wrong' in operation) {
      setWrong(operation.wrong);
      return;
    }
    if (sendOperation(run, operation, asked, 'operation', session)) session.closeDraft();
  };
  return (
    <Dialog
      narrow
      initialFocus={key}
      title={draft.title ?? (draft.kind === 'write' ? 'Write' : 'Read')}
      onClose={session.closeDraft}
    >
      <form className={styles['form']} onSubmit={submit}>
        {kinds.length > 1 && (
          <Field label="Operation">
            <Select
              label="Operation"
              choices={kinds}
              value={form.kind}
              onChange={(kind) => {
                const chosen: FormOperationKind | undefined = kinds.find(
                  ({ value }) => value === kind,
                )?.value;
                if (chosen !== undefined) change(withOperationKind(form, chosen));
              }}
            />
          </Field>
        )}
        {carriesKey(form.kind) && (
          <TextField
            field={key}
            label={keyLabel(form.kind)}
            value={form.key}
            onChange={(typed) => change({ key: typed })}
          />
        )}
        {form.kind === 'sample' && (
          <Field label="Value source">
            <Select
              label="Value source"
              choices={[
                { value: 'random', label: 'a random number' },
                { value: 'now', label: 'the server’s clock' },
              ]}
              value={form.source}
              onChange={(source) => change({ source: source === 'now' ? 'now' : 'random' })}
            />
          </Field>
        )}
        {form.kind === 'cas' && (
          <TextField
            label="Expected value"
            explanation="Leave empty to require that the key is absent."
            value={form.expected}
            onChange={(expected) => change({ expected })}
          />
        )}
        {carriesValue(form.kind) && (
          <TextField
            {...(carriesKey(form.kind) ? {} : { field: key })}
            label={valueLabel(form.kind)}
            {...(form.kind === 'transaction'
              ? { explanation: 'The writes commit atomically.' }
              : {})}
            value={form.value}
            onChange={(value) => change({ value })}
          />
        )}
        <Field label="From client">
          <Select
            label="From client"
            choices={[
              { value: ANYONE, label: 'any idle client' },
              ...nodesOf(run, 'client').map(choice),
            ]}
            value={client}
            onChange={setClient}
          />
        </Field>
        <Field label="To node">
          <Select
            label="To node"
            choices={[
              {
                value: ANYONE,
                label:
                  client === ANYONE
                    ? defaultServerText(run, form.kind)
                    : 'the client’s preferred server',
              },
              ...nodesOf(run, 'server').map(choice),
            ]}
            value={to}
            onChange={setTo}
          />
        </Field>
        <div className={styles['foot']}>
          {problem !== null && <p className={styles['wrong']}>{problem}</p>}
          <Button large onClick={session.closeDraft}>
            Cancel
          </Button>
          <Button large variant="accent" type="submit">
            Send
          </Button>
        </div>
      </form>
    </Dialog>
  );
};

/** The dialog that sends a client operation. */
const OperationDialog = () => {
  const run = useSession((state) => state.run);
  const draft = useSession((state) => state.draft);
  return run === null || draft === null ? null : <DraftDialog run={run} draft={draft} />;
};

export default OperationDialog;
