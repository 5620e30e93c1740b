import { useCallback, useState } from 'react';
import { validateComparison } from '../../../compare/runs/run-start.ts';
import { storyList } from '../../../compare/runs/story.ts';
import type { StoryWorkload } from '../../../compare/runs/workload.ts';
import {
  type ComparisonView,
  comparisonHash,
  MAX_COLUMNS,
} from '../../../compare/table/address.ts';
import {
  baseParameters,
  type ComparedProtocol,
  loadEvaluation,
} from '../../../compare/table/compared-protocol.ts';
import { loadProtocol } from '../../../protocols/index.ts';
import { findPairAddress } from '../../../scenario/pairable.ts';
import { goTo } from '../../../session/routing/opening.ts';
import { milliseconds } from '../../../sim/data/time.ts';
import { Button } from '../../../ui/Button.tsx';
import { Dialog } from '../../../ui/Dialog.tsx';
import { Field } from '../../../ui/Field.tsx';
import { NumberField } from '../../../ui/NumberField.tsx';
import { Select } from '../../../ui/Select.tsx';
import { Switch } from '../../../ui/Switch.tsx';
import { isComparable, protocolCatalogue } from '../../common/catalogue.ts';
import { ParameterControl } from '../../common/ParameterControl.tsx';
import { useAsync, useAsyncAction } from '../../common/use-async.ts';
import styles from './ComparisonSetupDialog.module.css';

const stories = storyList();

interface ComparedProtocolProps {
  readonly contender: ComparedProtocol;
  readonly servers: number;
  readonly onChange: (comparedProtocol: ComparedProtocol) => void;
}

/** Edits a protocol's parameters and rules, storing only those that differ from the library's. */
const ComparedProtocolSettings = ({ contender, onChange, servers }: ComparedProtocolProps) => {
  const { parameters = {}, protocol: id, rulesOff = [] } = contender;
  const { value: loaded, error } = useAsync(
    useCallback(async () => {
      const found = await loadProtocol(id);
      return found && ([found, await loadEvaluation(found)] as const);
    }, [id]),
  );
  if (!loaded) return error && <p role="alert">{error}</p>;
  const [protocol, evaluation] = loaded;
  const usual = baseParameters(protocol, evaluation, servers);
  return (
    <div className={styles['settings']}>
      {protocol.parameters.map((specification) => {
        const { default: standard, label, name } = specification;
        const before = usual[name] ?? standard;
        return (
          <Field key={name} label={label}>
            <ParameterControl
              specification={specification}
              value={parameters[name] ?? before}
              onChange={(value) => {
                const { [name]: _, ...others } = parameters;
                onChange({
                  ...contender,
                  parameters: value === before ? others : { ...others, [name]: value },
                });
              }}
            />
          </Field>
        );
      })}
      {protocol.rules.map((rule) => (
        <Field key={rule.id} label={`Rule: ${rule.title}`}>
          <Switch
            label={`Rule: ${rule.title}`}
            on={!rulesOff.includes(rule.id)}
            onChange={(on) =>
              onChange({
                ...contender,
                rulesOff: on ? rulesOff.filter((each) => each !== rule.id) : [...rulesOff, rule.id],
              })
            }
          />
        </Field>
      ))}
    </div>
  );
};

const protocols = protocolCatalogue.filter(isComparable);

/**
 * Lists the protocols that can be compared, plus the chosen one, because a link can name a protocol that is not
 * otherwise offered.
 */
const listChoices = (chosen: string) =>
  protocolCatalogue
    .filter((each) => isComparable(each) || each.id === chosen)
    .map(({ id, title }) => ({ value: id, label: title }));

interface ComparedProtocolsProps {
  readonly servers: number;
  readonly contenders: readonly ComparedProtocol[];
  readonly onChange: (comparedProtocols: readonly ComparedProtocol[]) => void;
}

const ComparedProtocols = ({ contenders, onChange, servers }: ComparedProtocolsProps) => {
  const replace = (place: number, comparedProtocol: ComparedProtocol): void =>
    onChange(contenders.with(place, comparedProtocol));
  /**
   * The protocol that "Add protocol" adds: the first that is not listed yet. If all are listed, the button repeats the
   * first.
   */
  const next = protocols.find(({ id }) => !contenders.some(({ protocol }) => protocol === id));
  return (
    <fieldset className={styles['contenders']}>
      <legend className={styles['heading']}>Protocols and variants</legend>
      {contenders.map((comparedProtocol, place) => (
        // biome-ignore lint/suspicious/noArrayIndexKey: the same protocol may appear twice
        <div key={place} className={styles['contender']}>
          <Select
            label={`Protocol ${place + 1}`}
            choices={listChoices(comparedProtocol.protocol)}
            value={comparedProtocol.protocol}
            onChange={(protocol) => replace(place, { protocol })}
          />
          <Button
            variant="link"
            disabled={contenders.length === 1}
            aria-label={`Remove protocol ${place + 1}`}
            onClick={() => onChange(contenders.toSpliced(place, 1))}
          >
            Remove
          </Button>
          <details>
            <summary>Settings and rules</summary>
            <ComparedProtocolSettings
              contender={comparedProtocol}
              servers={servers}
              onChange={(changed) => replace(place, changed)}
            />
          </details>
        </div>
      ))}
      {contenders.length < MAX_COLUMNS && (
        <Button
          onClick={() =>
            onChange([...contenders, { protocol: next?.id ?? protocols[0]?.id ?? '' }])
          }
        >
          Add protocol
        </Button>
      )}
    </fieldset>
  );
};

interface WorkloadProps {
  readonly workload: StoryWorkload;
  readonly onChange: (changes: Partial<StoryWorkload>) => void;
}

/**
 * Returns an open-loop workload, in which a client sends a request every `everyMillis` on average, varying by 40%
 * either way.
 */
const paceOf = (everyMillis: number): StoryWorkload['loop'] => ({
  kind: 'open',
  everyMicros: [milliseconds(everyMillis * 0.6), milliseconds(everyMillis * 1.4)],
});

const Workload = ({ onChange, workload }: WorkloadProps) => {
  const { clients, keys, loop, reads, writes } = workload;
  const counts = [
    { label: 'Clients', maximum: 16, minimum: 1, name: 'clients', value: clients },
    { label: 'Keys', maximum: 26, minimum: 1, name: 'keys', value: keys },
    {
      label: 'Weight of writes',
      maximum: 99,
      minimum: 0,
      name: 'writes',
      value: writes,
    },
    {
      label: 'Weight of reads',
      maximum: 99,
      minimum: writes === 0 ? 1 : 0,
      name: 'reads',
      value: reads,
    },
  ] as const;
  return (
    <fieldset className={styles['contenders']}>
      <legend className={styles['heading']}>Clients</legend>
      {counts.map(({ label, maximum, minimum, name, value }) => (
        <Field key={name} label={label}>
          <NumberField
            label={label}
            minimum={minimum}
            maximum={maximum}
            value={value}
            onChange={(count) => onChange({ [name]: Math.round(count) })}
          />
        </Field>
      ))}
      <Field label="Closed loop (no pause between requests)">
        <Switch
          label="Closed loop (no pause between requests)"
          on={loop.kind === 'closed'}
          onChange={(isClosed) => onChange({ loop: isClosed ? { kind: 'closed' } : paceOf(100) })}
        />
      </Field>
      {loop.kind === 'open' && (
        <Field label="Request interval">
          <NumberField
            label="Request interval"
            unit="ms"
            minimum={5}
            maximum={5_000}
            step={10}
            value={(loop.everyMicros[0] + loop.everyMicros[1]) / 2_000}
            onChange={(millis) => onChange({ loop: paceOf(millis) })}
          />
        </Field>
      )}
    </fieldset>
  );
};

interface ComparisonSetupDialogProps {
  readonly shown: ComparisonView;
  readonly onClose: () => void;
}

/** The dialog that selects a comparison's story, protocols, workload and seed. */
export const ComparisonSetupDialog = ({ onClose, shown }: ComparisonSetupDialogProps) => {
  const [form, setForm] = useState<ComparisonView>({
    order: shown.order,
    seed: shown.seed,
    atMicros: null,
    byHand: [],
  });
  const [mistake, setMistake] = useState<string | null>(null);
  const action = useAsyncAction();
  const { order, seed } = form;
  const change = (changes: Partial<ComparisonView['order']>): void => {
    action.cancel();
    setMistake(null);
    setForm({ ...form, order: { ...order, ...changes } });
  };
  // The address for "Open as a pair". It is offered only if no setting or rule was changed, because a pair starts from
  // each protocol's free play and would lose those changes.
  const pair =
    order.contenders.every(
      ({ parameters = {}, rulesOff = [] }) =>
        Object.keys(parameters).length + rulesOff.length === 0,
    ) && findPairAddress(order.contenders.map(({ protocol }) => protocol));
  const open = (): void =>
    action.open(
      () => validateComparison(order, loadProtocol),
      (wrong) => {
        setMistake(wrong);
        if (wrong !== null) return;
        onClose();
        goTo(comparisonHash(form));
      },
    );
  return (
    <Dialog
      title="Compare"
      onClose={onClose}
      foot={
        <>
          {mistake !== null && <p className={styles['mistake']}>{mistake}</p>}
          {action.error !== undefined && <span role="alert">{action.error}</span>}
          <Button large onClick={onClose}>
            Cancel
          </Button>
          {pair && (
            <Button large onClick={() => goTo(pair)}>
              Open as a pair
            </Button>
          )}
          <Button large variant="accent" onClick={open}>
            Show side by side
          </Button>
        </>
      }
    >
      <div className={styles['form']}>
        <Field label="Fault" explanation={stories.find(({ id }) => id === order.story)?.sentence}>
          <Select
            label="Fault"
            choices={stories.map(({ id, title }) => ({ value: id, label: title }))}
            value={order.story}
            onChange={(story) => change({ story })}
          />
        </Field>
        <ComparedProtocols
          contenders={order.contenders}
          servers={order.servers}
          onChange={(contenders) => change({ contenders })}
        />
        <Workload
          workload={order.workload}
          onChange={(changes) => change({ workload: { ...order.workload, ...changes } })}
        />
        <Field label="Servers">
          <NumberField
            label="Servers"
            minimum={2}
            maximum={15}
            value={order.servers}
            onChange={(servers) => change({ servers: Math.round(servers) })}
          />
        </Field>
        <Field
          label="Seed"
          explanation="Used for the animated runs. The table has its own range of seeds."
        >
          <NumberField
            label="Seed"
            minimum={0}
            maximum={4_294_967_295}
            value={seed}
            onChange={(next) => setForm({ ...form, seed: Math.round(next) })}
          />
        </Field>
      </div>
    </Dialog>
  );
};
