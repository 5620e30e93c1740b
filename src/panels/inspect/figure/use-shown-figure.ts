import { recolourFigure } from '../../../figures/recolour.ts';
import { isSeekingFar } from '../../../session/history/run-reader.ts';
import { useContextSession, useSession } from '../../../session/store.ts';
import { useIsQuestionOpen } from '../../../session/story/use-is-question-open.ts';
import { summariseReplicas } from '../../../session/text/replica-summary.ts';
import type { ClusterSummary } from '../../../session/view/cluster-summary.ts';
import type { Figure } from '../../../sim/protocol/figure.ts';
import type { FigureInput } from '../../../sim/protocol/parts/presentation.ts';
import type { Run } from '../../../sim/run/run.ts';
import { useRegisterSavablePicture } from '../../common/shown-pictures.ts';
import { valueColoursOf } from '../../run/caption/mention-colours.ts';
import { markReplicaDifferences, replicaMarksOf } from './mark-replicas.ts';
import { colourCopiesLikeStage } from './match-copies.ts';

const download = async (
  figure: Figure,
  { protocol }: Run,
  format: 'svg' | 'png',
): Promise<string> => {
  const { exportFigure } = await import('../picture/export-figure.tsx');
  return exportFigure(figure, `${protocol.title}: ${figure.title}`, format);
};

/**
 * Returns a protocol's figure adjusted for display. Its values and colours match the stage's, conflicts and discarded
 * writes are marked, and anything that would answer an open question is removed. `difference` is a sentence on how the
 * figure's logs differ.
 */
export const useShownFigure = (
  run: Run,
  built: Figure | null,
  summary: ClusterSummary | null,
  nodes: FigureInput['nodes'],
) => {
  const session = useContextSession();
  const isAsking = useIsQuestionOpen();
  const isPlaying = useSession(({ mode }) => mode === 'playing');
  const isOnTheWay = useSession(
    ({ mode, pendingSeek }) => pendingSeek !== null && mode !== 'scrubbing',
  );
  const plain = built && colourCopiesLikeStage(built, summary?.servers ?? []);
  // Omit the marks for conflicts and discarded writes while a question is open, because they could give away the
  // answer. Also omit them during a seek, which they would slow down.
  const marks =
    plain && !isAsking && !isOnTheWay && !isSeekingFar(run)
      ? replicaMarksOf(run, nodes, isPlaying)
      : null;
  const drawn = plain && marks ? markReplicaDifferences(plain, marks) : plain;
  const showsLogs = plain?.diagrams.some((each) => each.kind === 'grid' && each.log !== undefined);
  const difference =
    showsLogs && marks?.comparison ? summariseReplicas(marks.comparison) : undefined;
  const complete =
    drawn && recolourFigure(drawn, valueColoursOf({ ...session.store.getState(), run }));
  // Notes state conclusions, which could give away the answer to a question.
  const figure =
    isAsking && complete !== null && complete.diagrams.length > 0
      ? { ...complete, notes: [] }
      : complete;
  useRegisterSavablePicture('Figure', figure && ((format) => download(figure, run, format)));
  return { difference, figure };
};
