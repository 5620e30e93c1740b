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
import styles from './HuntDialog.module.css';
import { HuntOutcome } from './HuntOutcome.tsx';
import { faultLabels, type HuntForm, targetChoices, withFault } from './hunt-form.ts';
import { RulesOff } from './RulesOff.tsx';
import type { useHunt } from './use-hunt.ts';

const MOST_SEEDS = 10_000_000;

interface PartProps {
  readonly form: HuntForm;
  readonly change: (changes: Partial<HuntForm>) => void;
}

const Sought = ({ form, change, protocol }: PartProps & { readonly protocol: Protocol }) => (
  <Field label="Property">
    <Select
      label="Property"
      choices={targetChoices(protocol)}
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
          onChange={(on) => change({ faults: withFault(form.faults, kind, on) })}
        />
      </Field>
    ))}
  </fieldset>
);

interface RandomRunsProps extends PartProps {
  readonly protocol: Protocol;
  readonly scenario: Scenario;
  readonly hunting: ReturnType<typeof useHunt>;
}

/** The form and result of a random search. */
export const RandomRuns = ({ hunting, protocol, scenario, ...part }: RandomRunsProps) => {
  const { state } = hunting;
  const isHunting = state.kind === 'hunting';
  return (
    <>
      <fieldset className={styles['bounds']} disabled={isHunting}>
        <Sought {...part} protocol={protocol} />
        <RulesOff protocol={protocol} scenario={scenario} servers={scenario.nodes} />
      </fieldset>
      {state.kind !== 'idle' && (
        <div className={styles['outcome']} aria-live={isHunting ? 'off' : 'polite'}>
          <HuntOutcome protocol={protocol} state={state} />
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
export const RandomRunsButtons = ({
  form,
  hunting: { cancel, start, state },
  protocol,
}: Pick<RandomRunsProps, 'form' | 'hunting' | 'protocol'>) => {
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
