import type { Run } from '../../../../sim/run/run.ts';
import { fileNameOf, saveFile } from '../../../../ui/save-file.ts';
import type { DiagramController } from '../diagram-view.ts';
import { captureVisibleDiagram } from './capture-picture.ts';
import { renderDiagramSvg } from './diagram-svg.ts';
import { pngOf } from './png.ts';

/** Downloads the visible part of the space-time diagram, and returns the file's name. Rejects on abort. */
export const saveDiagramPicture = async (
  run: Run,
  view: DiagramController | null,
  format: 'svg' | 'png',
  signal: AbortSignal,
): Promise<string> => {
  if (view === null) throw new Error('The space-time diagram is no longer open.');
  const drawing = renderDiagramSvg(await captureVisibleDiagram(run, view, signal));
  const name = `${fileNameOf(run.scenario.title ?? run.protocol.title)}.${format}`;
  saveFile(
    name,
    format === 'svg' ? new Blob([drawing.svg], { type: 'image/svg+xml' }) : await pngOf(drawing),
  );
  return name;
};
