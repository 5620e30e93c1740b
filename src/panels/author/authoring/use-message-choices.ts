import { useMemo } from 'react';
import { listMessagesAt } from '../../../session/branches/script-messages.ts';
import { listMessageChoices } from '../../../session/messages/message-choices.ts';
import { useSession } from '../../../session/store.ts';
import type { Micros } from '../../../sim/data/time.ts';
import type { ScriptEntry } from '../../../sim/scenario/intervention.ts';

/**
 * Lists the messages that are in flight at a time, as choices for an action's form. The list is empty if the time is
 * null.
 */
export const useMessageChoices = (
  entry: ScriptEntry,
  atMicros: Micros | null,
): ReturnType<typeof listMessageChoices> => {
  const protocol = useSession(({ run }) => run?.protocol);
  const scenario = useSession(({ run }) => run?.scenario);
  // Depends on the entry only if it is in the script. A new entry is a fresh object in every render, which would defeat
  // the memo.
  const edited = scenario?.script.find((each) => each === entry);
  return useMemo(
    () =>
      protocol && scenario && atMicros !== null
        ? listMessageChoices(protocol, listMessagesAt(protocol, scenario, edited, atMicros))
        : [],
    [protocol, scenario, edited, atMicros],
  );
};
