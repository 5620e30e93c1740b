import { scriptedWrites } from '../../scenario/scripted-writes.ts';
import { type Segment, segmentsOf } from '../../text/prose.ts';
import { useSession } from '../store.ts';

/** Separates the values that the user has written in the run from the words of a sentence about it. */
export const useSegments = (text: string): readonly Segment[] => {
  const script = useSession(({ run }) => run?.scenario.script);
  return segmentsOf(text, scriptedWrites({ script: script ?? [] }));
};
