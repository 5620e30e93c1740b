import { scriptedWrites } from '../../scenario/scripted-writes.ts';
import { type ProseSegment, segmentsOf } from '../../text/prose.ts';
import { useSession } from '../store.ts';

/** Splits a sentence about the run into the values that the user has written and the ordinary words between them. */
export const useProseSegments = (text: string): readonly ProseSegment[] => {
  const script = useSession(({ run }) => run?.scenario.script);
  return segmentsOf(text, scriptedWrites({ script: script ?? [] }));
};
