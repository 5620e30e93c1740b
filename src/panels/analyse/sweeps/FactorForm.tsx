import { useCallback, useEffect, useId, useRef, useState } from 'react';
import { useStore } from 'zustand';
import { factorsOf } from '../../../compare/sweeps/factors.ts';
import { formatLevels, parseLevels } from '../../../compare/sweeps/levels.ts';
import type { SweepView } from '../../../compare/sweeps/sweep-address.ts';
import { loadProtocol } from '../../../protocols/index.ts';
import type { Factor, Sweep } from '../../../sim/protocol/sweep.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { Button } from '../../../ui/Button.tsx';
import { NumberField } from '../../../ui/NumberField.tsx';
import { Select } from '../../../ui/Select.tsx';
import { useAsync } from '../../common/use-async.ts';
import { changeSweep } from './change.ts';
import styles from './FactorForm.module.css';
import { sweepTrialsJob } from './trials-store.ts';

/** The maximum number of trials per combination in the browser. */
const MOST_TRIALS = 10_000;

/** Returns the factors that the current scenario can vary; empty until they have loaded. */
const useFactors = (): readonly Factor[] => {
  const text = useStore(sweepTrialsJob.store, ({ progress }) =>
    JSON.stringify(progress?.points[0]?.scenario),
  );
  // Remembers the last scenario while a changed sweep has none yet, so that the form keeps its fields and the focus.
  const [known, setKnown] = useState<string | undefined>(text);
  if (text !== undefined && text !== known) setKnown(text);
  const { latest = [] } = useAsync(
    useCallback(async () => {
      if (known === undefined) return [];
      const scenario: Scenario = JSON.parse(known);
      const protocol = await loadProtocol(scenario.protocol);
      return protocol === null ? [] : factorsOf(protocol, scenario);
    }, [known]),
  );
  return latest;
};

/** The form that edits a sweep's factors, levels and number of trials. */
export const FactorForm = ({ shown }: { readonly shown: SweepView }) => {
  const { sweep, original } = shown;
  const { trials, vary } = sweep;
  const before = original?.vary ?? [];
  const all = useFactors();
  const others = all.filter((each) => !vary.some((factor) => factor.name === each.name));
  const change = (next: Sweep['vary']): void => changeSweep(shown, { vary: next });
  return (
    <div className={styles['form']}>
      {vary.map((factor, place) => (
        <div key={factor.name} className={styles['field']} data-grows="true">
          <span className={styles['label']}>{place === 0 ? 'Factor' : 'Second factor'}</span>
          <div className={styles['varied']}>
            <Select
              label={place === 0 ? 'Factor' : 'Second factor'}
              choices={[factor, ...others].map((each) => ({ value: each.name, label: each.name }))}
              value={factor.name}
              onChange={(chosen) => {
                const next = others.find((each) => each.name === chosen);
                if (next !== undefined) change(vary.with(place, next));
              }}
            />
            <Values
              key={formatLevels(factor.levels)}
              factor={factor}
              before={before.find((each) => each.name === factor.name)}
              onChange={(levels) => change(vary.with(place, { ...factor, levels }))}
            />
            {vary.length > 1 && (
              <Button
                variant="link"
                className={styles['leave'] ?? ''}
                aria-label={`Remove ${factor.name}`}
                onClick={() => change(vary.toSpliced(place, 1))}
              >
                Remove
              </Button>
            )}
          </div>
        </div>
      ))}
      <div className={styles['field']}>
        <span className={styles['label']}>Trials per setting</span>
        <div className={styles['varied']}>
          <TrialCount
            key={trials}
            trials={trials}
            onChange={(count) => changeSweep(shown, { trials: count })}
          />
          {vary.length === 1 && others[0] !== undefined && (
            <Button large onClick={() => change([...vary, ...others.slice(0, 1)])}>
              Add factor
            </Button>
          )}
        </div>
      </div>
    </div>
  );
};

interface TrialCountProps {
  readonly trials: number;
  readonly onChange: (trials: number) => void;
}

/** The debounce delay after typing a digit. */
const MILLIS_TO_TYPE = 700;

const TrialCount = ({ onChange, trials }: TrialCountProps) => {
  const [count, setCount] = useState(trials);
  const change = useRef(onChange);
  change.current = onChange;
  useEffect(() => {
    if (count === trials) return;
    const timer = window.setTimeout(() => change.current(count), MILLIS_TO_TYPE);
    return () => window.clearTimeout(timer);
  }, [count, trials]);
  return (
    <NumberField
      label="Trials per setting"
      minimum={1}
      maximum={MOST_TRIALS}
      step={trials >= 100 ? 100 : 10}
      value={count}
      onChange={(next) => setCount(Math.round(next))}
    />
  );
};

interface ValuesProps {
  readonly factor: Factor;
  /** The factor with its initial levels, if known. */
  readonly before: Factor | undefined;
  readonly onChange: (levels: Factor['levels']) => void;
}

/** A text field for the list of a factor's levels. */
const Values = ({ before, factor, onChange }: ValuesProps) => {
  const id = useId();
  const usual = formatLevels(factor.levels);
  const [text, setText] = useState(usual);
  const [mistake, setMistake] = useState<string | null>(null);
  const take = (): void => {
    if (text === usual) return;
    const levels = parseLevels(text, [...(before?.levels ?? []), ...factor.levels]);
    if (typeof levels === 'string') setMistake(levels);
    else if (formatLevels(levels) === usual) setText(usual);
    else onChange(levels);
  };
  return (
    <div className={styles['typed']}>
      <input
        className={styles['values']}
        type="text"
        autoComplete="off"
        spellCheck={false}
        aria-label={`Values: ${factor.name}`}
        aria-invalid={mistake !== null}
        aria-describedby={mistake === null ? undefined : id}
        value={text}
        onChange={({ currentTarget }) => {
          setMistake(null);
          setText(currentTarget.value);
        }}
        onBlur={take}
        onKeyDown={({ key }) => key === 'Enter' && take()}
      />
      {mistake !== null && (
        <p id={id} className={styles['mistake']} role="alert">
          {mistake}
        </p>
      )}
    </div>
  );
};
