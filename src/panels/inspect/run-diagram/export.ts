import { listModifications } from '../../../session/text/disabled-rules.ts';
import type { Run } from '../../../sim/run/run.ts';
import { exportPicture } from '../picture/export-figure.tsx';
import type { RunDiagramDrawing } from './drawing.ts';

/** Downloads a run's message diagram, and returns the file's name. */
export const exportRunDiagram = async (
  run: Run,
  format: 'svg' | 'png',
  drawing: RunDiagramDrawing,
): Promise<string> => {
  const { protocol, scenario } = run;
  return exportPicture(
    {
      title: `${protocol.title}: message diagram`,
      subtitle: listModifications(protocol, scenario),
      description: drawing.description,
      layOut: () => drawing.layout,
    },
    format,
  );
};
