import type { Protocol } from '../../sim/protocol/protocol.ts';
import { type EventRecord, messageIdOf } from '../../sim/run/record.ts';
import { ProtocolError } from '../../sim/scenario/errors.ts';
import type { LinkSettings, ScriptEntry } from '../../sim/scenario/intervention.ts';
import type { Scenario } from '../../sim/scenario/scenario.ts';
import { World } from '../../sim/world/world.ts';

const withoutLoss = (settings: Partial<LinkSettings>): Partial<LinkSettings> => {
  const { loss: _loss, ...rest } = settings;
  return rest;
};

const isEmpty = (settings: object): boolean => Object.keys(settings).length === 0;

/** Returns the script entries other than those that make links lossy. */
const otherThanLoss = ({ script }: Scenario): readonly ScriptEntry[] =>
  script.flatMap((entry): ScriptEntry[] => {
    const { intervention } = entry;
    if (intervention.kind !== 'setLink') return [entry];
    if (intervention.betweenServers) {
      const { loss: _loss, ...betweenServers } = intervention.betweenServers;
      return isEmpty(betweenServers)
        ? []
        : [{ ...entry, intervention: { ...intervention, betweenServers } }];
    }
    const settings = withoutLoss(intervention.settings);
    return isEmpty(settings) ? [] : [{ ...entry, intervention: { ...intervention, settings } }];
  });

/** Returns a `drop` entry, at its send time, for each message that a run loses at random. */
const dropsIn = (protocol: Protocol, scenario: Scenario): readonly ScriptEntry[] => {
  const drops: ScriptEntry[] = [];
  const onRecord = (record: EventRecord): void => {
    if (record.kind !== 'lost' || record.reason !== 'loss') return;
    const { message } = record;
    drops.push({
      atMicros: message.sentAtMicros,
      intervention: { kind: 'drop', message: messageIdOf(message) },
    });
  };
  try {
    new World(protocol, scenario, { onRecord }).advanceTo(scenario.untilMicros);
  } catch (error) {
    if (!(error instanceof ProtocolError)) throw error;
  }
  return drops;
};

/**
 * Replaces random loss with one drop per lost message, so drops can be removed singly. Returns null if
 * nothing was lost.
 */
export const withExplicitDrops = (protocol: Protocol, scenario: Scenario): Scenario | null => {
  const drops = dropsIn(protocol, scenario);
  if (drops.length === 0) return null;
  const { network, ...rest } = scenario;
  const kept = withoutLoss(network ?? {});
  return {
    ...rest,
    ...(isEmpty(kept) ? {} : { network: kept }),
    script: [...otherThanLoss(scenario), ...drops].sort(
      (one, other) => one.atMicros - other.atMicros,
    ),
  };
};
