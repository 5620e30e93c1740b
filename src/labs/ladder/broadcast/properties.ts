import { citing, defineProperties, type Monitor } from '../../../kit/internal.ts';
import { formatDuration, formatList, formatTime } from '../../../kit/presentation/words.ts';
import { watchHistory } from '../../../kit/specifications/history.ts';
import { createSetReader } from '../../../kit/specifications/set-reader.ts';
import { returnsElement } from '../../../sim/clients/returned-elements.ts';
import type { NodeId } from '../../../sim/data/identifiers.ts';
import { type Micros, seconds } from '../../../sim/data/time.ts';
import { Calm } from '../progress/calm.ts';

/** Twice the task's deadline, as gossip to random peers can be unlucky when most of them are down. */
export const SURVIVORS_MICROS = seconds(4);

/** Returns a monitor that a value which one running server has shown to a client reaches the other running ones. */
export const survivorsConverge = (id: string): Monitor => {
  const within = formatDuration(SURVIVORS_MICROS);
  const { 'survivors-converge': property } = defineProperties(id, citing('The lab'), {
    'survivors-converge': {
      title: 'Values spread without crashed servers',
      section: 'Task',
      claim: `A value that one running server has is in every read once the running servers have been connected for ${within}.`,
    },
  });
  const watch = watchHistory({ noun: 'settled read' }, (tally, setup) => {
    const calm = new Calm(setup);
    /** By server, when it first acknowledged or returned each value. */
    const shown = new Map<NodeId, Map<string, Micros>>();
    const elementsIn = createSetReader();
    return {
      invoke: elementsIn,
      observe: (record) => void calm.observe(record),
      complete(completion, record) {
        const { answeredBy: server, invokedAtMicros, operation, outcome } = completion;
        if (outcome !== 'ok' || server === null) return null;
        const [, elements] = elementsIn(completion);
        const values = new Set(elements);
        const own = shown.get(server) ?? new Map<string, Micros>();
        shown.set(server, own);
        for (const value of values) if (!own.has(value)) own.set(value, record.atMicros);

        const cutoffMicros = invokedAtMicros - SURVIVORS_MICROS;
        if (operation.kind !== 'get' || calm.sinceMicros > cutoffMicros) return null;
        const { running } = calm;
        if (running.some((each) => calm.reachedBy(each).length < running.length)) return null;
        tally.count(record);
        for (const holder of running)
          for (const [value, atMicros] of shown.get(holder) ?? [])
            if (
              atMicros <= cutoffMicros &&
              !values.has(value) &&
              !returnsElement(completion, value)
            )
              return `${server} does not have the value “${value}”, although ${holder} had it at ${formatTime(atMicros)}, and ${formatList(running)} have been running and connected for ${within}.`;
        return null;
      },
    };
  });
  return { ...property, kind: 'always', isAboutTime: true, watch };
};
