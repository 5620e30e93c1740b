import { findChallengeFlaw } from '../../../course/challenges/judge.ts';
import { formatSeconds } from '../../../scenario/links/seconds.ts';
import { limits } from '../../../scenario/schema/schema.ts';
import { renameStory } from '../../../scenario/stories/story-titles.ts';
import type { FormValues } from '../../../session/storage/drafts.ts';
import { type Micros, seconds } from '../../../sim/data/time.ts';
import type { Run } from '../../../sim/run/run.ts';
import type { Allowance, Challenge, WinCondition } from '../../../sim/scenario/challenge.ts';
import { omitFields } from '../../../sim/scenario/fields.ts';
import type { ScriptEntry } from '../../../sim/scenario/intervention.ts';
import type { Scenario } from '../../../sim/scenario/scenario.ts';
import { impliedClients } from '../../../story/client-settings.ts';
import {
  FieldError,
  readSecondsField,
  readTextField,
  repeatedFieldIndicesOf,
} from './form-values.ts';
import { allowedMoveChoices, goalConditionChoices, goalConditionKey } from './goal-choices.ts';

const DEFAULT_DURATION_MICROS = seconds(5);

const checked = (isOn: boolean | undefined): string => (isOn ? 'on' : '');

const isHoldAt =
  (atMicros: Micros) =>
  (entry: ScriptEntry): boolean =>
    entry.atMicros === atMicros && entry.intervention.kind === 'hold';

/** Whether the author has written captions or questions after the current moment, which a new goal must not remove. */
const hasOwnCaptionsAhead = ({ protocol, scenario, nowMicros }: Run): boolean => {
  const library = protocol.scenarios.flatMap((entry) => entry.scenario.captions ?? []);
  return (scenario.captions ?? []).some(
    ({ atMicros, text, ask }) =>
      atMicros > nowMicros &&
      !library.some((each) => each.text === text && each.ask?.question === ask?.question),
  );
};

/** Returns the form values for a run's challenge, or for a new one that starts at the current moment. */
export const goalFormValues = (run: Run): FormValues => {
  const { challenge, rulesOff = [], script, title = '', untilMicros } = run.scenario;
  const fromMicros = challenge === undefined ? run.nowMicros : (challenge.fromMicros ?? 0);
  const isTrimmed = challenge === undefined && !hasOwnCaptionsAhead(run);
  const values: Record<string, string> = {
    title,
    goal: challenge?.goal ?? '',
    time: formatSeconds(fromMicros),
    end: formatSeconds(isTrimmed ? fromMicros + DEFAULT_DURATION_MICROS : untilMicros),
    condition0: '',
    atEnd: checked(challenge?.isJudgedAtEnd),
    hold: checked(script.some(isHoldAt(fromMicros))),
    trim: checked(isTrimmed),
    hints: challenge?.hints?.join('\n') ?? '',
    par: `${challenge?.par ?? ''}`,
    explanation: challenge?.explanation ?? '',
    solution: checked(challenge?.solution !== undefined),
  };
  challenge?.conditions.forEach((condition, index) => {
    values[`condition${index}`] = goalConditionKey(condition);
    if ('node' in condition) values[`value${index}`] = condition.value;
  });
  for (const { key, isAllowed, limit = '' } of allowedMoveChoices(run).filter(
    (each) => each.isAllowed,
  )) {
    values[`allow ${key}`] = checked(isAllowed);
    values[`limit ${key}`] = `${limit}`;
  }
  for (const rule of challenge === undefined ? rulesOff : (challenge.protection?.rules ?? []))
    values[`restore ${rule}`] = 'on';
  return values;
};

const readCount = (values: FormValues, field: string): number | null => {
  const text = readTextField(values, field);
  if (text === '') return null;
  if (/^[1-9]\d*$/.test(text) && Number(text) <= limits.moves) return Number(text);
  throw new FieldError(field, `Enter a whole number from 1 to ${limits.moves}, or leave it blank.`);
};

const readConditions = (run: Run, values: FormValues): readonly WinCondition[] => {
  const choices = goalConditionChoices(run);
  const conditions = repeatedFieldIndicesOf(values, 'condition').flatMap((row) => {
    const condition = choices.get(readTextField(values, `condition${row}`))?.condition ?? [];
    return 'node' in condition
      ? {
          ...condition,
          value: readTextField(values, `value${row}`, 'Enter the value as the stage shows it.'),
        }
      : condition;
  });
  if (conditions.length === 0) throw new FieldError('condition0', 'Choose a winning condition.');
  return conditions;
};

const readAllowances = (run: Run, values: FormValues): readonly Allowance[] => {
  const choices = allowedMoveChoices(run);
  const allowed = choices.filter(({ key }) => values[`allow ${key}`]);
  if (allowed.length === 0)
    throw new FieldError(`allow ${choices[0]?.key}`, 'Allow at least one kind of move.');
  return allowed.map(({ key, moves }) => {
    const limit = readCount(values, `limit ${key}`);
    return limit === null ? { moves } : { limit, moves };
  });
};

const readChallenge = (
  run: Run,
  values: FormValues,
): Challenge & { readonly fromMicros: Micros } => {
  const { challenge: before, rulesOff = [] } = run.scenario;
  const hints = readTextField(values, 'hints')
    .split('\n')
    .map((hint) => hint.trim())
    .filter((hint) => hint !== '');
  const par = readCount(values, 'par');
  const explanation = readTextField(values, 'explanation');
  const rules = rulesOff.filter((rule) => values[`restore ${rule}`]);
  const { rules: _rules, ...settings } = before?.protection ?? {};
  const protection = rules.length === 0 ? settings : { rules, ...settings };
  return {
    goal: readTextField(values, 'goal', 'Describe the goal for the player.'),
    fromMicros: readSecondsField(values, 'time'),
    ...(before?.untilMicros !== undefined && {
      untilMicros: Math.min(before.untilMicros, readSecondsField(values, 'end')),
    }),
    conditions: readConditions(run, values),
    ...(values['atEnd'] && { isJudgedAtEnd: true }),
    allowances: readAllowances(run, values),
    ...(hints.length > 0 && { hints }),
    ...(par !== null && { par }),
    ...(explanation !== '' && { explanation }),
    ...(Object.keys(protection).length > 0 && { protection }),
    ...(values['solution'] && before?.solution && { solution: before.solution }),
  };
};

const readScript = (
  { script, challenge }: Scenario,
  values: FormValues,
  fromMicros: Micros,
): readonly ScriptEntry[] => {
  const kept = script.filter(({ atMicros }) => !values['trim'] || atMicros <= fromMicros);
  if (values['hold'] && kept.some(isHoldAt(fromMicros))) return kept;
  const others = kept.filter(
    (entry) => !isHoldAt(challenge?.fromMicros ?? (challenge ? 0 : fromMicros))(entry),
  );
  return values['hold']
    ? [...others, { atMicros: fromMicros, intervention: { kind: 'hold' } }]
    : others;
};

/**
 * Returns the run's scenario with the challenge that the form describes. Throws a FieldError if the form is incomplete,
 * or if the challenge is won without any move.
 */
export const scenarioWithChallengeGoal = (run: Run, values: FormValues): Scenario => {
  if (run.scenario.rulesOffFromMicros)
    throw new FieldError(
      'goal',
      'A challenge cannot switch a rule off during the run. Switch it on and off again in Setup.',
    );
  const challenge = readChallenge(run, values);
  const untilMicros = readSecondsField(values, 'end');
  if (untilMicros <= challenge.fromMicros)
    throw new FieldError('end', 'The run must end after the player takes over.');
  const renamed = renameStory(
    run.protocol.scenarios,
    run.scenario,
    readTextField(values, 'title', 'Enter a title.'),
  );
  // Drops `freePlay` and the expectations, which do not apply to a challenge. The other fields stay, since a challenge
  // can still be a library story.
  const { freePlay: _freePlay, clients, captions, ...before } = omitFields(renamed, 'expectations');
  const script = readScript(run.scenario, values, challenge.fromMicros);
  const scenario = {
    ...before,
    clients: [...clients, ...impliedClients({ script, challenge }).slice(clients.length)],
    ...(captions && {
      captions: captions.filter(
        ({ atMicros }) => !values['trim'] || atMicros <= challenge.fromMicros,
      ),
    }),
    script,
    untilMicros,
    challenge,
  };
  const flaw = findChallengeFlaw(run.protocol, scenario);
  if (flaw !== null)
    throw new FieldError(flaw.field === 'goal' ? 'condition0' : 'solution', flaw.sentence);
  return scenario;
};
