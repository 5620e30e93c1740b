import { memo } from 'react';
import { useSession } from '../../session/store.ts';
import type { VoteMarksProps } from './VoteMarks.tsx';
import { voteDrawingModuleOf } from './vote-code.ts';

/**
 * Draws a server's vote or count while an election is open. At other times it renders nothing, and costs only one
 * selector.
 */
export const ServerVotes = memo((props: VoteMarksProps) => {
  const Marks = useSession((state) => {
    const code = voteDrawingModuleOf(state);
    return code?.hasOpenElection(state) ? code.VoteMarks : null;
  });
  return Marks && <Marks {...props} />;
});
