import { FAULT_KINDS } from '../../../hunt/bounds.ts';
import { asScenario } from '../../../hunt/found.ts';
import { pageSession } from '../../../session/store.ts';
import type { Protocol } from '../../../sim/protocol/protocol.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { Button } from '../../../ui/Button.tsx';
import { Field } from '../../../ui/Field.tsx';
import { NumberField } from '../../../ui/NumberField.tsx';
import { Select } from '../../../ui/Select.tsx';
import { Switch } from '../../../ui/Switch.tsx';
import { DisabledRulesList } from './DisabledRulesList.tsx';
import styles from './HuntDialog.module.css';
import {
  faultLabels,
  type RandomSearchForm,
  searchTargetChoices,
  withFaultKindToggled,
} from './hunt-form.ts';
import { RandomSearchOutcome } from './RandomSearchOutcome.tsx';
import type { useRandomSearch } from './use-random-search.ts';

const MOST_SEEDS = 10_000_000;

interface PartProps {
  readonly form: RandomSearchForm;
  readonly change: (changes: Partial<RandomSearchForm>) => void;
}

const Sought = ({ form, change, protocol }: PartProps & { readonly protocol: Protocol }) => (
  <Field label="Property">
    <Select
      label="Property"
      choices={searchTargetChoices(protocol)}
      value={form.target}
      onChange={(target) => change({ target })}
    />
  </Field>
);

const Bounds = ({ form, change, scenario }: PartProps & { readonly scenario: Scenario }) => (
  <>
    <Field label="Maximum runs">
      <NumberField
        label="Maximum runs"
        minimum={1}
        maximum={MOST_SEEDS}
        step={1_000}
        value={form.seeds}
        onChange={(seeds) => change({ seeds: Math.round(seeds) })}
      />
    </Field>
    <Field label="Maximum run length">
      <NumberField
        label="Maximum run length"
        unit="ms"
        minimum={1}
        maximum={Math.ceil(scenario.untilMicros / 1_000)}
        step={100}
        value={form.untilMillis}
        onChange={(untilMillis) => change({ untilMillis })}
      />
    </Field>
    {scenario.script.length > 0 && (
      <Field
        label="Start from this run’s script"
        explanation={`Every run then starts with its ${scenario.script.length} steps.`}
      >
        <Switch
          label="Start from this run’s script"
          on={form.withScript}
          onChange={(withScript) => change({ withScript })}
        />
      </Field>
    )}
  </>
);

const Faults = ({ form, change }: PartProps) => (
  <fieldset className={styles['faults']}>
    <legend className={styles['heading']}>Faults</legend>
    {FAULT_KINDS.map((kind) => (
      <Field key={kind} label={faultLabels[kind]}>
        <Switch
          label={faultLabels[kind]}
          on={form.faults.includes(kind)}
          onChange={(on) => change({ faults: withFaultKindToggled(form.faults, kind, on) })}
        />
      </Field>
    ))}
  </fieldset>
);

interface RandomSearchPanelProps extends PartProps {
  readonly protocol: Protocol;
  readonly scenario: Scenario;
  readonly hunting: ReturnType<typeof useRandomSearch>;
}

/** The form and result of a random search. */
export const RandomSearchPanel = ({
  hunting,
  protocol,
  scenario,
  ...part
}: RandomSearchPanelProps) => {
  const { state } = hunting;
  const isHunting = state.kind === 'hunting';
  return (
    <>
      <fieldset className={styles['bounds']} disabled={isHunting}>
        <Sought {...part} protocol={protocol} />
        <DisabledRulesList protocol={protocol} scenario={scenario} servers={scenario.nodes} />
      </fieldset>
      {state.kind !== 'idle' && (
        <div className={styles['outcome']} aria-live={isHunting ? 'off' : 'polite'}>
          <RandomSearchOutcome protocol={protocol} state={state} />
        </div>
      )}
      <details className={styles['options']}>
        <summary>Options</summary>
        <fieldset className={styles['bounds']} disabled={isHunting}>
          <Bounds {...part} scenario={scenario} />
          {protocol.search !== undefined && (
            <Field
              label="Vary parameters"
              explanation="Parameters that you have changed stay fixed."
            >
              <Switch
                label="Vary parameters"
                on={part.form.variesParameters}
                onChange={(variesParameters) => part.change({ variesParameters })}
              />
            </Field>
          )}
          <Faults {...part} />
        </fieldset>
      </details>
    </>
  );
};

/** Buttons to start or stop a search and to open the run it found. */
export const RandomSearchButtons = ({
  form,
  hunting: { cancel, start, state },
  protocol,
}: Pick<RandomSearchPanelProps, 'form' | 'hunting' | 'protocol'>) => {
  const found = state.kind === 'over' && state.result.kind === 'found' ? state.result.found : null;
  if (state.kind === 'hunting') {
    return (
      <Button large onClick={cancel}>
        Stop
      </Button>
    );
  }
  return (
    <>
      <Button large {...(found === null ? { variant: 'accent' } : {})} onClick={() => start(form)}>
        {state.kind === 'over' ? 'Search again' : 'Start search'}
      </Button>
      {found !== null && (
        <Button
          large
          variant="accent"
          onClick={() =>
            pageSession.open(protocol, asScenario(found, protocol), 0, { isPausePressed: false })
          }
        >
          Open this run
        </Button>
      )}
    </>
  );
};
