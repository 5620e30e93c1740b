import { ENGINE_REVISION, restoreEngine } from '../../scenario/engine-revision.ts';
import { packText } from '../../scenario/links/pack-text.ts';
import { unpackText } from '../../scenario/links/payload.ts';
import { limits, parseScenario } from '../../scenario/schema/schema.ts';
import { CURRENT_VERSION, upgrade } from '../../scenario/schema/versions.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';

/** The script entries and clients that the user added to one of the runs, and the engine that ran them. */
export type UserActions = Pick<Scenario, 'clients' | 'script' | 'engineRevision'>;

const engineOf = ({ engineRevision }: UserActions): Pick<UserActions, 'engineRevision'> =>
  engineRevision === undefined ? {} : { engineRevision };

/** Returns the user's additions to a scenario since it was opened. */
export const userActionsIn = (opened: Scenario, now: Scenario): UserActions => ({
  ...engineOf(now),
  clients: now.clients.slice(opened.clients.length),
  script: now.script.filter((entry) => !opened.script.includes(entry)),
});

/** Adds the user's actions to a scenario. */
export const withUserActions = (
  opened: Scenario,
  { clients, script, ...engine }: UserActions,
): Scenario =>
  clients.length + script.length === 0
    ? opened
    : {
        ...opened,
        ...engine,
        clients: [...opened.clients, ...clients],
        script: [...opened.script, ...script].sort((one, other) => one.atMicros - other.atMicros),
      };

/** Encodes the user's actions in each run for a link; null if there are none. */
export const encodeUserActions = (runs: readonly UserActions[]): string | null =>
  runs.every(({ clients, script }) => clients.length + script.length === 0)
    ? null
    : `${CURRENT_VERSION}.${packText(JSON.stringify(runs.map((run) => ({ engineRevision: ENGINE_REVISION, ...run }))))}`;

/** Decodes the user's actions from a link; null if they are damaged or invalid. */
export const decodeUserActions = (text: string): readonly UserActions[] | null => {
  const [, version = '', payload = ''] = /^([1-9]\d{0,5})\.([\w-]+)$/.exec(text) ?? [];
  const unpacked = unpackText(payload);
  if (unpacked.kind !== 'text' || Number(version) > CURRENT_VERSION) return null;
  let runs: unknown;
  try {
    runs = JSON.parse(unpacked.text);
  } catch {
    return null;
  }
  if (!Array.isArray(runs)) return null;
  const read = runs.flatMap((run: unknown) => {
    if (typeof run !== 'object' || run === null) return [];
    // Wrap the actions in a scenario, so that the scenario schema and upgraders apply to them.
    const around = { protocol: 'any', seed: 0, nodes: 1, untilMicros: limits.micros };
    const parsed = parseScenario(upgrade({ ...run, ...around }, Number(version)));
    if (parsed.kind === 'problem') return [];
    const { clients, script } = parsed.scenario;
    return { ...engineOf(restoreEngine(parsed.scenario)), clients, script };
  });
  return read.length === runs.length ? read : null;
};
