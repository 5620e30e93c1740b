import { useMemo } from 'react';
import { interventionText } from '../../../narration/text.ts';
import { currentBranch } from '../../../session/branches/branches.ts';
import { labelScriptMessages } from '../../../session/branches/script-messages.ts';
import { useSession } from '../../../session/store.ts';
import type { ScriptEntry } from '../../../sim/scenario/intervention.ts';

/**
 * Returns a function that describes an entry of the open script in words. It names messages in the same way as the
 * captions do.
 */
export const useScriptEntryFormatter = (): ((entry: ScriptEntry) => string) => {
  const protocol = useSession(({ run }) => run?.protocol);
  const scenario = useSession(({ run }) => run?.scenario);
  const off = useSession(({ run, tree }) => run && currentBranch(tree).off);
  const labels = useMemo(
    () => protocol && scenario && off && labelScriptMessages(protocol, { scenario, off }),
    [protocol, scenario, off],
  );
  return (entry) => interventionText(entry.intervention, labels?.get(entry));
};
