import { returnsElement } from '../../sim/clients/returned-elements.ts';
import type { Micros } from '../../sim/data/time.ts';
import { formatTime } from '../presentation/words.ts';
import { describeHealth, Health, reportMiss } from './health.ts';
import { formatCall, type InvokedOperation, watchHistory } from './history.ts';
import { createSetReader } from './set-reader.ts';

/** Checks that reads return only elements whose insertion was requested and has not failed. */
export const watchSetValidity = watchHistory(
  { noun: 'read' },
  (tally) => {
    /** By key and element, the number of insertions that may have taken effect. */
    const insertions = new Map<string, number>();
    const elementsIn = createSetReader();
    const readers = new Map<string, InvokedOperation>();
    return {
      invoke(call) {
        const [key, elements] = elementsIn(call);
        for (const name of elements.map((element) => `${key},${element}`))
          insertions.set(name, (insertions.get(name) ?? 0) + 1);
      },
      complete(completion, record) {
        const { operation, outcome } = completion;
        const [key, elements] = elementsIn(completion);
        if (operation.kind === 'get' && outcome === 'ok') tally.count(record);
        for (const element of elements) {
          const name = `${key},${element}`;
          if (operation.kind === 'get') readers.set(name, completion);
          else if (outcome === 'fail') insertions.set(name, (insertions.get(name) ?? 0) - 1);
          const reader = readers.get(name);
          if (reader !== undefined && !insertions.get(name))
            return `${formatCall(reader)} returned ${element}, ${insertions.has(name) ? 'whose insertion was reported as failed' : 'which no client has inserted'}.`;
        }
        return null;
      },
    };
  },
  'Read an element never successfully added',
);

/** Checks that an element that was acknowledged or read is in every read after the deadline. */
export const watchSetConvergence = (deadlineMicros: Micros) =>
  watchHistory({ noun: 'settled read' }, (tally, setup) => {
    const health = new Health(setup, deadlineMicros);
    /** By key and element, oldest first: when a client first knew that it is in the set. */
    const known = new Map<string, Map<string, { atMicros: Micros; how: string }>>();
    const elementsIn = createSetReader();
    return {
      observe: health.observe,
      invoke: elementsIn,
      complete(completion, record) {
        const { answeredBy, client, invokedAtMicros, operation, outcome } = completion;
        if (outcome !== 'ok') return null;
        const [key, elements] = elementsIn(completion);
        const facts = known.get(key) ?? new Map();
        known.set(key, facts);
        const isRead = operation.kind === 'get';
        const period = isRead ? health.settledAt(invokedAtMicros) : undefined;
        if (period !== undefined) {
          const cutoffMicros = invokedAtMicros - period.boundMicros;
          const due = [...facts].filter(([, { atMicros }]) => atMicros <= cutoffMicros);
          if (due.length > 0) tally.count(record);
          const present = new Set(elements);
          const [missing, fact] =
            due.find(
              ([element]) => !present.has(element) && !returnsElement(completion, element),
            ) ?? [];
          if (fact !== undefined) {
            const sentence = `${formatCall(completion)} at ${answeredBy} lacks ${missing}, which ${fact.how} at ${formatTime(fact.atMicros)}, although ${describeHealth(period)}.`;
            if (reportMiss(tally, record, period, sentence) !== null) return sentence;
          }
        }
        const how = isRead ? `${answeredBy} returned to ${client}` : `${answeredBy} acknowledged`;
        for (const element of elements)
          if (!facts.has(element)) facts.set(element, { atMicros: record.atMicros, how });
        return null;
      },
    };
  });
