import { useMemo } from 'react';
import { listMessagesAt } from '../../../session/branches/script-messages.ts';
import { listMessageChoices } from '../../../session/messages/message-choices.ts';
import { useSession } from '../../../session/store.ts';
import type { Micros } from '../../../sim/data/time.ts';
import type { ScriptEntry } from '../../../sim/scenario/intervention.ts';

/** Names the messages in flight at the time in an entry's form. Without a time there are none. */
export const useMessageChoices = (
  entry: ScriptEntry,
  atMicros: Micros | null,
): ReturnType<typeof listMessageChoices> => {
  const protocol = useSession(({ run }) => run?.protocol);
  const scenario = useSession(({ run }) => run?.scenario);
  // A new entry is another object in every render.
  const edited = scenario?.script.find((each) => each === entry);
  return useMemo(
    () =>
      protocol && scenario && atMicros !== null
        ? listMessageChoices(protocol, listMessagesAt(protocol, scenario, edited, atMicros))
        : [],
    [protocol, scenario, edited, atMicros],
  );
};
