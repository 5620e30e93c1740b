import { type FormEvent, useId, useRef, useState } from 'react';
import { flushSync } from 'react-dom';
import { pageLayoutActions } from '../../../session/page/layout.ts';
import { restartWithSetupChange } from '../../../session/setup/apply-setup.ts';
import { saveDraft, useDraft } from '../../../session/storage/drafts.ts';
import { pageSession, useSession } from '../../../session/store.ts';
import { hashOf } from '../../../sim/run/fingerprint.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { Button } from '../../../ui/Button.tsx';
import { Dialog } from '../../../ui/Dialog.tsx';
import { Field } from '../../../ui/Field.tsx';
import { NumberField } from '../../../ui/NumberField.tsx';
import { Status } from '../../../ui/Status.tsx';
import styles from './InitialState.module.css';
import { InitialStateRow } from './InitialStateRow.tsx';
import {
  initialStateFormValuesOf,
  type ProtocolWithStateForm,
  parseInitialStateForm,
  serversWithFormRowOf,
} from './state-form.ts';

interface StateFormProps {
  readonly protocol: ProtocolWithStateForm;
  readonly scenario: Scenario;
  /** Returns to the settings. */
  readonly onClose: () => void;
}

const StateForm = ({ protocol, scenario, onClose }: StateFormProps) => {
  const formId = useId();
  const firstField = useRef<HTMLElement | null>(null);
  // The draft stores only the user's changes, so its key includes a hash of the initial state that they were made to.
  const draft = `state.${protocol.id}.${hashOf(JSON.stringify([scenario.nodes, scenario.disks]))}`;
  const edits = useDraft(draft) ?? {};
  const [showsErrors, setShowsErrors] = useState(false);
  const refused = useSession(({ actionError }) =>
    actionError?.place === 'settings' ? actionError.text : null,
  );
  const { fields } = protocol.diskForm;
  const nodes = Number(edits['nodes'] ?? scenario.nodes);
  const servers = serversWithFormRowOf(scenario, nodes);
  const values = { ...initialStateFormValuesOf(protocol, scenario), ...edits };
  const { disks, errors, unreachable } = parseInitialStateForm(
    protocol,
    { ...scenario, nodes },
    edits,
  );

  const change = (name: string, value: string): void => {
    const next = { ...edits, [name]: value };
    pageSession.dismissError();
    saveDraft(draft, next);
  };
  const discard = (): void => {
    saveDraft(draft, null);
    onClose();
  };
  const apply = (event: FormEvent): void => {
    event.preventDefault();
    const [invalid] = Object.keys(errors);
    if (invalid !== undefined) {
      // The error must exist before the focus moves, for a screen reader to read it.
      flushSync(() => setShowsErrors(true));
      document.getElementsByName(invalid)[0]?.focus();
    } else if (restartWithSetupChange(pageSession, { nodes, disks })) {
      saveDraft(draft, null);
      onClose();
      pageLayoutActions.closeSetup();
    }
  };

  const foot = (
    <>
      <Status className={styles['status']} data-tone={refused ? 'bad' : 'caution'}>
        {refused ??
          (unreachable &&
            `No run could reach this state: ${unreachable}. You can start from it, but no guarantee applies.`)}
      </Status>
      <Button large onClick={discard}>
        Discard changes
      </Button>
      <Button large variant="accent" type="submit" form={formId}>
        Apply and restart
      </Button>
    </>
  );
  return (
    <Dialog title="Initial state" initialFocus={firstField} foot={foot} onClose={onClose}>
      <form id={formId} className={styles['form']} noValidate onSubmit={apply}>
        <Field label="Servers" explanation="A server with a blank row starts as usual.">
          <NumberField
            label="Servers"
            minimum={protocol.nodeCounts.minimum}
            maximum={protocol.nodeCounts.maximum}
            value={nodes}
            onChange={(count) => change('nodes', `${Math.round(count)}`)}
          />
        </Field>
        <dl className={styles['hints']}>
          {fields.map(({ name, hint }) => (
            <div key={name}>
              <dt>{name}</dt> <dd id={`hint-${name}`}>{hint}</dd>
            </div>
          ))}
        </dl>
        <div
          className={styles['rows']}
          ref={(element) => {
            firstField.current = element?.querySelector('input, select') ?? null;
          }}
        >
          {servers.map((id) => (
            <InitialStateRow
              key={id}
              {...{ id, servers, fields, values }}
              errors={showsErrors ? errors : {}}
              onChange={change}
            />
          ))}
          {servers.length < nodes && <p>The other {nodes - servers.length} start as usual.</p>}
        </div>
      </form>
    </Dialog>
  );
};

/** Edits the state from which the servers start, then restarts the scenario. */
const InitialStateDialog = ({ onClose }: Pick<StateFormProps, 'onClose'>) => {
  const run = useSession((state) => state.run);
  return run?.protocol.diskForm === undefined ? null : (
    <StateForm
      protocol={run.protocol as ProtocolWithStateForm}
      scenario={run.scenario}
      onClose={onClose}
    /> // checked above
  );
};

export default InitialStateDialog;
