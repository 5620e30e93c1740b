import { useState } from 'react';
import {
  LIMIT_RULE,
  type OwnProblem,
  problemLimits,
  TITLE_RULE,
} from '../../../course/design/address.ts';
import { describeDesign } from '../../../course/design/describe-design.ts';
import {
  COVERED_FAILURES,
  type CoveredFailure,
  type DesignRequestKind,
  type DesignRequirement,
  describeRequirement,
} from '../../../course/design/problem.ts';
import {
  listNewRequirements,
  parseLimitMillis,
  problemUsersChange,
} from '../../../session/design/edit-problem.ts';
import type { DesignDraft } from '../../../session/design/workbench.ts';
import { formatRegion } from '../../../sim/scenario/regions.ts';
import { WORLD_REGIONS, type WorldRegion } from '../../../sim/scenario/world-regions.ts';
import { Button } from '../../../ui/Button.tsx';
import { IconButton } from '../../../ui/IconButton.tsx';
import { CrossIcon } from '../../../ui/icons.tsx';
import { isComposing } from '../../../ui/is-composing.ts';
import { MenuButton } from '../../../ui/MenuButton.tsx';
import styles from './DesignGoalPanel.module.css';

const REQUESTS: readonly DesignRequestKind[] = ['write', 'read'];

const FAILURE_LABELS: Readonly<Record<CoveredFailure, string>> = {
  'server-destroyed': 'a server destroyed',
  'region-destroyed': 'a region destroyed',
  'region-cut-off': 'a region cut off',
};

interface TogglesProps<Value> {
  readonly label: string;
  readonly options: readonly Value[];
  readonly format?: (value: Value) => string;
  readonly chosen: readonly Value[];
  /**
   * The fewest and the most options that may be chosen. If the maximum is 1, choosing an option replaces the current
   * one.
   */
  readonly range: readonly [minimum: number, maximum: number];
  readonly onChange: (chosen: readonly Value[]) => void;
}

const Toggles = <Value extends string>(props: TogglesProps<Value>) => {
  const { chosen, format = String, label, onChange, options, range } = props;
  const toggle = (value: Value): readonly Value[] => {
    if (chosen.includes(value)) return chosen.filter((each) => each !== value);
    return range[1] === 1 ? [value] : [...chosen, value];
  };
  return (
    <div className={styles['toggles']} role="group" aria-label={label}>
      <span aria-hidden="true">{label}</span>
      {options.map((value) => {
        const { length } = toggle(value);
        const isRefused = length < range[0] || length > range[1];
        return (
          <button
            key={value}
            type="button"
            aria-pressed={chosen.includes(value)}
            aria-disabled={isRefused}
            data-tip={
              isRefused
                ? `Choose ${length < range[0] ? `at least ${range[0]}` : `at most ${range[1]}`}`
                : undefined
            }
            onClick={() => isRefused || onChange(toggle(value))}
          >
            {format(value)}
          </button>
        );
      })}
    </div>
  );
};

interface TypedFieldProps<Value> {
  readonly label: string;
  readonly value: string;
  readonly inputMode: 'text' | 'numeric';
  readonly rule: string;
  /** Returns null for invalid text. */
  readonly parse: (text: string) => Value | null;
  readonly onChange: (value: Value) => void;
}

/** A field that takes effect on Enter or when it is left. Invalid text stays, with the rule that it breaks. */
const TypedField = <Value,>(props: TypedFieldProps<Value>) => {
  const { inputMode, label, onChange, parse, rule, value } = props;
  const [typed, setTyped] = useState<string>();
  const parsed = typed === undefined ? undefined : parse(typed.trim());
  const isWrong = parsed === null;
  const commit = (): void => {
    if (parsed === undefined || parsed === null) return;
    setTyped(undefined);
    if (String(parsed) !== value) onChange(parsed);
  };
  return (
    <>
      <label className={styles['toggles']}>
        <span>{label}</span>
        <input
          inputMode={inputMode}
          value={typed ?? value}
          aria-invalid={isWrong}
          onChange={({ target }) => setTyped(target.value)}
          onBlur={commit}
          onKeyDown={(event) => event.key === 'Enter' && !isComposing(event) && commit()}
        />
      </label>
      {isWrong && <p role="alert">{rule}</p>}
    </>
  );
};

interface RequirementFieldsProps {
  readonly requirement: DesignRequirement;
  readonly users: readonly WorldRegion[];
  readonly onChange: (requirement: DesignRequirement) => void;
}

const RequirementFields = ({ onChange, requirement, users }: RequirementFieldsProps) => (
  <>
    {requirement.kind === 'time' && (
      <>
        <Toggles
          label="Request"
          options={REQUESTS}
          chosen={[requirement.request]}
          range={[1, 1]}
          onChange={([request = 'write']) => onChange({ ...requirement, request })}
        />
        <TypedField
          label="Limit in ms"
          inputMode="numeric"
          value={String(requirement.limitMillis)}
          rule={LIMIT_RULE}
          parse={parseLimitMillis}
          onChange={(limitMillis) => onChange({ ...requirement, limitMillis })}
        />
      </>
    )}
    {requirement.kind === 'service' && (
      <Toggles
        label="Requests"
        options={REQUESTS}
        chosen={requirement.requests}
        range={[1, REQUESTS.length]}
        onChange={(requests) => onChange({ ...requirement, requests })}
      />
    )}
    {'users' in requirement && users.length > 1 && (
      <Toggles
        label="From"
        options={users}
        format={formatRegion}
        chosen={requirement.users}
        range={[1, users.length]}
        onChange={(chosen) => onChange({ ...requirement, users: chosen })}
      />
    )}
    <Toggles
      label="Also with"
      options={COVERED_FAILURES}
      format={(failure) => FAILURE_LABELS[failure]}
      chosen={requirement.failures}
      range={[0, COVERED_FAILURES.length]}
      onChange={(failures) => onChange({ ...requirement, failures })}
    />
  </>
);

interface ProblemEditorProps {
  readonly draft: DesignDraft;
  readonly onChange: (changes: Partial<OwnProblem>) => void;
}

/** Edits a problem's title, users, requirements and first design. */
export const ProblemEditor = ({ draft: { design, problem }, onChange }: ProblemEditorProps) => {
  const { requirements, start, title, users } = problem;
  const additions = listNewRequirements(problem);
  return (
    <>
      <section className={styles['card']} aria-label="Problem">
        <TypedField
          label="Title"
          inputMode="text"
          value={title}
          rule={TITLE_RULE}
          parse={(text) => (text && text.length <= problemLimits.titleCharacters ? text : null)}
          onChange={(text) => onChange({ title: text })}
        />
        <Toggles
          label="Users in"
          options={WORLD_REGIONS}
          format={formatRegion}
          chosen={users}
          range={[1, problemLimits.users]}
          onChange={(chosen) => onChange(problemUsersChange(problem, chosen))}
        />
      </section>
      {requirements.map((requirement, index) => (
        <section
          // biome-ignore lint/suspicious/noArrayIndexKey: a requirement keeps its fields while its text changes
          key={index}
          className={styles['card']}
          aria-label={`Requirement ${index + 1}`}
        >
          <header>
            <b>{describeRequirement(requirement)}</b>
            <IconButton
              variant="bare"
              label={`Remove requirement ${index + 1}`}
              disabled={requirements.length === 1}
              onClick={() => onChange({ requirements: requirements.toSpliced(index, 1) })}
            >
              <CrossIcon />
            </IconButton>
          </header>
          <RequirementFields
            {...{ requirement, users }}
            onChange={(next) => onChange({ requirements: requirements.with(index, next) })}
          />
        </section>
      ))}
      <div className={styles['buttons']}>
        <MenuButton
          large
          disabled={additions.length === 0}
          groups={() => [
            additions.map(({ label, requirement }) => ({
              label,
              onSelect: () => onChange({ requirements: [...requirements, requirement] }),
            })),
          ]}
        >
          Add requirement
        </MenuButton>
        <Button
          large
          disabled={describeDesign(design) === describeDesign(start)}
          onClick={() => onChange({ start: design })}
        >
          Start from this design
        </Button>
      </div>
      <p className={styles['note']}>{`Students start from ${describeDesign(start)}.`}</p>
    </>
  );
};
