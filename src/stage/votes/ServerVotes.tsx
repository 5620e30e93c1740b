import { memo } from 'react';
import { useSession } from '../../session/store.ts';
import type { VoteMarksProps } from './VoteMarks.tsx';
import { voteCodeOf } from './vote-code.ts';

/** A server's marks while an election is open. Otherwise it costs one selector. */
export const ServerVotes = memo((props: VoteMarksProps) => {
  const Marks = useSession((state) => {
    const code = voteCodeOf(state);
    return code?.hasOpenElection(state) ? code.VoteMarks : null;
  });
  return Marks && <Marks {...props} />;
});
