import { violationOutcomesOf } from '../../../../narration/index.ts';
import { type RunHistory, wholeHistoryOf } from '../../../../session/history/run-history.ts';
import { listModifications } from '../../../../session/text/disabled-rules.ts';
import type { Run } from '../../../../sim/run/run.ts';
import { annotationMarks, type DiagramAnnotations } from '../annotations/marks.ts';
import { collectFlags } from '../collect-flags.ts';
import type { DiagramController } from '../diagram-view.ts';
import { colourSampler, readCanvasPalette } from '../palette.ts';
import { marksToSvg } from './marks-svg.ts';
import { type DiagramPicture, pictureLanes } from './picture.ts';

const hex = (bytes: readonly number[]): string =>
  `#${bytes.map((byte) => byte.toString(16).padStart(2, '0')).join('')}`;

const titleOf = ({ protocol, scenario }: Run): string => {
  const name = scenario.title ?? `seed ${scenario.seed}`;
  const modifications = listModifications(protocol, scenario);
  if (modifications === '') return `${protocol.title}: ${name}`;
  return `Modified ${protocol.title}: ${name} (${modifications})`;
};

/** The minimum image width, so that an export fits a slide whatever the window size. */
const MIN_WIDTH = 888;

/** Returns the data for an exported image of one area of a run's space-time diagram, in the current theme's colours. */
export const diagramPictureOf = (
  run: Run,
  history: RunHistory,
  area: Pick<DiagramPicture, 'window' | 'width' | 'lanes'>,
  annotations: DiagramAnnotations | null,
): DiagramPicture => {
  const root = document.documentElement;
  const { panel, track, soft, ink, bad, epochBytes, node } = readCanvasPalette(root);
  const bytesOf = colourSampler();
  const style = getComputedStyle(root);
  const colourOf = (property: string): string => style.getPropertyValue(property).trim();
  const { protocol, records, broken, knownUntilMicros } = run;
  return {
    title: titleOf(run),
    ...area,
    overlay: annotations === null ? '' : marksToSvg(annotationMarks(annotations, area), colourOf),
    history,
    nowMicros: run.nowMicros,
    untilMicros: knownUntilMicros,
    flags: collectFlags(
      {
        protocol,
        scenario: run.scenario,
        records,
        broken,
        violations: violationOutcomesOf(run),
        history,
      },
      area.window,
    ),
    epochWord: protocol.epochWord,
    roleAfter: (event) => {
      const after = records.at(event)?.after ?? null;
      return after === null ? null : protocol.describeNode(after).role;
    },
    colours: {
      panel,
      track,
      soft,
      ink,
      bad,
      caution: colourOf('--caution'),
      good: colourOf('--good'),
      epoch: (epoch) => hex(epochBytes(epoch)),
      node: (look) => hex(bytesOf(node(look))),
    },
  };
};

/** Captures the visible part of the diagram. Rejects on abort. */
export const captureVisibleDiagram = async (
  run: Run,
  view: DiagramController,
  signal: AbortSignal,
): Promise<DiagramPicture> => {
  // The diagram has no time range until its first frame.
  while (view.sheet === null) {
    await new Promise(requestAnimationFrame);
    signal.throwIfAborted();
  }
  const history = await wholeHistoryOf(run, signal);
  const area = {
    window: view.window,
    width: Math.max(MIN_WIDTH, view.width),
    lanes: pictureLanes(view.lanes.ids),
  };
  return diagramPictureOf(run, history, area, view.annotations);
};
