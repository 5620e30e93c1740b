import * as v from 'valibot';
import {
  majorityOf,
  ms,
  type Place,
  stableFacts,
  stableLiveness,
  type Violation,
  violation,
} from '../../kit/internal.ts';
import type { StableView } from '../../kit/liveness/stable.ts';
import { monitorsOf, type Property } from '../../kit/monitors/fact-monitors.ts';
import { isServerId, type NodeId, operationIdOf } from '../../sim/data/identifiers.ts';
import { decode, encode } from '../../sim/data/tagged-json.ts';
import type { Micros } from '../../sim/data/time.ts';
import { isReply, isRequest } from '../../sim/machine/wire.ts';

import type { Monitor } from '../../sim/protocol/monitor.ts';
import type { EventRecord } from '../../sim/run/record.ts';
import { InvariantError } from '../../sim/scenario/errors.ts';
import { type GuestState, readGuest } from '../ladder/guest-state.ts';
import type { JudgeCall, Views } from './judge-calls.ts';

/** Calls a function of one of the judge's properties. */
export type CallProperty = (
  member: string,
  args: JudgeCall['args'],
  checkResult?: JudgeCall['checkResult'],
) => unknown;

type Handler = 'onChange' | 'onSend' | 'onRequest' | 'onReply';

/** A judge's monitor, with `'$function'` in place of each handler. */
type MonitorOutline = { readonly [Name in Handler]?: string | undefined } & {
  readonly fields?: readonly string[] | undefined;
  readonly messages?: readonly string[] | undefined;
  readonly memory?: unknown;
};

/** A call that is due to a monitor's handler. */
type Fact = readonly [Handler, event: object];

/** The event of `onChange`. */
interface Change {
  readonly id: NodeId;
  readonly before: object | null;
  readonly state: object;
}

/** The result of `violation` in the sandbox. */
const REPORTED = v.object({
  nodes: v.array(v.string()),
  sentence: v.string(),
  label: v.optional(v.unknown()),
  evidence: v.optional(v.unknown()),
});

/** Returns the violation that a judge's function reported, or null if it returned anything else. */
const violationIn = (result: unknown): Violation | null => {
  const reported: unknown = Object(result).reportedViolation;
  if (reported === undefined || !v.is(REPORTED, reported)) return null;
  const { evidence, label, nodes, sentence } = reported;
  return violation(nodes, sentence, label as string, evidence as Place); // a run drops malformed ones
};

const factsOf = (outline: MonitorOutline) => {
  const { fields = [], messages } = outline;
  const fact = (handler: Handler, event: object): readonly Fact[] =>
    handler in outline ? [[handler, event]] : [];
  const watched = (state: GuestState) =>
    Object.fromEntries(fields.flatMap((name) => (name in state ? [[name, state[name]]] : [])));
  return stableFacts<GuestState, Fact>({
    read: readGuest,
    concludes: (id, before, after) =>
      fields.every((name) => before !== null && before[name] === after[name])
        ? []
        : fact('onChange', { id, before: before && watched(before), state: watched(after) }),
    requests: (operation, client) => fact('onRequest', { client, operation }),
    sends: ({ copy, from, message, to }) => {
      if (copy > 0 || !isServerId(from)) return [];
      if (isServerId(to))
        return messages?.includes(message.type) === false
          ? []
          : fact('onSend', { from, to, message });
      if (!isReply(message) || message.outcome.kind !== 'ok') return [];
      const { outcome, request } = message;
      const value = outcome.result.kind === 'value' ? outcome.result.value : null;
      return fact('onReply', { id: from, client: to, request: operationIdOf(request), value });
    },
  });
};

const presentEvent = (
  views: Views,
  [handler, event]: Fact,
  watched?: readonly string[],
): object => {
  const noun = `The event of ${handler}`;
  if (handler !== 'onChange') return views.object(noun, event);
  const { before, id, state } = event as Change;
  const view = (each: object): object => views.state(id, each, watched);
  return views.object(noun, { id, before: before && view(before), state: view(state) });
};

/**
 * Builds a safety property from a judge's monitor, which folds the events of a run into its memory. A
 * change counts once its disk write has finished, as a crash could undo it before.
 */
export const safetyMonitor = (
  property: Property,
  outline: MonitorOutline,
  call: CallProperty,
): Monitor =>
  monitorsOf('always', factsOf(outline))(property, () => {
    // The outline still has its maps and sets as tagged objects.
    let memory = decode(encode(outline.memory ?? {}));
    return (fact) => {
      const [handler] = fact;
      const result = call(
        handler,
        (views) => [presentEvent(views, fact, outline.fields), memory],
        (returned) => {
          // A handler that is written like an invariant would never report a violation.
          if (returned === false && typeof outline.memory !== 'boolean')
            throw new InvariantError(
              `${handler} returned false. Return a sentence for a violation, the new memory, or nothing.`,
            );
        },
      );
      if (typeof result === 'string') return result;
      const found = violationIn(result);
      if (found === null) memory = result ?? memory;
      return found;
    };
  });

/** A judge's progress requirement. */
interface ProgressOutline {
  readonly within: Micros;
  readonly among: 'majority' | 'all';
}

/** A server's state after an event, and the client requests that it has received since it started. */
interface Moment {
  readonly atMicros: Micros;
  readonly state: GuestState;
  readonly requests: number;
}

/** The longest one-way delay under which progress is required. */
const PATIENCE_MICROS = ms(25);

/** Returns running servers that all reach each other and no other running server, if there are enough. */
const connectedGroup = (
  { cluster, running }: StableView<GuestState>,
  among: ProgressOutline['among'],
): readonly GuestState[] | undefined => {
  const { length } = cluster.servers;
  const reaches = (from: GuestState, to: GuestState) => !cluster.isCut(from.self.id, to.self.id);
  const isClosed = (group: readonly GuestState[]): boolean =>
    group.every((member) =>
      running.every((other) =>
        [reaches(member, other), reaches(other, member)].every(
          (isOpen) => isOpen === group.includes(other),
        ),
      ),
    );
  return running
    .map((server) => running.filter((other) => reaches(server, other)))
    .find(
      (group) => group.length >= (among === 'all' ? length : majorityOf(length)) && isClosed(group),
    );
};

const checkProgressResult = (result: unknown): void => {
  if (typeof result === 'object' && result !== null && violationIn(result) === null)
    throw new InvariantError(
      `check returned ${Array.isArray(result) ? 'a list' : 'an object'}. Return a sentence if the deadline is missed, and otherwise nothing.`,
    );
};

const plain = ({ self: _, ...state }: GuestState): object => state;

/** Builds a liveness property, which is checked whenever enough servers have been connected for its deadline. */
export const progressMonitor = (
  property: Property,
  { among, within }: ProgressOutline,
  call: CallProperty,
): Monitor => {
  const monitorOfRun = (): Monitor => {
    const histories = new Map<NodeId, Moment[]>();
    let nowMicros = 0;
    const remember = (record: EventRecord): void => {
      const { after, atMicros, before, kind, node } = record;
      nowMicros = atMicros;
      const state = readGuest(after);
      const isAsked = kind === 'deliver' && isRequest(record.message.message);
      if (state === null || node === null || (after === before && !isAsked)) return;
      const history = (kind === 'start' ? undefined : histories.get(node)) ?? [];
      history.push({
        atMicros,
        state,
        requests: (history.at(-1)?.requests ?? 0) + Number(isAsked),
      });
      histories.set(node, history);
    };
    return stableLiveness<GuestState>(property, {
      read: readGuest,
      within: () => within,
      patience: () => PATIENCE_MICROS,
      disturbs(record) {
        remember(record);
        return false;
      },
      obstacle: (view) =>
        connectedGroup(view, among) === undefined
          ? (view.describeFaults() ?? 'a server has not started')
          : null,
      check(view) {
        const present = ({ object, state: viewOf }: Views, server: GuestState): object => {
          const { id } = server.self;
          const history = histories.get(id) ?? [];
          const { requests = 0, state = server } =
            history.findLast(({ atMicros }) => atMicros <= nowMicros - view.boundMicros) ?? {};
          const earlier = object('earlier', { state: viewOf(id, plain(state)), requests });
          return object('A server', { id, state: viewOf(id, plain(server)), earlier });
        };
        const servers = connectedGroup(view, among) ?? [];
        const result = call(
          'check',
          (views) => [servers.map((server) => present(views, server))],
          checkProgressResult,
        );
        if (typeof result === 'string') return violation([], result);
        const missed = `“${property.title}” is not met by its deadline.`;
        return result === false ? violation([], missed) : violationIn(result);
      },
    });
  };
  return { ...monitorOfRun(), watch: (setup) => monitorOfRun().watch(setup) };
};
